apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  backup: {repository: /mnt/backups, every: 7m, keep: 14, exclude: ["*.cache"]}
  restore:
    before: 2026-02-30T09:00:00Z
    topics: {orders: {}, payments: {as: orders}}
