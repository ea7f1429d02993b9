//! Says what to pipe into `--with -` for the tools that it cannot run.

/// Returns the advice for a command of another tool, given as its words.
pub(super) fn advice_for(words: &[String]) -> Option<String> {
    let has = |flags: &[&str]| {
        words.iter().any(|word| flags.contains(&word.split('=').next().unwrap_or_default()))
    };
    let program = words.first()?.rsplit(['/', '\\']).next()?;
    let source = match program {
        "argocd" => "argocd app manifests APPLICATION --revision REVISION",
        "flux" => "flux build kustomization NAME --path DIR",
        "helmfile" => "helmfile template",
        "kustomize" => "kustomize build DIR",
        "terraform" | "tofu" => return Some(TERRAFORM.to_owned()),
        "kubectl" if has(&["apply"]) && has(&["--prune"]) => {
            return Some(
                "--prune is not simulated; remove it, and add `kubectl delete` for what it prunes"
                    .to_owned(),
            );
        }
        "kubectl" if has(&["apply", "create"]) && has(&["-k", "--kustomize"]) => {
            "kubectl kustomize DIR"
        }
        _ => return None,
    };
    Some(format!("that command is not run; pipe `{source}` into `--with -` instead"))
}

pub(super) const TERRAFORM: &str = "Terraform and its plans are not read; for a helm_release, use \
    `--with 'helm upgrade …'`, and pipe other manifests into `--with -`";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_tool_gets_the_command_that_prints_its_manifests() {
        let advice = |line: &str| advice_for(&shlex::split(line).unwrap()).unwrap_or_default();
        for (line, expected) in [
            ("argocd app sync shop", "argocd app manifests"),
            ("/usr/bin/flux reconcile ks shop", "flux build"),
            ("helmfile apply", "helmfile template"),
            ("terraform apply", "helm upgrade"),
            ("kubectl -n app apply -k .", "kubectl kustomize"),
            ("kubectl apply -f . --prune=true", "kubectl delete"),
        ] {
            assert!(advice(line).contains(expected), "{line}");
        }
        assert_eq!(advice("kubectl apply -f -"), "");
    }
}
