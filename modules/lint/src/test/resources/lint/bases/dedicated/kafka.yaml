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
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    brokers: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 20Gi}}
