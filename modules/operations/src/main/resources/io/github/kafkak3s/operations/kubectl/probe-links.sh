# Tests the pod network from one container, like LinkProbe in node.jar, and prints "<pod> <state>" for each target.
# Arguments: the agents' port or 0, then "<pod> <address> <port of Kafka>..." for each target.
# It uses only builtins of Bash, which Kafka's own scripts need too.
LC_ALL=C
agent_port=$1
shift

# exchange <address> <port> [bytes of padding in an HTTP request]
exchange() {
  exec 3<>"/dev/tcp/$1/$2" || return
  if [ -n "$3" ]; then
    printf 'GET /ping HTTP/1.0\r\nPadding: %0*d\r\n\r\n' "$3" 0 >&3 && read -r <&3 || return
  fi
  echo open
}

# Runs an exchange for up to five seconds, and sets result to open, refused or lost.
attempt() {
  read -r -t 5 result < <(exchange "$@" 2>&1)
  kill $! 2>/dev/null
  wait $! 2>/dev/null
  case $result in
    open) return 0 ;;
    *refused*) result=refused ;;
    *) result=lost ;;
  esac
  return 1
}

measure() {
  local address=$2 state=OK port
  for port in "${@:3}"; do
    attempt "$address" "$port" && continue
    state=PORT_CLOSED
    [ "$result" = lost ] && state=UNREACHABLE
    break
  done
  if [ "$agent_port" != 0 ] && attempt "$address" "$agent_port" 1; then
    [ $state = UNREACHABLE ] && state=PORT_CLOSED
    # A slow peer fails the small request too, or passes the second large one.
    if ! attempt "$address" "$agent_port" 10000 && attempt "$address" "$agent_port" 1 &&
      ! attempt "$address" "$agent_port" 10000; then
      state=LARGE_PACKETS_LOST
    fi
  fi
  echo "$1 $state"
}

for target in "$@"; do
  # shellcheck disable=SC2086 # The target is split into its fields.
  measure $target &
done
wait
