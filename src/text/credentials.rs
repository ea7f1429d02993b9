//! Finds credentials in messages, command lines and files, by their name, their place or their form.
//!
//! A wrong guess only hides a harmless word, so a doubtful name counts as a credential.

use std::ops::Range;

use serde_json::Value;

/// The text that replaces a hidden value.
pub(crate) const HIDDEN: &str = "…";

/// Words that make a name that of a credential. They also count as the end of a word, as in `PGPASSWORD`.
const PASSWORD_WORDS: [&str; 5] = ["password", "passwd", "passphrase", "requirepass", "masterauth"];
const SECRET_WORDS: [&str; 9] = [
    "secret",
    "token",
    "credential",
    "credentials",
    "apikey",
    "accesskey",
    "secretkey",
    "privatekey",
    "authorization",
];

/// Last words of names that describe a credential, or say where it is.
const DESCRIBING_WORDS: [&str; 27] = [
    "audience",
    "dir",
    "enabled",
    "endpoint",
    "expiration",
    "expiry",
    "file",
    "header",
    "host",
    "issuer",
    "length",
    "method",
    "mode",
    "name",
    "namespace",
    "path",
    "policy",
    "port",
    "provider",
    "ref",
    "seconds",
    "service",
    "store",
    "timeout",
    "ttl",
    "type",
    "url",
];

/// Words before `key` that make it a key of a map.
const MAP_KEY_WORDS: [&str; 9] =
    ["annotation", "cache", "label", "partition", "public", "routing", "sort", "taint", "topology"];

/// Starts of the tokens of AWS, JWTs, GitHub, GitLab, Hugging Face, NVIDIA, OpenAI and Slack.
const TOKEN_PREFIXES: [&str; 11] = [
    "AKIA",
    "eyJ",
    "gho_",
    "ghp_",
    "github_pat_",
    "glpat-",
    "hf_",
    "nvapi-",
    "sk-",
    "xoxb-",
    "xoxp-",
];

/// Short flags that take a password, each with the program that has it.
const PASSWORD_FLAGS: [(&str, &str); 7] = [
    ("-a", "redis-cli"),
    ("-a", "valkey-cli"),
    ("-p", "mariadb"),
    ("-p", "mongo"),
    ("-p", "mysql"),
    ("-p", "sshpass"),
    ("-u", "curl"),
];

/// Directories in which credentials are mounted.
const MOUNT_DIRECTORIES: [&str; 6] = ["/etc/", "/mnt/", "/run/", "/secrets/", "/var/", "/vault/"];

const QUOTES: [char; 2] = ['"', '\''];

/// What a name says about its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Meaning {
    Other,
    /// A token or a key. A number under such a name is a limit or a duration.
    Secret,
    Password,
}

