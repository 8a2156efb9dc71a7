apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders, namespace: orders}
spec:
  version: 4.3.1
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: false
  config:
    num.partitions: 6
    log.retention.hours: 72
    log.retention.bytes: 536870912
  nodePools:
    nodes: {replicas: 3, storage: {size: 20Gi}}
