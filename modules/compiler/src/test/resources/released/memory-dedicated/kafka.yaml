# level-9.sha256 lists the files that commit 013c8f917 generated.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders, namespace: kafka}
spec:
  version: 4.3.1
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: false
  reformat: [orders-controllers-2]
  config:
    num.partitions: 6
    log.retention.hours: 72
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    brokers: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 20Gi}}
