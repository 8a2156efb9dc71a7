apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: drill-unmodified}
spec:
  version: 4.3.1
  agent: false
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}, jvmOptions: ["-XX:TieredStopAtLevel=1"]}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  users:
    shop: {superUser: true}
  topics:
    drill: {partitions: 3}
