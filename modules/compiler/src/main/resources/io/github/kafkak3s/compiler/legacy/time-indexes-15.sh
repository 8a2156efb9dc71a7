# After a power cut, the time index of a closed segment can end in zeros, and retention would delete that segment.
# Kafka rebuilds both indexes of a segment whose offset index is missing.
for logs in @log-dirs@; do
  if [ ! -f "$logs/.kafka_cleanshutdown" ]; then
    closed=
    for index in "$logs"/*/*.timeindex; do
      if [ "${closed%/*}" = "${index%/*}" ] && [ -s "$closed" ] && [ -z "$(tail -c 12 "$closed" | tr -d '\000')" ]; then
        rm -fv "${closed%.timeindex}.index" || true
      fi
      closed=$index
    done
  fi
done
