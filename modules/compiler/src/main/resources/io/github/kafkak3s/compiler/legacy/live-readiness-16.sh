#@ CLOCK
#!/bin/bash
# The readiness probe. Rolling updates and kubectl drain wait for it.
# Its state is in memory, and belongs to one start of Kafka's process.
started=$(cut -d ' ' -f 22 "@process@")
latest_time="@state@/latest-time.$started"
in_sync="@state@/in-sync.$started"

option() {
  sed -n "s|^$1=||p" "@config@/$POD_NAME.properties" | tail -n 1
}

fail() {
  echo "$POD_NAME $*"
  exit 1
}

# After a step back, Kafka's timers wait for the clock, so this node would not notice a failed leader.
now=${EPOCHSECONDS:-$(date +%s)}
latest=$(cat "$latest_time" 2>/dev/null)
frozen=$((${latest:-0} - now))
if [ "$frozen" -gt 90 ]; then
  fail "must be restarted, because its clock has stepped back. Kafka's timers are frozen for $frozen seconds."
elif [ "$frozen" -lt 0 ]; then
  echo "$now" >"$latest_time"
fi
#@ METADATA

# Waits until one of the files changes. After 15 seconds, Kafka has stopped working, and has to catch up again.
await_change() {
  before=$(stat -c '%s %Y' "$@" 2>&1)
  for _ in $(seq 15); do
    sleep 1
    [ "$(stat -c '%s %Y' "$@" 2>&1)" = "$before" ] || return 0
  done
  rm -f "$in_sync"
  return 1
}

# Even an idle quorum appends records, and every node stores them.
metadata=$(option metadata.log.dir)
await_change "${metadata:-$(option log.dirs | cut -d , -f 1)}"/__cluster_metadata-0/*.log ||
  fail "has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."
#@ REPLICAS

# Kafka opens its port after it has made a directory for each replica.
files=$(IFS=,; ls $(option log.dirs)) || exit 1
replicas=$(echo "$files" | grep -v '^__cluster_metadata-' | grep -c -e '-[0-9]*$')
#@ VOLUMES

# One thread syncs a checkpoint to each disk in turn, so any hung disk stops all checkpoints.
if [ "$replicas" != 0 ]; then
  await_change $(option log.dirs | tr , '\n' | sed 's|$|/replication-offset-checkpoint|') ||
    fail "has written no checkpoint for 15 seconds. One of its disks may hang."
fi
#@ REPLICAS

# The tool starts a JVM, so it runs only until all replicas are in sync.
if [ "$replicas" != 0 ] && [ ! -f "$in_sync" ]; then
  id=$(option node.id)
  server=$(option advertised.listeners | tr , '\n' | sed -n "s|^$(option inter.broker.listener.name)://||p")
  partitions=$(LOG_DIR="@tmp@" KAFKA_HEAP_OPTS=-Xmx@heap@m \
    KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
    @topics@ \
    --bootstrap-server "$server" --describe --under-replicated-partitions 2>&1) ||
    fail "does not respond to kafka-topics." "$(echo "$partitions" | grep -m 1 -i -e error -e exception)"
  # A partition without a leader waits for another broker, perhaps for the next one of the same update.
  behind=$(echo "$partitions" | grep -E "Leader: [0-9]+[^0-9]+Replicas: ([0-9]+,)*$id([^0-9]|$)" |
    grep -c -v -E "Isr: ([0-9]+,)*$id([^0-9]|$)")
  [ "$behind" = 0 ] || fail "copies $behind of $replicas partitions"
fi
touch "$in_sync"
