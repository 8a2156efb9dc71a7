apiVersion: v1
kind: ConfigMap
metadata: {name: broker-config, namespace: shop}
data:
  server.properties: |
    process.roles=broker
    node.id=10
    controller.quorum.voters=1@ctl-0.ctl.shop.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092
    advertised.listeners=PLAINTEXT://broker-0.broker.shop.svc.cluster.local:9092
    inter.broker.listener.name=PLAINTEXT
    log.dirs=/data/kraft
    default.replication.factor=1
    min.insync.replicas=1
    offsets.topic.replication.factor=1
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ctl-config, namespace: shop}
data:
  server.properties: |
    process.roles=controller
    node.id=1
    controller.quorum.voters=1@ctl-0.ctl.shop.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://:9093
    log.dirs=/data/kraft
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: shop}
spec:
  serviceName: broker
  replicas: 1
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker, of: kafka}}
    spec:
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.0.0
        command: [kafka-server-start, /config/server.properties]
        ports:
        - {name: client, containerPort: 9092}
        readinessProbe:
          tcpSocket: {port: 9092}
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: broker-data, mountPath: /data}
      volumes:
      - {name: config, configMap: {name: broker-config}}
  volumeClaimTemplates:
  - metadata: {name: broker-data}
    spec:
      storageClassName: longhorn
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 50Gi}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ctl, namespace: shop}
spec:
  serviceName: ctl
  replicas: 1
  selector: {matchLabels: {app: ctl}}
  template:
    metadata: {labels: {app: ctl, of: kafka}}
    spec:
      containers:
      - name: controller
        image: confluentinc/cp-kafka:8.0.0
        command: [kafka-server-start, /config/server.properties]
        ports:
        - {name: quorum, containerPort: 9093}
        readinessProbe:
          tcpSocket: {port: 9093}
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: ctl-data, mountPath: /data}
      volumes:
      - {name: config, configMap: {name: ctl-config}}
  volumeClaimTemplates:
  - metadata: {name: ctl-data}
    spec:
      storageClassName: longhorn
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 5Gi}}
