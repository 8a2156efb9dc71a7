apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus, namespace: bus}
spec:
  kafka:
    version: 4.1.2
    replicas: 1
    storage: {type: persistent-claim, size: 5Gi}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    config: {auto.create.topics.enable: false}
