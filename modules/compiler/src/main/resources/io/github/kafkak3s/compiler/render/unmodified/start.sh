#!/bin/sh
# Prepares this pod's storage for Kafka. It formats an empty disk, unless that could erase records.
set -eu
trap 'exit 143' TERM
config=@config@/$POD_NAME.properties
policy=@config@/@policy@
volume=@volume@
metadata=@metadata@
# Kafka reads a copy of the ConfigMap from this directory.
copy=$*

refuse() {
  echo "$@" | tee /dev/termination-log
  exit 1
}
