apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.1.2
  image:
    repository: harbor.lan/hub/confluentinc/cp-kafka
    tag: 8.1.1
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullSecrets: [harbor]
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
