apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: events}
spec:
  serviceName: kafka
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app: kafka}}
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: KAFKA_NODE_ID
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "INTERNAL://$(POD_NAME).kafka.events.svc.cluster.local:9092"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: CLUSTER_ID, value: "q3mBf0RzTkSVh7nXw2LdYA"}
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: "0@kafka-0.kafka.events.svc.cluster.local:9093,1@kafka-1.kafka.events.svc.cluster.local:9093,2@kafka-2.kafka.events.svc.cluster.local:9093"
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "INTERNAL://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "INTERNAL"}
        - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data/kraft"}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "2"}
        ports:
        - {name: client, containerPort: 9092}
        - {name: quorum, containerPort: 9093}
        readinessProbe:
          tcpSocket: {port: client}
          periodSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: longhorn
      resources: {requests: {storage: 20Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: events}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports:
  - {name: client, port: 9092}
  - {name: quorum, port: 9093}
---
apiVersion: v1
kind: Service
metadata: {name: bootstrap, namespace: events}
spec:
  selector: {app: kafka}
  ports:
  - {name: client, port: 9092}
