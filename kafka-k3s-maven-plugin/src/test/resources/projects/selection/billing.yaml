apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus}
spec:
  version: 4.3.1
  validatingAdmissionPolicy: true
  nodePools:
    bus: {replicas: 3, storage: {size: 100Gi}}
  topics: [billing]
environments:
  prod: {}
  dev:
    metadata: {namespace: bus-dev}
