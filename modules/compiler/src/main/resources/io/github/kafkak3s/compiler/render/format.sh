#!/bin/sh
# Formats this node's empty disk, but not one with records of another installation: Kafka would ignore them.
set -eu
config=@config@/$POD_NAME.properties
volume=@volume@
metadata=@metadata@
@restarted@if [ ! -f "$metadata/meta.properties" ]; then
  for other in "$volume"/meta.properties "$volume"/*/meta.properties; do
    if [ -f "$other" ]; then
      echo "$POD_NAME has a disk with records of another installation: $other." \
        "To take them over, follow docs/taking-over-disks.md; otherwise give the pod an empty disk." |
        tee /dev/termination-log
      exit 1
    fi
  done
fi
@new-disk@@controller@@storage-tool@ format --ignore-formatted \
  --cluster-id=@cluster-id@@more@ --config "$config"
