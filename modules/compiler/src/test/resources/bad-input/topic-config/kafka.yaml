apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    orders:
      config:
        retention.ms: 7d
        log.retention.hours: 72
        cleanup.policy: [compact, shrink]
        retention.byte: 1000
        segment.ms: ${SEGMENT_MS}
        acks: all
        message.format.version: "3.0"
    gone: {state: absent, partitions: 3}
