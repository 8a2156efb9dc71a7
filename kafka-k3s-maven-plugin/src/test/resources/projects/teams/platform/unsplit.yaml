apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus}
spec:
  version: 4.3.1
  validatingAdmissionPolicy: true
  nodePools:
    bus: {replicas: 3, storage: {size: 100Gi}}
  tls: {secret: bus-tls}
  authentication: scram-sha-512
  topics:
    orders.placed: {partitions: 6, config: {retention.bytes: 1Gi}}
    billing.invoices: {config: {retention.ms: forever, retention.bytes: unlimited}}
  users:
    orders: {writes: [orders.*]}
    billing: {reads: [orders.placed], writes: [billing.*]}
environments:
  prod: {}
  dev:
    metadata: {namespace: bus-dev}
    spec:
      topics:
        orders.placed: {partitions: 1}
