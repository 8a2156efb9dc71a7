apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  topics:
    connect-cluster-configs: {partitions: 3}
    connect-cluster-offsets: {partitions: 25}
    connect-cluster-status: {partitions: 5, config: {cleanup.policy: [compact, delete]}}
    door-connect-status: {partitions: 5}
    etl-configs: {partitions: 1}
    etl-offsets: {partitions: 25, config: {cleanup.policy: compact}}
    _schemas: {partitions: 1, replicationFactor: 5}
  users:
    etl: {connect: etl}
