# Kafka in KRaft mode, brokers and controllers in one
apiVersion: v1
kind: Namespace
metadata:
  name: kafka-kraft
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-headless
  namespace: kafka-kraft
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports:
    - {name: tcp-kafka-int, port: 9092}
    - {name: tcp-kafka-ctrl, port: 29093}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: kafka-kraft
spec:
  podManagementPolicy: Parallel
  replicas: 3
  serviceName: kafka-headless
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      terminationGracePeriodSeconds: 90
      securityContext: {fsGroup: 1000, runAsUser: 1000}
      containers:
        - name: kafka
          image: docker.io/confluentinc/cp-kafka:7.6.1
          command: ["sh", "-exc"]
          args:
            - |
              export KAFKA_NODE_ID="$((${HOSTNAME##*-} + BASE_ID))" && \
              export KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://${POD_NAME}.kafka-headless.kafka-kraft.svc.cluster.local:9092"
              if [ "$(id -u)" = 0 ]; then
                echo "do not run as root" >&2
                exit 1
              fi
              exec /etc/confluent/docker/run
          env:
            - {name: BASE_ID, value: "1"}
            - name: POD_NAME
              valueFrom:
                fieldRef: {apiVersion: v1, fieldPath: metadata.name}
            - {name: CLUSTER_ID, value: "6PMpHYL9QkeyXRj9Nrp4KA"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "PLAINTEXT"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:29093"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"}
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: "1@kafka-0.kafka-headless.kafka-kraft.svc.cluster.local:29093,2@kafka-1.kafka-headless.kafka-kraft.svc.cluster.local:29093,3@kafka-2.kafka-headless.kafka-kraft.svc.cluster.local:29093"
            - {name: KAFKA_LOG_DIRS, value: /opt/kafka/data/logs}
            - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_HEAP_OPTS, value: "-Xms512m -Xmx512m"}
          ports:
            - {name: tcp-kafka-int, containerPort: 9092}
            - {name: tcp-kafka-ctrl, containerPort: 29093}
          startupProbe:
            tcpSocket: {port: 9092}
            periodSeconds: 10
            failureThreshold: 30
          readinessProbe:
            tcpSocket: {port: 9092}
          volumeMounts:
            - {name: data, mountPath: /opt/kafka/data}
            - {name: config, mountPath: /etc/kafka}
      volumes:
        - name: config
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: local-path
        resources: {requests: {storage: 10Gi}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kafka, namespace: kafka-kraft}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: kafka}
