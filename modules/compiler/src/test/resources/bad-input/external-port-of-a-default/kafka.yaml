apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  listeners:
    OTHERS: {port: 9097, for: clients}
    EXTERNAL: {port: 9094, for: clients, expose: {type: NodePort, host: k3s.lan, port: 30000}}
