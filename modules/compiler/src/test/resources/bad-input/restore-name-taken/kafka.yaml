apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  backup: {repository: "rest:https://kafka:example@backups.example.com/kafka"}
  restore:
    before: 2026-12-24T09:00:00Z
    topics: {orders: {}, payments: {as: orders}}
