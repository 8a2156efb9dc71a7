# The baseline of "tools/bench/capacity compare": Kafka's defaults, with the heap, security, replication and retention of a generated cluster.
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kafka}}
---
apiVersion: v1
kind: Service
metadata: {name: kafka-bootstrap}
spec: {selector: {app: kafka}, ports: [{port: 9095}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kafka}}}
      containers:
        - name: kafka
          image: docker.io/apache/kafka:4.3.1
          command:
            - bash
            - -ec
            - |
              domain=kafka.bench-capacity.svc.cluster.local
              cat /tls/tls.key /tls/tls.crt >/tmp/keystore.pem
              cat >/tmp/server.properties <<EOF
              process.roles=broker,controller
              node.id=${HOSTNAME#kafka-}
              controller.quorum.voters=0@kafka-0.$domain:9096,1@kafka-1.$domain:9096,2@kafka-2.$domain:9096
              controller.listener.names=CONTROLLER
              inter.broker.listener.name=REPLICATION
              listeners=REPLICATION://:9094,CLIENT://:9095,CONTROLLER://:9096
              advertised.listeners=REPLICATION://$HOSTNAME.$domain:9094,CLIENT://$HOSTNAME.$domain:9095
              listener.security.protocol.map=REPLICATION:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL
              ssl.keystore.type=PEM
              ssl.keystore.location=/tmp/keystore.pem
              ssl.truststore.type=PEM
              ssl.truststore.location=/tls/ca.crt
              listener.name.replication.ssl.client.auth=required
              listener.name.controller.ssl.client.auth=required
              listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512
              listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
              authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
              super.users=User:CN=kafka;User:bench
              log.dirs=/data/kraft
              log.retention.bytes=268435456
              log.segment.bytes=134217728
              log.retention.check.interval.ms=10000
              log.segment.delete.delay.ms=0
              default.replication.factor=3
              min.insync.replicas=2
              initial.broker.registration.timeout.ms=600000
              EOF
              /opt/kafka/bin/kafka-storage.sh format -g -t q3mBf0RzTkSVh7nXw2LdYA -c /tmp/server.properties \
                --add-scram "SCRAM-SHA-512=[name=bench,password=$PASSWORD]"
              exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
          env:
            - {name: KAFKA_HEAP_OPTS, value: -Xms512m -Xmx512m}
            - {name: LOG_DIR, value: /tmp/logs}
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: kafka-user-bench, key: password}}}
          resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
          readinessProbe: {tcpSocket: {port: 9095}, periodSeconds: 5}
          volumeMounts: [{name: tls, mountPath: /tls}, {name: data, mountPath: /data}]
      volumes: [{name: tls, secret: {secretName: kafka-tls}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 20Gi}}}
