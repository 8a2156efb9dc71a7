apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-3
  namespace: streams
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels: {app: kafka, broker: "3"}
  template:
    metadata:
      labels: {app: kafka, broker: "3"}
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:3.9.0
        env:
        - name: KAFKA_NODE_ID
          value: "3"
        - name: CLUSTER_ID
          value: Mk3OEYBSD34fcwNTJENDM2Qg
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_LISTENERS
          value: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
        - name: KAFKA_ADVERTISED_LISTENERS
          value: INTERNAL://kafka-3:29092,EXTERNAL://10.0.0.13:30093
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: INTERNAL
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: "2"
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data/logs
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: kafka-data-3
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: kafka-data-3
  namespace: streams
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-3
  namespace: streams
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: {app: kafka, broker: "3"}
  ports:
  - name: internal
    port: 29092
  - name: controller
    port: 9093
  - name: external
    port: 9092
    nodePort: 30093
