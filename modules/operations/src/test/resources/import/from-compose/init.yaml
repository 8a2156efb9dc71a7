apiVersion: apps/v1
kind: Deployment
metadata: {name: init-kafka, namespace: shop}
spec:
  selector: {matchLabels: {app: init-kafka}}
  template:
    metadata: {labels: {app: init-kafka}}
    spec:
      containers:
      - name: init-kafka
        image: apache/kafka:4.1.0
        command: [/bin/sh, -c]
        args:
        - |
          echo -e "\nCreating topics"
          /opt/kafka/bin/kafka-topics.sh --bootstrap-server queue:29092 --create --if-not-exists --topic shop.returns --partitions 2
