# One combined node: what a developer's own K3s runs.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: dev}
spec:
  version: 4.3.1
  bootstrap: false
  nodePools:
    dev: {replicas: 1, storage: {size: 2Gi}, resources: {limits: {memory: 1Gi}}}
