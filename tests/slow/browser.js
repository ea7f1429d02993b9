// Measures the pages in the frames of this document, and writes one line per problem.

/** Returns the relative luminance of a CSS color, as WCAG defines it. */
function luminance(color) {
  const canvas = (luminance.canvas ??= new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true }));
  canvas.fillStyle = color;
  canvas.fillRect(0, 0, 1, 1);
  const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data].map((byte) =>
    byte <= 10 ? byte / 3294.6 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** Returns the contrast between an element's text and the nearest opaque background. */
function contrast(element, view) {
  const background = (it) => view.getComputedStyle(it).backgroundColor;
  let behind = element;
  while (/^rgba|\//.test(background(behind))) behind = behind.parentElement;
  const both = [view.getComputedStyle(element).color, background(behind)].map(luminance);
  return (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
}

function* problems(frame) {
  const [view, page] = [frame.contentWindow, frame.contentDocument];
  const all = (selector) => [...page.querySelectorAll(selector)].filter((it) => it.checkVisibility());
  const desktop = view.innerWidth >= 1200;
  if (!page.querySelector("h1")) yield "the page did not load";
  if (view.matchMedia("(prefers-color-scheme: dark)").matches !== (document.title === "dark")) yield "wrong theme";
  if (view.performance.getEntriesByType("resource").length > 0) yield "loads a resource";
  if (page.documentElement.scrollWidth > page.documentElement.clientWidth) yield "scrolls sideways";
  for (const box of all(`.headline, figure, .tile, .chip, .finding${desktop ? ", figure .scroll, pre" : ""}`)) {
    if (box.scrollWidth > box.clientWidth + 2) yield `overflows: ${box.innerText.slice(0, 60)}`;
  }
  for (const name of desktop ? all(".name") : []) {
    const range = page.createRange();
    range.selectNodeContents(name);
    if (range.getClientRects().length > 1) yield `broken across lines: ${name.innerText}`;
  }
  if (page.body.innerText.includes("`")) yield "shows a backtick";
  if (/Fix: nothing/.test(page.body.textContent)) yield "has a fix that is none";
  const picture = page.querySelector("figure");
  if ("picture" in frame.dataset && !picture) yield "has no picture";
  const first = page.querySelector(".risks .finding") ?? picture;
  if (desktop && first?.getBoundingClientRect().top > view.innerHeight / 2) yield "the first risk or the picture starts too low";
  for (const selector of [".verdict", ".reason", "small", ".legend", "pre", "td", ".status.good", ".status.risk", ".status.bad"]) {
    const sample = page.querySelector(selector);
    if (sample && contrast(sample, view) < 4.5) yield `low contrast: ${selector}`;
  }
}

addEventListener("load", () => {
  const lines = [];
  const frames = [...document.querySelectorAll("iframe")];
  for (const frame of frames) {
    for (const width of [1280, 768, 375]) {
      frame.width = width;
      frame.getBoundingClientRect();
      for (const problem of problems(frame)) lines.push(`${frame.name} at ${width}: ${problem}`);
    }
  }
  document.body.textContent = [`checked ${frames.length} pages`, ...lines].join("\n");
});
