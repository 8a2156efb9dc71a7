# level-9.sha256 lists the files that commit 013c8f917 generated.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  topics:
    orders: {partitions: 6}
  backup:
    repository: nfs:nas.example.net:/volume1/kafka
    verifyWithin: 14d
    whenLost: restore
    startOver: 2026-12-01T00:00:00Z
