apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.2.2
  metadataVersion: 4.3-IV0
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
