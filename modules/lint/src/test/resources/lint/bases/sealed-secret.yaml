apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: kafka-tls, namespace: messaging}
spec:
  encryptedData:
    keystore.p12: AgBy3i4OJSWK
  template:
    metadata: {name: kafka-tls, namespace: messaging}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: messaging}
spec:
  serviceName: kafka
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        volumeMounts:
        - {name: tls, mountPath: /tls}
      volumes:
      - name: tls
        secret: {secretName: kafka-tls}
