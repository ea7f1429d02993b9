use super::*;
use crate::document::fix::Fix;
use crate::document::helm_values::HelmSetting;

fn release() -> ReleaseRef {
    ReleaseRef { name: "shop".to_owned(), namespace: "app".to_owned() }
}

fn cure(path: &str, value: &Value, status: KeyStatus) -> ValuesCure {
    ValuesCure {
        text: String::new(),
        workload: None,
        risk: "It stops".to_owned(),
        status,
        values: vec![HelmSetting::new(path, value)],
        condition: (status != KeyStatus::Set).then(|| "If it may".to_owned()),
        fix: Fix::default(),
        problems: Vec::new(),
    }
}

/// Returns the file without its header.
fn extended(body: &str, cures: &mut [ValuesCure]) -> Result<String, Refusal> {
    let header = format!("## Cures {}\n", signature(&release()));
    let file = extend(Some(&format!("{header}{body}")), &release(), cures)?;
    Ok(file.text.replace(&header, ""))
}

fn without_history(text: &str) -> &str {
    text.split("## `audit` wrote").next().unwrap()
}

#[test]
fn the_parent_of_a_conditional_key_is_commented_out_until_it_has_another_key() {
    let conditional = || cure("web.replicas", &json!(2), KeyStatus::CommentedOut);
    let first = extended("", &mut [conditional()]).unwrap();
    assert_eq!(
        without_history(&first),
        "# web:\n  ## Fixes: It stops.\n  ## If it may.\n  # replicas: 2\n"
    );

    let budget = cure("web.pdb", &json!({"create": true}), KeyStatus::Set);
    let second = extended(&first, &mut [conditional(), budget]).unwrap();
    assert_eq!(
        without_history(&second),
        format!(
            "{}  ## Fixes: It stops.\n  pdb:\n    create: true\n",
            without_history(&first[2..])
        )
    );

    let proven = extended(&first, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]);
    assert_eq!(without_history(&proven.unwrap()), "web:\n  ## Fixes: It stops.\n  replicas: 2\n");
}

#[test]
fn the_users_keys_and_comments_stay() {
    let body = "# mine, too\nweb:\n    image: a # pinned\n    args:\n    - x\n\n# about db\ndb: {size: 1}\n";
    let text = extended(body, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]).unwrap();
    assert_eq!(
        without_history(&text),
        body.replace("- x\n", "- x\n    ## Fixes: It stops.\n    replicas: 2\n")
    );
    assert_eq!(extended(&text, &mut [cure("web.replicas", &json!(2), KeyStatus::Set)]), Ok(text));
}

#[test]
fn only_a_number_of_ours_grows() {
    let status = |body: &str, replicas: u32| {
        let mut cures = [cure("replicas", &json!(replicas), KeyStatus::Set)];
        let text = extended(body, &mut cures).unwrap();
        (cures[0].status, parse(&text).unwrap()["replicas"].as_u64().unwrap())
    };
    let three = extended("", &mut [cure("replicas", &json!(3), KeyStatus::Set)]).unwrap();
    assert_eq!(status(&three, 4), (KeyStatus::Set, 4));
    assert_eq!(status(&three, 2), (KeyStatus::ByHand, 3));
    assert_eq!(status("replicas: 1 # must stay 1\n", 2), (KeyStatus::Declined, 1));
}

#[test]
fn only_a_foreign_or_malformed_file_is_refused() {
    let web = || [cure("web.pdb.max", &json!(2), KeyStatus::Set)];
    assert_eq!(extend(Some("a: 1\n"), &release(), &mut web()).unwrap_err(), Refusal::Foreign);
    assert_eq!(extended("a: [\n", &mut web()), Err(Refusal::Malformed));
    assert!(extend(Some(""), &release(), &mut web()).is_ok());

    for (body, kept) in [
        ("# web: ask first\n", "# web: ask first\n"),
        ("'web': {tag: 1.10, pdb: {}, args: [a, '},']} # hi\n", "web: # hi\n  tag: 1.10\n"),
    ] {
        let text = extended(body, &mut web()).unwrap();
        assert!(
            text.starts_with(kept) && parse(&text).unwrap()["web"]["pdb"]["max"] == 2,
            "{text}"
        );
    }
}

