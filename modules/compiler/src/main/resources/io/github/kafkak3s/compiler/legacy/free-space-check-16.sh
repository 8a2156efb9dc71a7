# Kafka erases a log if it runs out of space while recovering it, so it must not start on a full disk.
require_space() {
  free=$(stat -f -c '%a * %S' "$1") || return 0
  [ $((free / 1048576)) -lt 64 ] || return 0
  echo "$POD_NAME cannot start: No space left on device. Kafka needs 64 MiB free in $1."
  echo "See: mvn kafka-k3s:explain -Dpage=full-disks"
  exit 1
}
