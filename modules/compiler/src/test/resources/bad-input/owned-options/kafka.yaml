apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  config:
    process.roles: broker
    node.id: 1
    listeners: "PLAINTEXT://:9092"
    controller.quorum.voters: 1@a:9093
    log.dirs: /data
    ssl.keystore.type: PEM
    authorizer.class.name: a.b.C
