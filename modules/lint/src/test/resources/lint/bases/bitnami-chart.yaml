---
# Source: kafka/templates/controller-eligible/svc-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: my-kafka-controller-headless
  namespace: "default"
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - {name: tcp-interbroker, port: 9094, protocol: TCP, targetPort: interbroker}
    - {name: tcp-client, port: 9092, protocol: TCP, targetPort: client}
    - {name: tcp-controller, protocol: TCP, port: 9093, targetPort: controller}
  selector: {app.kubernetes.io/instance: my-kafka, app.kubernetes.io/component: controller-eligible}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: my-kafka, namespace: default}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/instance: my-kafka}
  policyTypes: [Ingress, Egress]
  egress:
    - {}
  ingress:
    - ports:
        - port: 9092
        - port: 9094
        - port: 9093
        - port: 9095
---
apiVersion: v1
kind: ConfigMap
metadata: {name: my-kafka-controller-configuration, namespace: default}
data:
  server.properties: |-
    listeners=CLIENT://:9092,INTERNAL://:9094,EXTERNAL://:9095,CONTROLLER://:9093
    advertised.listeners=CLIENT://advertised-address-placeholder:9092,INTERNAL://advertised-address-placeholder:9094
    listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT
    process.roles=controller,broker
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@my-kafka-controller-0.my-kafka-controller-headless.default.svc.cluster.local:9093,1@my-kafka-controller-1.my-kafka-controller-headless.default.svc.cluster.local:9093,2@my-kafka-controller-2.my-kafka-controller-headless.default.svc.cluster.local:9093
    log.dir=/bitnami/kafka/data
    inter.broker.listener.name=INTERNAL
    listener.name.client.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
---
apiVersion: v1
kind: ConfigMap
metadata: {name: my-kafka-scripts, namespace: default}
data:
  kafka-init.sh: |-
    #!/bin/bash
    set -o errexit
    set -o pipefail
    . /opt/bitnami/scripts/libkafka.sh
    error(){ echo "$1" >&2; exit 1; }
    export KAFKA_CONFIG_FILE=/config/server.properties
    cp /configmaps/server.properties $KAFKA_CONFIG_FILE
    POD_ID=$(echo "$MY_POD_NAME" | rev | cut -d'-' -f 1 | rev)
    sed -i "s|advertised-address-placeholder|${MY_POD_NAME}.my-kafka-controller-headless.default.svc.cluster.local|g" $KAFKA_CONFIG_FILE
    echo "node.id=$POD_ID" >> $KAFKA_CONFIG_FILE
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: my-kafka-controller, namespace: default}
spec:
  podManagementPolicy: Parallel
  replicas: 3
  serviceName: my-kafka-controller-headless
  selector: {matchLabels: {app.kubernetes.io/instance: my-kafka, app.kubernetes.io/component: controller-eligible}}
  template:
    metadata: {labels: {app.kubernetes.io/instance: my-kafka, app.kubernetes.io/component: controller-eligible}}
    spec:
      enableServiceLinks: true
      initContainers:
        - name: kafka-init
          image: docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r10
          command: [/bin/bash]
          args: [-ec, "/scripts/kafka-init.sh"]
          env:
            - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          volumeMounts:
            - {name: kafka-config, mountPath: /config}
            - {name: kafka-configmaps, mountPath: /configmaps}
            - {name: scripts, mountPath: /scripts}
      containers:
        - name: kafka
          image: docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r10
          env:
            - {name: KAFKA_HEAP_OPTS, value: "-Xmx1024m -Xms1024m"}
            - {name: KAFKA_KRAFT_CLUSTER_ID, valueFrom: {secretKeyRef: {name: my-kafka-kraft, key: cluster-id}}}
            - {name: KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS, value: "true"}
            - {name: KAFKA_INTER_BROKER_USER, value: "inter_broker_user"}
          ports: [{name: controller, containerPort: 9093}, {name: client, containerPort: 9092}, {name: interbroker, containerPort: 9094}, {name: external, containerPort: 9095}]
          livenessProbe: {exec: {command: [pgrep, -f, kafka]}}
          readinessProbe: {tcpSocket: {port: "controller"}}
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: kafka-config, mountPath: /opt/bitnami/kafka/config/server.properties, subPath: server.properties}
      volumes:
        - {name: kafka-configmaps, configMap: {name: my-kafka-controller-configuration}}
        - {name: kafka-config, emptyDir: {}}
        - {name: scripts, configMap: {name: my-kafka-scripts, defaultMode: 0755}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
