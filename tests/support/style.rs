//! Words that the output, help and docs must not use, because Kubernetes has its own terms.

const BANNED_WORDS: &str = "disruption budget,disruption budgets,lets one go,is away,are away,is gone,\
    are gone,lands,land,no room,made again,comes back,come back,unserved,nobody,somebody,\
    server refuses,webhook refuses,scheduler refuses,wanted,hard spread,leads by,\
    the right to,gpustack install,your values,foretold,told,supposed,played,hedged,mend,mended,\
    for ever,for good,for a while,for seconds,at once,beside,meanwhile,stands still";

/// Returns the banned words in `text`. A hyphenated name or code counts as one word.
pub fn banned_words_in(text: &str) -> Vec<&'static str> {
    let words = text.split(|sign: char| !sign.is_alphanumeric() && !"-/`".contains(sign));
    let words = Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ").to_lowercase();
    let words = format!(" {words} ");
    BANNED_WORDS.split(',').filter(|avoided| words.contains(&format!(" {avoided} "))).collect()
}
