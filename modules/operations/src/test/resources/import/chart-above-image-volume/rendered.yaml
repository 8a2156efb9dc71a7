apiVersion: v1
kind: ConfigMap
metadata: {name: events-config, namespace: shop, labels: {helm.sh/chart: events-0.4.1}}
data:
  server.properties: |
    process.roles=broker,controller
    controller.listener.names=CONTROLLER
    inter.broker.listener.name=INSIDE
    listener.security.protocol.map=INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
    listeners=INSIDE://:9092,CONTROLLER://:9093
    controller.quorum.voters=0@events-0.events.shop.svc.cluster.local:9093,1@events-1.events.shop.svc.cluster.local:9093,2@events-2.events.shop.svc.cluster.local:9093
    log.dirs=/var/lib/kafka/data
    default.replication.factor=3
    min.insync.replicas=2
---
apiVersion: v1
kind: Service
metadata: {name: events, namespace: shop, labels: {helm.sh/chart: events-0.4.1}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: events}
  ports: [{name: inside, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop, labels: {helm.sh/chart: events-0.4.1}}
spec:
  serviceName: events
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
      - name: kafka
        image: docker.io/apache/kafka:4.3.1
        command: [sh, -ec]
        args:
        - |
          cp /etc/events/server.properties /tmp/server.properties
          echo "node.id=${HOSTNAME##*-}" >> /tmp/server.properties
          echo "advertised.listeners=INSIDE://$HOSTNAME.events.shop.svc.cluster.local:9092" >> /tmp/server.properties
          /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t mV3xQeP8S4uTgk1dWc6hRA -c /tmp/server.properties
          exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
        ports: [{name: inside, containerPort: 9092}, {name: controller, containerPort: 9093}]
        volumeMounts:
        - {name: config, mountPath: /etc/events}
        - {name: data, mountPath: /var/lib/kafka}
      volumes: [{name: config, configMap: {name: events-config}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
