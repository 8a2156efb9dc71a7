apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: false
  config: {remote.log.storage.system.enable: true}
  nodePools:
    backup: {replicas: 3, storage: {size: 10Gi, logDir: .}}
  topics:
    archive: {config: {remote.storage.enable: true, local.retention.ms: 3600000}}
    excluded.archive: {config: {remote.storage.enable: true, local.retention.ms: 3600000}}
    orders: {state: absent}
  backup:
    repository: rest:https://backups.example.com/kafka
    exclude: [excluded.*]
    resources: {requests: {memory: 2Gi}}
  restore: {before: 2026-12-24T09:00:00Z, topics: {orders: {}}}
