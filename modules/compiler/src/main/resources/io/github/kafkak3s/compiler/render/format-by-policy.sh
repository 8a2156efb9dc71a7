#!/bin/sh
# Formats this node's empty disk, but not where that would cost records. Once the cluster has formed
# (bootstrap=false), two empty voters of three would elect each other and erase it. Records of another
# installation would be ignored.
set -eu
config=@config@/$POD_NAME.properties
policy=@config@/@policy@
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
if [ ! -d "$metadata/__cluster_metadata-0" ] && ! grep -qx 'bootstrap=true' "$policy" &&
  grep -q '@guarded@' "$config" && ! grep -qx "reformat=$POD_NAME" "$policy"; then
  echo "$POD_NAME has an empty metadata disk, and the cluster has already formed." \
    "If the other voters are healthy, add $POD_NAME to spec.reformat in kafka.yaml, commit, and remove it afterwards." |
    tee /dev/termination-log
  exit 1
fi
@new-disk@@storage-tool@ format --ignore-formatted \
  --cluster-id=@cluster-id@@more@ --config "$config"
