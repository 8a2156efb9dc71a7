apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 5, storage: {size: 10Gi}}}
  config: {default.replication.factor: 5, min.insync.replicas: 3}
environments:
  dev: {spec: {config: {default.replication.factor: 3}}}
  prod:
