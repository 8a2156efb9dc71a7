apiVersion: kafka-k3s/v1
kind: KafkaTeam
spec:
  topics:
    # kafka-k3s:ignore KK6002 the topic had no size limit
    orders.placed: {partitions: 6, config: {retention.bytes: 1Gi}}
  users:
    orders: {writes: [orders.*]}
environments:
  dev:
    spec:
      topics:
        orders.placed: {partitions: 1}
