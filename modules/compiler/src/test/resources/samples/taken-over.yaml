apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: false
  nodePools:
    kafka: {replicas: 3, runAsUser: 1001, storage: {size: 1Gi, logDir: kafka-log<id>}}
