apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  agent: false
  automaticRecovery: true
  rejectWritesOnFullDisks: true
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}, heap: 800m}
  backup: {repository: "s3:https://s3.example.com/backups", secret: storage, whenLost: restore}
