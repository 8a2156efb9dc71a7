apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: kafka}
spec:
  kafka: {replicas: 3}
