main() {
  [ -z "${WORK-}" ] || set -- "--exec=$WORK" "$@"
  [ -z "${REBOOT_MINUTES-}" ] || set -- "--return-timeout=${REBOOT_MINUTES}m" "$@"
  [ "${MOVE_MODELS:-0}" = 0 ] || set -- --move-models "$@"
  ha "--plan=$PLAN" "--done=$DONE" "--until=${UNTIL:-guess}" "--stop-on=${STOP_ON-}" "$@"
}

# If this script is piped to the shell, neither a prompt nor the work may read from that pipe.
if [ -t 0 ]; then
  main "$@"
elif [ -z "${WORK-}" ] && (: < /dev/tty) 2> /dev/null; then
  main "$@" < /dev/tty
else
  main "$@" < /dev/null
fi
