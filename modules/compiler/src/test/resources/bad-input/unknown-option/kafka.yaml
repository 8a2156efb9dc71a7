apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  config: {min.insync.replica: 2, retention.ms: 5, zookeeper.connect: "zk:2181", bootstrap.servers: "a:1"}
