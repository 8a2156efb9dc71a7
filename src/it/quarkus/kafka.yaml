apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  agent: false
  nodePools:
    kafka: {replicas: 3, storage: {size: 50Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  topics: [orders, invoices]
  users:
    billing: {reads: [orders], writes: [invoices]}
