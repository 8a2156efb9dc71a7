
# If Kafka elected an empty broker to lead an offline partition, the other replicas would delete their records.
others_lead() {
  id=@node-id@
  waits="$POD_NAME has an empty disk, and waits until"
  help="Starting now could erase their replicas. See: mvn kafka-k3s:explain -Dpage=replace-a-disk"
  if ! partitions=$(@topics@ --describe --under-replicated-partitions \
    --bootstrap-server @brokers@ 2>&1); then
    echo "$waits another broker responds. $help"
    return 1
  fi
  offline=$(echo "$partitions" | grep -E "Leader: (none|$id)[^0-9]+Replicas: ([0-9]+,)*$id([^0-9]|\$)" |
    grep -c -E 'Replicas: [0-9]+,') || return 0
  echo "$waits other brokers lead $offline of its partitions. $help"
  return 1
}
if @unformatted@; then
  until grep -qx 'bootstrap=true' "$policy" || [ -f /tmp/format-anyway ] || others_lead; do
    sleep 10
  done
fi
