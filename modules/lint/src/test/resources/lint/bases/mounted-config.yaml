apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-config
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=CLIENT://broker.shop.svc.cluster.local:9092
    listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=CLIENT
    log.dirs=/var/lib/kafka/data/logs
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
  namespace: shop
spec:
  serviceName: broker
  selector:
    matchLabels: {app: broker}
  template:
    metadata:
      labels: {app: broker}
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        volumeMounts:
        - {name: config, mountPath: /mnt/shared/config}
        - {name: data, mountPath: /var/lib/kafka/data}
      volumes:
      - name: config
        configMap: {name: broker-config}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: broker
  namespace: shop
spec:
  selector: {app: broker}
  ports:
  - {name: client, port: 9092}