/// Splits `dbPassword`, `DB_PASSWORD` and `--db-password` into the same lowercase words.
fn split_name(name: &str) -> Vec<String> {
    let mut spaced = String::with_capacity(name.len() + 4);
    let mut follows_lowercase = false;
    for character in name.chars() {
        if character.is_ascii_uppercase() && follows_lowercase {
            spaced.push(' ');
        }
        follows_lowercase = character.is_ascii_lowercase();
        spaced.push(if character.is_ascii_alphabetic() { character } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_ascii_lowercase).collect()
}

fn is_description(words: &[String]) -> bool {
    let (Some(first), Some(last)) = (words.first(), words.last()) else { return false };
    let is_pull_secret =
        matches!(words, [.., pull, secret] if pull == "pull" && secret == "secret");
    DESCRIBING_WORDS.contains(&last.as_str())
        || ["existing", "checksum"].contains(&first.as_str())
        || is_pull_secret
}

fn meaning(name: &str) -> Meaning {
    // This runs for every key of every pod template, and nearly all have none of these.
    const STEMS: [&[u8; 3]; 9] =
        [b"pas", b"pwd", b"sec", b"tok", b"cre", b"key", b"aut", b"dsn", b"sig"];
    let has_stem = name.as_bytes().array_windows().any(|part: &[u8; 3]| {
        let part = part.map(|byte| byte.to_ascii_lowercase());
        STEMS.contains(&&part)
    });
    if !has_stem {
        return Meaning::Other;
    }

    let words = split_name(name);
    if is_description(&words) {
        return Meaning::Other;
    }
    let has = |endings: &[&str]| {
        words.iter().any(|word| endings.iter().any(|ending| word.ends_with(ending)))
    };
    let ends_with = |names: &[&str]| words.last().is_some_and(|last| names.contains(&&**last));
    let is_key = name == "KEY"
        || words
            .array_windows()
            .any(|[first, next]| next == "key" && !MAP_KEY_WORDS.contains(&first.as_str()));
    if has(&PASSWORD_WORDS) || ends_with(&["pass", "pwd"]) {
        Meaning::Password
    } else if has(&SECRET_WORDS) || is_key || ends_with(&["auth", "dsn", "sig", "signature"]) {
        Meaning::Secret
    } else {
        Meaning::Other
    }
}

/// Returns whether a value under a name of this meaning is the credential itself.
fn is_literal(meaning: Meaning, value: &str) -> bool {
    let value = value.trim().trim_matches(QUOTES).trim_prefix("Bearer ");
    let is_reference = ["$(", "${"].iter().any(|start| value.starts_with(start))
        || value
            .strip_prefix('$')
            .is_some_and(|name| name.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_'))
        || MOUNT_DIRECTORIES.iter().any(|directory| value.starts_with(directory));
    let is_blank = ["", "true", "false", "null", "{}", "[]"].contains(&value);
    match meaning {
        _ if is_reference || is_blank => false,
        Meaning::Other => false,
        Meaning::Secret => !value.bytes().all(|byte| byte.is_ascii_digit()),
        Meaning::Password => true,
    }
}

fn is_name_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_' | '.')
}

/// Returns whether a word has the form of a well-known token. Names of objects have no capitals.
fn is_token(word: &str) -> bool {
    word.len() >= 20
        && TOKEN_PREFIXES.iter().any(|prefix| word.starts_with(prefix))
        && word.contains(|character: char| character.is_ascii_uppercase())
        || word.len() >= 50 && word.starts_with("gpustack_") && word.matches('_').count() == 2
}

/// Returns the value at the start of `text`: a quoted string, or else a word.
fn first_value(text: &str, is_in_query: bool) -> &str {
    let unescaped = text.trim_prefix('\\');
    let Some(quote) = unescaped.chars().next().filter(|first| QUOTES.contains(first)) else {
        let is_end = |character: char| {
            character.is_whitespace()
                || QUOTES.contains(&character)
                || is_in_query && character == '&'
        };
        return text.split(is_end).next().unwrap_or_default();
    };

    let inner = &unescaped[1..];
    let line = inner.split('\n').next().unwrap_or_default();
    let is_nested = unescaped.len() < text.len();
    let mut ends = line.match_indices(quote).map(|(end, _)| end);
    let end = ends.find(|end| line[..*end].ends_with('\\') == is_nested);
    end.map_or(line, |end| &line[..end - usize::from(is_nested)])
}

/// Returns the value that follows a name, as in `a=b`, `a: b`, `"a":"b"` and `--a b`.
fn value_after<'t>(before: &str, name: &str, after: &'t str, meaning: Meaning) -> Option<&'t str> {
    let rest = after.trim_prefix('\\').trim_prefix(QUOTES);
    let is_quoted = rest.len() < after.len();
    let start = if let Some(value) = rest.strip_prefix('=') {
        value
    } else if let Some(value) = rest.strip_prefix(':') {
        // The tag of an image and the port of a host follow without a space.
        if !is_quoted && !value.starts_with(' ') {
            return None;
        }
        let value = value.trim_start_matches(' ');
        let (word, _) = value.split_once([' ', ':']).unwrap_or_default();
        let is_prose = !word.is_empty()
            && word.bytes().all(|byte| byte.is_ascii_alphabetic())
            && (is_quoted || meaning == Meaning::Secret)
            && !["Bearer", "Basic"].contains(&word);
        if is_prose || value.starts_with(['{', '[']) {
            return None;
        }
        value
    } else if name.starts_with('-') && rest.starts_with([' ', ',', '\r', '\n']) {
        let value = rest.trim_start_matches([' ', ',', '\r', '\n']).trim_prefix("- ");
        if value.trim_prefix(QUOTES).starts_with('-') {
            return None;
        }
        value
    } else {
        return None;
    };
    let start = start.trim_prefix("Bearer ").trim_prefix("Basic ");
    Some(first_value(start, before.ends_with(['?', '&'])))
}

