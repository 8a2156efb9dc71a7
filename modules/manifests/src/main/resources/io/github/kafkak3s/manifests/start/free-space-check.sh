# Kafka erases a log if it runs out of space or inodes while recovering it, so it must not start on a full disk.
refuse() {
  echo "$POD_NAME cannot start: No space left on device. Kafka needs $1."
  echo "See: mvn kafka-k3s:explain -Dpage=full-disks"
  exit 1
}
require_space() {
  free=$(stat -f -c '%a * %S' "$1") && inodes=$(stat -f -c %d "$1") && total=$(stat -f -c %c "$1") || return 0
  ((free >= 64 * 1048576)) || refuse "64 MiB free in $1"
  # A file system without a limit reports a total of 0, or -1 free inodes.
  ((inodes >= 16384 || inodes >= total / 10 || inodes < 0)) || refuse "more free inodes in $1"
}