/// Edits the line of a key as people do. Returns whether that declines its cure.
fn edit(rng: &mut fastrand::Rng, lines: &mut Vec<String>, at: usize, has_history: bool) -> bool {
    let line = lines[at].clone();
    let (spaces, text) = line.split_at(line.len() - line.trim_start().len());
    let choice = rng.usize(..if has_history { 11 } else { 10 });
    match choice {
        0 => lines[at] = format!("{line}  # agreed"),
        1 => lines.insert(at, format!("{spaces}mine{at}: {{args: [a, b]}}")),
        2 => lines.insert(at, "# web: ask first".to_owned()),
        3 => lines.insert(at, String::new()),
        4 => lines[at] = format!("{spaces}# {text}"),
        5 => lines[at] = format!("{spaces}#{text}"),
        6 => lines[at] = format!("# {line}"),
        7 => lines[at] = format!("#{line}"),
        8 => lines[at] = line.replace(": 2", ": 1  # must stay 1"),
        9 => lines[at] = line.replace(": 2", ": 5"),
        _ => drop(lines.remove(at)),
    }
    choice >= 4
}

#[test]
fn the_next_run_keeps_each_edit() {
    const PATHS: [&str; 8] =
        ["a", "web.b", "web.pdb.c", "web.pdb.d", "db.e", "web.f", "db.pdb.g", "h"];
    let cures = || PATHS.map(|path| cure(path, &json!(2), KeyStatus::Set));
    let first = extended("", &mut cures()[..5]).unwrap();
    for seed in 0..300 {
        let mut rng = fastrand::Rng::with_seed(seed);
        // The first release wrote no history.
        let has_history = rng.bool();
        let text = if has_history { &first } else { without_history(&first) };
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        let mut declined = [false; 8];
        for (index, key) in ["a: 2", "b: 2", "c: 2", "d: 2", "e: 2"].into_iter().enumerate() {
            let at = lines.iter().position(|line| line.trim() == key).unwrap();
            if index == 4 && rng.bool() {
                let mark = if rng.bool() { "# " } else { "#" };
                lines[at - 2..=at].iter_mut().for_each(|line| line.insert_str(0, mark));
                declined[index] = true;
            } else {
                declined[index] = rng.bool() && edit(&mut rng, &mut lines, at, has_history);
            }
        }
        let edited = lines.join("\n") + "\n";

        let (mut expected, mut next) = (parse(&edited).unwrap(), cures());
        overlay(&mut expected, &json!({"web": {"f": 2}, "db": {"pdb": {"g": 2}}, "h": 2}));
        let text = extended(&edited, &mut next).unwrap();
        let context = format!("seed {seed}:\n{edited}\nbecomes\n{text}");
        assert_eq!(parse(&text), Some(expected), "{context}");
        assert_eq!(next.map(|cure| cure.status == KeyStatus::Declined), declined, "{context}");
        // A new key needs its parent.
        let mut own = without_history(&edited).lines().filter(|line| *line != "# db:");
        let mut kept = text.lines();
        assert!(own.all(|line| kept.any(|other| other == line)), "{context}");
        assert_eq!(extended(&text, &mut cures()).unwrap(), text, "{context}");
    }
}

#[test]
fn the_text_of_a_risk_adds_no_key() {
    let mut cures = [cure("a", &json!(1), KeyStatus::Set)];
    cures[0].risk = "x\nb: 2\u{2028}c: 3\u{85}d: 4".to_owned();
    let file = extend(None, &release(), &mut cures).unwrap();
    assert_eq!((file.values, file.text.lines().count()), (json!({"a": 1}), 6));
    assert!(file.text.is_ascii(), "{}", file.text);
}

#[test]
fn a_release_cannot_name_a_path_or_a_flag() {
    let name = |name: &str, namespace: &str| {
        file_name(&ReleaseRef { name: name.to_owned(), namespace: namespace.to_owned() })
    };
    assert_eq!(name("shop-2", "app").as_deref(), Some("app.shop-2.yaml"));
    for (release, namespace) in
        [("a/../../b", "app"), ("a", "../app"), ("--debug", "app"), ("", "app")]
    {
        assert_eq!(name(release, namespace), None, "{release} {namespace}");
    }
}
