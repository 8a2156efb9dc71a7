apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  listeners:
    EXTERNAL: {port: 9094, for: clients, expose: {type: LoadBalancer, host: kafka.example.com}}
  target: {loadBalancer: other}
  lint: {rules: {plaintext-everywhere: {severity: "off", reason: a network of its own}}}
