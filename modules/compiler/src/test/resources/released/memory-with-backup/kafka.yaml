# level-9.sha256 lists the files that commit 013c8f917 generated.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  users:
    shop: {writes: [orders], reads: [orders]}
  metrics: {alerts: true}
  topics:
    orders: {partitions: 6, replicationFactor: 3, config: {retention.ms: 604800000}}
  backup:
    repository: s3:https://s3.example.com/backups/kafka
    secret: backup-storage
    every: 2h
    keep: 30d
    exclude: [cache.*]
    resources: {limits: {cpu: "1"}}
  restore:
    before: 2026-12-24T10:00:00+01:00
    topics: {orders: {}, customers: {as: customers.copy}}
