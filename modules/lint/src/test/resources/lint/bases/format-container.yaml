apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-config
  namespace: streams
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@broker-0.broker:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    advertised.listeners=PLAINTEXT://broker-0.broker.streams.svc.cluster.local:9092
    log.dirs=/data/kraft
---
apiVersion: v1
kind: Service
metadata:
  name: broker
  namespace: streams
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: broker
  ports:
  - name: client
    port: 9092
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
  namespace: streams
  labels:
    app.kubernetes.io/name: broker
spec:
  serviceName: broker
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: broker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: broker
    spec:
      initContainers:
      - name: format
        image: apache/kafka:4.1.0
        command: [/opt/kafka/bin/kafka-storage.sh, format, --ignore-formatted, --cluster-id=q3mBf0RzTkSVh7nXw2LdYA, --config, /config/server.properties]
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        command: [/opt/kafka/bin/kafka-server-start.sh]
        args: [/config/server.properties]
        ports:
        - name: client
          containerPort: 9092
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
      volumes:
      - name: config
        configMap:
          name: broker-config
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
