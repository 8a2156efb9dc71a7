apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  listeners:
    EXTERNAL: {port: 9108, for: clients, expose: {type: NodePort, host: 192.0.2.256, port: 31000}}
