
# After a power cut, the time index of a closed segment can end in zeros, and retention would delete that segment.
# Kafka rebuilds both indexes of a segment whose offset index is missing.
repair_time_indexes() {
  [ ! -f "$1/.kafka_cleanshutdown" ] || return 0
  closed=
  for index in "$1"/*/*.timeindex; do
    if [ "${closed%/*}" = "${index%/*}" ] && [ -s "$closed" ] && [ -z "$(tail -c 12 "$closed" | tr -d '\000')" ]; then
      rm -fv "${closed%.timeindex}.index" || true
    fi
    closed=$index
  done
}
repair_time_indexes "@each-log-dir@"