/// Returns the user and the password of a URL, given the text after its `://`.
fn user_of_url(rest: &str) -> Option<&str> {
    let url = rest.split(|end: char| end.is_whitespace() || QUOTES.contains(&end)).next()?;
    let authority = url.split('/').next()?;
    // A password may have a slash that nobody has escaped.
    let is_cut = authority.rsplit_once(':').is_some_and(|(_, port)| {
        !authority.contains(['@', '[']) && !port.starts_with(|first: char| first.is_ascii_digit())
    });
    let (user, _) = if is_cut { url } else { authority }.rsplit_once('@')?;
    let password = user.split_once(':').map_or(user, |(_, password)| password);
    is_literal(Meaning::Password, password).then_some(user)
}

/// Returns the credential that a word is, or that its place shows to follow it.
fn unnamed_credential<'t>(before: &str, word: &'t str, after: &'t str) -> Option<&'t str> {
    if let Some(rest) = after.strip_prefix("://") {
        return user_of_url(rest);
    }
    if is_token(word) {
        return Some(word);
    }
    if word == "Bearer" {
        let token = first_value(after.strip_prefix(' ')?, false);
        return (token != "token" && is_literal(Meaning::Secret, token)).then_some(token);
    }
    if word == "KEY-----" && before.ends_with("PRIVATE ") {
        let is_start = before.rsplit("-----").next().is_some_and(|mark| mark.starts_with("BEGIN"));
        return after.split("-----END").next().filter(|_| is_start);
    }
    if word == "stringData" || word == "data" {
        let map = after.trim_prefix('\\').trim_prefix(QUOTES).strip_prefix(':')?;
        return map.trim_start_matches(' ').strip_prefix('{')?.split('}').next();
    }
    // The data source names of Go's MySQL driver have no scheme.
    let (password, address) = first_value(after.strip_prefix(':')?, false).rsplit_once('@')?;
    ["tcp(", "unix(", "(", "/"].iter().find(|start| address.starts_with(**start))?;
    is_literal(Meaning::Password, password).then_some(password)
}

/// Returns the value of a short flag, such as `-pVALUE` after `mysql`. `rest` starts with the flag.
fn value_of_short_flag<'t>(before: &str, rest: &'t str) -> Option<&'t str> {
    let (flag, _) = PASSWORD_FLAGS
        .iter()
        .find(|(flag, program)| rest.starts_with(flag) && before.contains(program))?;
    let value = first_value(rest[flag.len()..].trim_prefix(' '), false);
    (!value.starts_with('-') && is_literal(Meaning::Password, value)).then_some(value)
}

