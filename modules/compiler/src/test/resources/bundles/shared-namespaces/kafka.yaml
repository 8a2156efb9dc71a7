# Two clusters in one namespace, which one of them labels otherwise; and one in a namespace of Kubernetes itself.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 1, storage: {size: 100Gi}}
environments:
  kafka: {}
  bills: {metadata: {name: bills, namespace: kafka, labels: {team: billing}}}
  test: {metadata: {name: test, namespace: default}}
