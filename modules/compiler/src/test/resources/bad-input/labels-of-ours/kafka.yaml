apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, labels: {app.kubernetes.io/name: x}, annotations: {kafka-k3s/restart: x, argocd.argoproj.io/sync-options: Prune=true}}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, podLabels: {kafka-k3s/node: "false"}, storage: {size: 10Gi}}
