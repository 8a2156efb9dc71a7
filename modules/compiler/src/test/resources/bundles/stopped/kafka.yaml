# Two clusters that differ in that one is stopped.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    orders.placed: {partitions: 12}
  metrics: {podMonitor: true, alerts: true}
environments:
  prod:
    metadata: {namespace: kafka-prod}
  dev:
    spec: {stopped: true}
