# kubectl scale and kubectl patch own the fields that they set, even after an undo, and Helm 4 then
# cannot change them. So the managedFields entries that this script adds are removed with its undo.
BORROWED= # the objects that it changes, as NAMESPACE,KIND/NAME
KEPT=     # the entries that they had before

# edits OBJECT: its entries of those two commands, as POSITION:MANAGER:Update:SUBRESOURCE.
edits() {
  entries=$(kube get "${1#*,}" -n "${1%,*}" --show-managed-fields --request-timeout=10s -o 'jsonpath={range .metadata.managedFields[*]}{.manager}:{.operation}:{.subresource}{"\n"}{end}') || return 1
  printf '%s\n' "$entries" | grep -nxE 'kubectl[a-z.]*:Update:scale|kubectl-patch:Update:' || true
}

# borrow OBJECT...: call this before they are changed.
borrow() {
  for object in "$@"; do
    had=$(edits "$object") || continue
    BORROWED="$BORROWED $object"
    for edit in $had; do KEPT="$KEPT $object,${edit#*:}"; done
  done
}

# give_back: call this after the undo. Each write may reorder the entries, so a patch tests its position.
give_back() {
  for object in $BORROWED; do
    for attempt in 1 2 3 last; do
      added=
      for edit in $(edits "$object"); do
        case "$KEPT " in *" $object,${edit#*:} "*) ;; *) added=$edit ;; esac
      done
      [ -n "$added" ] || break
      if [ "$attempt" = last ]; then
        echo "kubectl still owns a field of ${object#*,}, so Helm 4 needs --force-conflicts to change it" >&2
        break
      fi
      at=/metadata/managedFields/$((${added%%:*} - 1))
      case $added in *:scale) key=subresource value=scale ;; *) key=manager value=kubectl-patch ;; esac
      kube patch "${object#*,}" -n "${object%,*}" --request-timeout=10s --type=json \
        -p '[{"op":"test","path":"'"$at/$key"'","value":"'"$value"'"},{"op":"remove","path":"'"$at"'"}]' > /dev/null || true
    done
  done
  BORROWED='' KEPT=''
}
