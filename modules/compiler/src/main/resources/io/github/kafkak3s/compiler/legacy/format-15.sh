#!/bin/sh
# Formats this node's empty disk, but not where that would cost records. Once the cluster has formed
# (bootstrap=false), two empty voters of three would elect each other and erase it. Records of another
# installation would be ignored.
set -eu
config=@config@/$POD_NAME.properties
policy=@config@/@policy@
volume=@volume@
metadata=@metadata@
@time-indexes@copy=$*
# The node has restarted: the pod keeps its files, since newer ones may name what it does not mount.
if [ -n "$copy" ] && [ -s "$copy/$POD_NAME.properties" ] && [ ! -f "$copy/.incomplete" ]@formatted@; then
  exit 0
fi
# If this disk was used with the agent, keep its holds, and remove the files that would become outdated.
if [ -f "$metadata/new-disk" ] || [ -f "$metadata/lost-records" ] || [ -f "$metadata/lineage-conflict" ]; then
  echo "The agent was holding $POD_NAME back, because its start could erase records." \
    "Set spec.agent to true again, until the pod is ready." | tee /dev/termination-log
  exit 1
fi
for logs in @log-dirs@; do
  rm -f "$logs/lineage" "$logs/last-report" "$logs/assignment-before-repair" "$logs"/*/was-in-sync || true
done
if [ ! -f "$metadata/meta.properties" ]; then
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
@storage-tool@ format --ignore-formatted \
  --cluster-id=@cluster-id@@more@ --config "$config"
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
