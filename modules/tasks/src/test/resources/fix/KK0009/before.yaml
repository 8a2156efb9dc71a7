apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
# kafka-k3s:ignore KK8001 the network is closed
# kafka-k3s:ignore KK9001 until=2020-01-31 long ago
# kafka-k3s:ignore KK2102 nothing of the kind
# A comment that stays.
spec:
  version: 4.3.1   # kafka-k3s:ignore KK7777 no such rule
  config: {log.retention.hours: 720} # kafka-k3s:ignore KK6002,KK2110 needed for one of the two
  nodePools:
    kafka:
      replicas: 3    # kafka-k3s:ignore KK7004 not here
      storage: {size: 10Gi}
  lint:
    rules:
      KK7007: {severity: "off", reason: no priorities here}
      KK1001: {severity: "off", reason: never seen}
      KK9006: {severity: warning, reason: we want metrics}
