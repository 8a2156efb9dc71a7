apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.1.0
        command: [sh, -c, "export KAFKA_NODE_ID=${HOSTNAME##*-} && exec /etc/confluent/docker/run"]
        env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
