# Kafka does not sync all files of a new disk, and cannot start if a power cut has emptied one.
if [ ! -f "$metadata/__cluster_metadata-0/quorum-state" ]; then
  sync "$metadata"/* "$metadata" "$volume"
fi
if [ -n "$copy" ]; then
  : >"$copy/.incomplete"
  sync "$copy"
  cp -fLR @config@/* "$copy/"
  sync "$copy"/*
  rm "$copy/.incomplete"
  sync "$copy"
fi
