apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: gitops}
spec:
  version: 4.3.1
  nodePools:
    bootstrap: {replicas: 3, storage: {size: 10Gi}}