/// Returns the byte ranges of the credentials in a message or a command line.
fn find(text: &str) -> Vec<Range<usize>> {
    /// How far before a short flag its program is looked for.
    const MAX_COMMAND_BYTES: usize = 200;

    let mut found = Vec::new();
    // An environment variable and a header have their name in a field before `value`.
    let mut last_name = Meaning::Other;
    for word in text.split(|character| !is_name_character(character)) {
        let Some(place) = text.substr_range(word).filter(|_| !word.is_empty()) else { continue };
        let after = &text[place.end..];
        let before = &text
            [text.ceil_char_boundary(place.start.saturating_sub(MAX_COMMAND_BYTES))..place.start];

        if word == "name"
            && let Some(name) = value_after(before, word, after, Meaning::Password)
        {
            last_name = meaning(name);
        }
        let meaning = if word == "value" { last_name } else { meaning(word) };
        let mut values = [unnamed_credential(before, word, after), None];
        if meaning != Meaning::Other {
            values[1] = value_after(before, word, after, meaning)
                .filter(|value| is_literal(meaning, value.trim_end_matches([',', '}'])));
        } else if word.starts_with('-') {
            values[1] = value_of_short_flag(before, &text[place.start..]);
        }
        found.extend(values.into_iter().flatten().filter_map(|value| range_of(text, value)));
    }
    found
}

fn range_of(text: &str, part: &str) -> Option<Range<usize>> {
    text.substr_range(part).map(|range| range.start..range.end)
}

/// Splits a line of YAML or JSON into its key and its value. A line without a key is all value.
pub(crate) fn split_line(line: &str) -> (Option<&str>, &str) {
    let body = line.trim().trim_start_matches("- ");
    let pair = body.split_once(": ").or_else(|| body.strip_suffix(':').map(|key| (key, "")));
    match pair.map(|(key, value)| (key.trim_matches(QUOTES), value.trim())) {
        Some((key, value)) if key.chars().all(|it| is_name_character(it) || it == '/') => {
            (Some(key), value)
        }
        _ => (None, body),
    }
}

/// The credentials in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Credentials(Vec<Range<usize>>);

impl Credentials {
    fn new(mut ranges: Vec<Range<usize>>) -> Self {
        ranges.retain(|range| !range.is_empty());
        ranges.sort_by_key(|range| range.start);
        ranges.dedup_by(|next, previous| {
            let overlaps = next.start <= previous.end;
            if overlaps {
                previous.end = previous.end.max(next.end);
            }
            overlaps
        });
        Self(ranges)
    }

    /// Finds those of a YAML or JSON file, which may be malformed. All below the key of a
    /// credential counts, and so does the data of a Secret.
    pub(crate) fn in_file(text: &str) -> Self {
        let mut found = find(text);
        // The indentation of the key whose content is hidden, and whether that content is a map.
        let mut parent: Option<(usize, bool)> = None;
        let mut last_name = Meaning::Other;
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            let indentation = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
            let (key, value) = split_line(line);
            parent = parent.filter(|(outer, _)| indentation > *outer);
            if let Some((_, false)) = parent {
                found.extend(range_of(text, line.trim()));
                continue;
            }

            let meaning = match key {
                Some("data" | "stringData") => Meaning::Password,
                Some("value") if parent.is_none() => last_name,
                Some(key) if parent.is_none() => meaning(key),
                Some(key) if is_description(&split_name(key)) => Meaning::Other,
                None if parent.is_none() => Meaning::Other,
                _ => Meaning::Password,
            };
            if key == Some("name") {
                last_name = self::meaning(value.trim_end_matches(',').trim_matches(QUOTES));
            }
            let is_map = ["", "{"].contains(&value);
            if is_literal(meaning, value.trim_end_matches(',')) && !is_map {
                found.extend(range_of(text, value));
                parent = parent.or(Some((indentation, false)));
            } else if is_map && meaning != Meaning::Other && key != Some("auth") {
                parent = parent.or(Some((indentation, true)));
            }
        }
        Self::new(found)
    }

    /// Returns those in a part of the text, with offsets into that part.
    pub(crate) fn within(&self, part: Range<usize>) -> Self {
        let first = self.0.partition_point(|range| range.end <= part.start);
        let inside = self.0[first..].iter().take_while(|range| range.start < part.end);
        let shifted = inside.map(|range| {
            range.start.max(part.start) - part.start..range.end.min(part.end) - part.start
        });
        Self::new(shifted.collect())
    }

    /// Returns a part of the text that they were found in, without them.
    pub(crate) fn hide(&self, text: &str, part: Range<usize>) -> String {
        let Some(shown) = text.get(part.clone()) else { return String::new() };
        let (mut masked, mut end) = (String::new(), 0);
        for range in self.within(part).0 {
            masked.extend([&shown[end..range.start], HIDDEN]);
            end = range.end;
        }
        masked + &shown[end..]
    }
}

