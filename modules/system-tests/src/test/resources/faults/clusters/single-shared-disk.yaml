apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: drill-single-shared-disk}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 1, storage: {size: 39Gi, nodes: [node-1], path: /mnt/shared}}
  config: {log.retention.check.interval.ms: 10000}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  users:
    shop: {superUser: true}
  topics:
    big: {partitions: 1, config: {retention.ms: 7d}}
