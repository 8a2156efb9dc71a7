apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
  namespace: shop
spec:
  serviceName: peers
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels: {app: broker}
  template:
    metadata:
      labels: {app: broker}
    spec:
      priorityClassName: data
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        fsGroup: 1000
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: broker}
      containers:
      - name: node
        image: confluentinc/cp-kafka:8.1.0
        command: [sh, -c, "export KAFKA_NODE_ID=${HOSTNAME##*-} KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME.peers.shop.svc.cluster.local:9092 && exec /etc/confluent/docker/run"]
        ports:
        - name: client
          containerPort: 9092
        - name: controller
          containerPort: 9093
        env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: CLUSTER_ID, value: q3mBf0RzTkSVh7nXw2LdYA}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@broker-0.peers.shop.svc.cluster.local:9093,1@broker-1.peers.shop.svc.cluster.local:9093,2@broker-2.peers.shop.svc.cluster.local:9093"}
        - {name: KAFKA_LOG_DIRS, value: /data/kraft}
        - {name: KAFKA_LOG_RETENTION_BYTES, value: "1073741824"}
        resources:
          requests: {memory: 2Gi}
          limits: {memory: 2Gi}
        startupProbe:
          tcpSocket: {port: client}
          timeoutSeconds: 2
          periodSeconds: 5
          failureThreshold: 180
        readinessProbe:
          tcpSocket: {port: client}
          timeoutSeconds: 2
          periodSeconds: 5
          failureThreshold: 3
        livenessProbe:
          tcpSocket: {port: client}
          timeoutSeconds: 5
          periodSeconds: 10
          failureThreshold: 6
        volumeMounts:
        - name: data
          mountPath: /data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      storageClassName: local-path
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 10Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: peers
  namespace: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: broker}
  ports:
  - name: client
    port: 9092
  - name: controller
    port: 9093
---
apiVersion: v1
kind: Service
metadata:
  name: door
  namespace: shop
spec:
  type: NodePort
  selector: {app: broker}
  ports:
  - name: client
    port: 9092
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: broker
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: broker}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: broker
  namespace: shop
spec:
  podSelector:
    matchLabels: {app: broker}
  policyTypes: [Ingress]
  ingress:
  - ports:
    - port: 9092
