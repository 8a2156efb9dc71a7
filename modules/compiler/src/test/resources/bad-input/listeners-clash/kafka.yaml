apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  listeners:
    A: {port: 9091, for: clients}
    B: {port: 9096, for: brokers}
    C: {port: 9097, for: brokers}
    CONTROLLER: {port: 9098, for: clients}
