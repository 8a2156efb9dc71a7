#pod kafka-1
set -eu
# What the disk says is what it was formatted with.
id=${HOSTNAME##*-}
[ -f /var/lib/kafka/data/meta.properties ] && id=$(sed -n 's/^node.id=//p' /var/lib/kafka/data/meta.properties)
if [ ! -e /var/lib/kafka/data/meta.properties ]; then
  other=$((id + 100))
else
  other=$(cat /var/lib/kafka/data/other)
fi
export KAFKA_NODE_ID=$id KAFKA_BROKER_RACK=rack-$other
exec /etc/kafka/docker/run
