apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    orders: {replicationFactor: 4}
    customers: {replicationFactor: 2}
    audit: {config: {min.insync.replicas: 3}}
    single: {replicationFactor: 1}
    weak: {config: {min.insync.replicas: 1}}
