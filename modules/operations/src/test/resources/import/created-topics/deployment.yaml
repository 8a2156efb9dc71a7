apiVersion: apps/v1
kind: Deployment
metadata: {name: broker, namespace: shop}
spec:
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      containers:
      - name: kafka
        image: wurstmeister/kafka:2.13-2.8.1
        env:
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://broker:9092"}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
        - {name: KAFKA_CREATE_TOPICS, value: "placed:6:1, stock:1:1:compact,audit:many:1"}
        lifecycle:
          postStart:
            exec:
              command:
              - sh
              - -c
              - |
                sleep 20
                kafka-topics.sh --bootstrap-server localhost:9092 --create --if-not-exists \
                  --topic invoices --partitions 4 --config retention.ms=86400000
