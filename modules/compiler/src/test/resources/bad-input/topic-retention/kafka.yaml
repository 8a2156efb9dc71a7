apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    compacted: {config: {cleanup.policy: compact, retention.ms: 1000}}
    audit: {config: {retention.ms: -1}}
    kept: {config: {retention.ms: -1, retention.bytes: -1}}
    large: {partitions: 12, config: {retention.bytes: 2147483648}}
    small: {partitions: 12, config: {retention.bytes: 1073741}}
