apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, tolerations: [{effect: NoSchedule}, {key: a, operator: Exists, value: b}, {key: a, value: b, tolerationSeconds: 5}], storage: {size: 10Gi}}
