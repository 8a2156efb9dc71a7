#pod kafka-1
#arg /config/server.properties
node_id() {
  local name=${1:-$HOSTNAME}
  case ${name##*-} in
    0) echo 100; return ;;
    1) echo 101; return ;;
  esac
  exit 1
}
main() {
  for directory in /data/a /data/b; do
    mkdir -p "$directory"
  done
  until nc -z zookeeper 2181; do sleep 1; done
  exec kafka-server-start.sh "$1" --override "node.id=$(node_id)"
}
main "$@"
