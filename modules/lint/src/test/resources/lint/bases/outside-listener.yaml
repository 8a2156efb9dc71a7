apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: messaging}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.1.0
        ports:
        - {name: outside, containerPort: 9094}
        env:
        - {name: KAFKA_PROCESS_ROLES, value: broker}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092,OUTSIDE://10.0.0.4:30092"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,OUTSIDE://:9094"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT"}
---
apiVersion: v1
kind: Service
metadata: {name: outside, namespace: messaging}
spec:
  externalIPs: [10.0.0.4]
  selector: {app: kafka}
  ports:
  - {port: 9094, targetPort: outside}
