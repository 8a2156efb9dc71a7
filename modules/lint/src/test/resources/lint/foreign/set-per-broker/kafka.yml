apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-common
data:
  clusterId: J9eHEoTXSYmLaWxYRi3wNA
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-env
data:
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "3"

---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka1
spec:
  serviceName: kafka1
  replicas: 1
  selector:
    matchLabels:
      app: kafka1
  template:
    metadata:
      labels:
        app: kafka1
        cluster: events
    spec:
      containers:
        - name: broker
          image: confluentinc/cp-kafka:7.9.1
          ports:
            - containerPort: 9092
            - containerPort: 9093
          env:
            - name: KAFKA_NODE_ID
              value: "1"
            - name: CLUSTER_ID
              valueFrom:
                configMapKeyRef:
                  name: kafka-common
                  key: clusterId
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://kafka1:9092
          envFrom:
            - configMapRef:
                name: kafka-env
          volumeMounts:
            - name: data
              mountPath: /var/lib/kafka/data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        storageClassName: local-path
        resources:
          requests:
            storage: 20Gi
---
apiVersion: v1
kind: Service
metadata:
  name: kafka1
spec:
  publishNotReadyAddresses: true
  selector:
    app: kafka1
  ports:
    - name: broker
      port: 9092
    - name: controller
      port: 9093

---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka2
spec:
  serviceName: kafka2
  replicas: 1
  selector:
    matchLabels:
      app: kafka2
  template:
    metadata:
      labels:
        app: kafka2
        cluster: events
    spec:
      containers:
        - name: broker
          image: confluentinc/cp-kafka:7.9.1
          ports:
            - containerPort: 9092
            - containerPort: 9093
          env:
            - name: KAFKA_NODE_ID
              value: "2"
            - name: CLUSTER_ID
              valueFrom:
                configMapKeyRef:
                  name: kafka-common
                  key: clusterId
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://kafka2:9092
          envFrom:
            - configMapRef:
                name: kafka-env
          volumeMounts:
            - name: data
              mountPath: /var/lib/kafka/data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        storageClassName: local-path
        resources:
          requests:
            storage: 20Gi
---
apiVersion: v1
kind: Service
metadata:
  name: kafka2
spec:
  publishNotReadyAddresses: true
  selector:
    app: kafka2
  ports:
    - name: broker
      port: 9092
    - name: controller
      port: 9093

---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka3
spec:
  serviceName: kafka3
  replicas: 1
  selector:
    matchLabels:
      app: kafka3
  template:
    metadata:
      labels:
        app: kafka3
        cluster: events
    spec:
      containers:
        - name: broker
          image: confluentinc/cp-kafka:7.9.1
          ports:
            - containerPort: 9092
            - containerPort: 9093
          env:
            - name: KAFKA_NODE_ID
              value: "3"
            - name: CLUSTER_ID
              valueFrom:
                configMapKeyRef:
                  name: kafka-common
                  key: clusterId
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://kafka3:9092
          envFrom:
            - configMapRef:
                name: kafka-env
          volumeMounts:
            - name: data
              mountPath: /var/lib/kafka/data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        storageClassName: local-path
        resources:
          requests:
            storage: 20Gi
---
apiVersion: v1
kind: Service
metadata:
  name: kafka3
spec:
  publishNotReadyAddresses: true
  selector:
    app: kafka3
  ports:
    - name: broker
      port: 9092
    - name: controller
      port: 9093
