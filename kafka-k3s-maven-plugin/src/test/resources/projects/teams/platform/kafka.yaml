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
include:
  - path: ../orders/kafka-team.yaml
    prefixes: [orders.]
  - path: ../billing/*.yaml
    prefixes: [billing.]
    allow: {reads: [orders.placed]}
environments:
  prod: {}
  dev:
    metadata: {namespace: bus-dev}
