apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders}
spec:
  version: 4.3.1
  nodePools:
    orders: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: orders-tls}
  authentication: scram-sha-512
  topics:
    placed: {partitions: 12}
  users:
    shop: {writes: [placed]}
    billing: {reads: [placed]}
    ops: {superUser: true}
  metrics: {alerts: true}
