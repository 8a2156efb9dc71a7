apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: events
spec:
  serviceName: kafka-headless
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.1.0
        command:
        - bash
        - -c
        - |
          export KAFKA_NODE_ID=${HOSTNAME##*-}
          export KAFKA_ADVERTISED_LISTENERS=INTERNAL://$HOSTNAME.kafka-headless.events.svc.cluster.local:9092
          exec /etc/confluent/docker/run
        ports:
        - {name: internal, containerPort: 9092}
        - {name: controller, containerPort: 9093}
        env:
        - name: CLUSTER_ID
          value: q3mBf0RzTkSVh7nXw2LdYA
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@kafka-0.kafka-headless.events.svc.cluster.local:9093,1@kafka-1.kafka-headless.events.svc.cluster.local:9093,2@kafka-2.kafka-headless.events.svc.cluster.local:9093
        - name: KAFKA_LISTENERS
          value: INTERNAL://:9092,CONTROLLER://:9093
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: INTERNAL
        readinessProbe:
          tcpSocket: {port: internal}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-headless
  namespace: events
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports:
  - {name: internal, port: 9092}
  - {name: controller, port: 9093}
