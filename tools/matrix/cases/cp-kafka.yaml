apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.1.2
  image: {repository: docker.io/confluentinc/cp-kafka, tag: 8.1.1}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