/// Returns a message or a command line without its credentials.
pub(crate) fn mask(text: &str) -> String {
    Credentials::new(find(text)).hide(text, 0..text.len())
}

/// Joins the arguments of a program, without their credentials.
pub(crate) fn mask_arguments<'a>(arguments: impl IntoIterator<Item = &'a str>) -> String {
    let mut masked = Vec::new();
    let mut flag = Meaning::Other;
    // An argument may have spaces, at which the search in a text would stop.
    for argument in arguments {
        masked.push(match argument.split_once('=') {
            _ if !argument.starts_with('-') && is_literal(flag, argument) => HIDDEN.to_owned(),
            Some((name, value)) if !name.contains(' ') && is_literal(meaning(name), value) => {
                format!("{name}={HIDDEN}")
            }
            _ => argument.to_owned(),
        });
        let takes_value = argument.starts_with('-') && !argument.contains(['=', ' ']);
        flag = if takes_value { meaning(argument) } else { Meaning::Other };
    }
    mask(&masked.join(" "))
}

/// Hides the credentials in an object, and returns whether it had any.
pub(crate) fn mask_object(object: &mut Value) -> bool {
    mask_field(Meaning::Other, object)
}

fn mask_field(name: Meaning, value: &mut Value) -> bool {
    match value {
        Value::Object(fields) => {
            let own_name = fields.get("name").and_then(Value::as_str).map_or(name, meaning);
            let mut has_any = false;
            for (key, field) in fields {
                has_any |= mask_field(if key == "value" { own_name } else { meaning(key) }, field);
            }
            has_any
        }
        Value::Array(items) if items.iter().all(Value::is_string) => {
            let words: Vec<&str> = items.iter().filter_map(Value::as_str).collect();
            let masked = mask_arguments(words.iter().copied());
            let has_any = masked != words.join(" ");
            if has_any {
                *value = masked.into();
            }
            has_any
        }
        Value::Array(items) => {
            items.iter_mut().fold(false, |has_any, item| mask_field(name, item) | has_any)
        }
        Value::String(text) if is_literal(name, text) => {
            HIDDEN.clone_into(text);
            true
        }
        Value::String(text) if text.contains([':', '=', ' ']) || is_token(text) => {
            let masked = mask(text);
            std::mem::replace(text, masked) != *text
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    #[test]
    fn a_name_shows_a_credential_in_any_spelling() {
        for name in ["PGPASSWORD", "dbPassword", "--api-key", "HF_TOKEN", "AWS_ACCESS_KEY_ID"] {
            assert_ne!(meaning(name), Meaning::Other, "{name}");
        }
        let others = ["secretName", "PASSWORD_FILE", "--tokenizer", "topologyKey", "key"];
        assert_eq!(meaning("imagePullSecret"), Meaning::Other);
        for name in others.into_iter().chain(["existingSecret", "checksum/secret", "bypass"]) {
            assert_eq!(meaning(name), Meaning::Other, "{name}");
        }
    }

    #[test]
    fn a_message_loses_only_its_credentials() {
        for (text, expected) in [
            ("exec: \"app --password=a1\": not found", "exec: \"app --password=…\": not found"),
            ("app --token a1 --port 80", "app --token … --port 80"),
            ("app --token --port 80", "app --token --port 80"),
            ("PASSWORD='a b' app", "PASSWORD='…' app"),
            (r#"got {\"apiKey\":\"a b\"}"#, r#"got {\"apiKey\":\"…\"}"#),
            ("dial postgres://me:p@s/s@db/x failed", "dial postgres://…@s/s@db/x failed"),
            ("dial postgres://me:p/s@db:5432/x", "dial postgres://…@db:5432/x"),
            ("Get https://h/a?sig=a1&timeout=10s", "Get https://h/a?sig=…&timeout=10s"),
            ("Authorization: Bearer a1", "Authorization: Bearer …"),
            ("mysql -uroot -pa1 db", "mysql -uroot -p… db"),
            ("me:a1@tcp(db:3306)/x", "me:…@tcp(db:3306)/x"),
            ("me:a1@(db:3306)/", "me:…@(db:3306)/"),
            ("got hf_AbCdEfGhIjKlMnOpQrSt now", "got … now"),
            ("{name: DB_PASSWORD, value: 1234}", "{name: DB_PASSWORD, value: …"),
        ] {
            assert_eq!(mask(text), expected);
        }
        for text in [
            "secret \"db-password\" not found",
            "volume \"db-password\": secret \"db\" not found",
            "failed to fetch oauth token: unexpected status: 401",
            "failed to pull registry.example/token:1.2@sha256:ab",
            "pulling oci://registry.example:443/app@sha256:ab",
            "User \"oidc:me@example.com\" cannot list",
            "--max-token=4096 --password=$(DB_PASSWORD) --token=/var/run/token",
            "postgres://me:$(DB_PASSWORD)@db",
        ] {
            assert_eq!(mask(text), text);
        }
    }

    #[test]
    fn a_file_loses_all_below_the_key_of_a_credential() {
        for (text, expected) in [
            ("token: a b\nreplicas: 2", "token: …\nreplicas: 2"),
            ("privateKey: |\n  a: b\nc: d", "privateKey: …\n  …\nc: d"),
            (
                "secret:\n  user: a\n  create: true\nb: c",
                "secret:\n  user: …\n  create: true\nb: c",
            ),
            ("stringData:\n  a: \"b\n   c: [", "stringData:\n  a: …\n   c: …"),
            (
                "- name: TOKEN\n  value: a b\n- name: B\n  value: c",
                "- name: TOKEN\n  value: …\n- name: B\n  value: c",
            ),
            ("args:\n- --password\n- a1", "args:\n- --password\n- …"),
            (r#"{"data":{"a":"b"},"c":1}"#, r#"{"data":{…},"c":1}"#),
        ] {
            assert_eq!(Credentials::in_file(text).hide(text, 0..text.len()), expected);
        }
    }

    #[test]
    fn an_object_does_not_depend_on_its_credentials() {
        let masked = |secret: &str| {
            let mut object = json!({
                "annotations": {"api-token": secret, "checksum/secret": "1a"},
                "env": [{"name": "DB_PASSWORD", "value": secret}, {"name": "DB", "value": format!("pg://me:{}@db", secret.replace(' ', ""))}],
                "command": ["login", "--password", secret, format!("--api-key={secret}")],
            });
            assert!(mask_object(&mut object));
            object
        };
        assert_eq!(masked("one two"), masked("three four"));
        assert_eq!(masked("one")["annotations"]["checksum/secret"], "1a");
        assert!(!mask_object(&mut json!({"secretName": "db", "args": ["--max-token=5"]})));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        /// A snapshot masks its messages again whenever it is read.
        #[test]
        fn masking_twice_changes_nothing(text in r#"(--token|password|name|value|a1|ä|x://|[ :="'@\\\n]){0,12}"#) {
            let once = mask(&text);
            prop_assert_eq!(mask(&once), once);
            Credentials::in_file(&text).hide(&text, 0..text.len());
        }
    }
}
