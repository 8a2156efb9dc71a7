# A chart whose init container fills the passwords of any number of users into the options.
apiVersion: v1
kind: ConfigMap
metadata: {name: bus-options, namespace: bus}
data:
  server.properties: |
    process.roles=controller,broker
    #node.id=
    listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
    advertised.listeners=CLIENT://THIS-POD:9092,INTERNAL://THIS-POD:9094
    listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@bus-controller-0.bus-nodes.bus.svc.cluster.local:9093,1@bus-controller-1.bus-nodes.bus.svc.cluster.local:9093,2@bus-controller-2.bus-nodes.bus.svc.cluster.local:9093
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.mechanism.controller.protocol=PLAIN
    listener.name.client.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_till="USER-0" user_ledger="USER-1";
    listener.name.internal.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="brokers" password="OF-BROKERS" user_brokers="OF-BROKERS";
    listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="quorum" password="OF-BROKERS" user_quorum="OF-BROKERS";
    log.dir=/bitnami/kafka/data
    log.retention.hours=336
  fill.sh: |
    #!/bin/bash
    set -euo pipefail
    options=/config/server.properties
    fill() {
      local -r word="${1:?}" value="${2:?}"
      local -r mark=$'\001'
      sed -i "s${mark}$word${mark}$value${mark}g" "$options"
    }
    cp /template/server.properties "$options"
    number="${MY_POD_NAME##*-}"
    if grep -q "^[#\\s]*node.id\s*=" "$options"; then
      sed -i "s/^[#\\s]*node.id\s*=.*/node.id=$number/" "$options"
    fi
    fill THIS-POD "$MY_POD_NAME.bus-nodes.bus.svc.cluster.local"
    fill OF-BROKERS "$BROKER_PASSWORD"
    read -r -a all <<< "$(tr ',' ' ' <<< "$USER_PASSWORDS")"
    for ((i = 0; i < ${#all[@]}; i++)); do
      fill "USER-${i}\"" "${all[i]}\""
    done
---
apiVersion: v1
kind: Service
metadata: {name: bus-nodes, namespace: bus}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: bus}
  ports: [{name: client, port: 9092}, {name: internal, port: 9094}, {name: controller, port: 9093}]
---
apiVersion: v1
kind: Service
metadata: {name: bus, namespace: bus}
spec:
  selector: {app: bus}
  ports: [{name: client, port: 9092}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus-controller, namespace: bus, labels: {helm.sh/chart: bus-31.5.0}}
spec:
  serviceName: bus-nodes
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      securityContext: {fsGroup: 1001}
      initContainers:
        - name: fill
          image: docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r12
          command: [/bin/bash, /template/fill.sh]
          env:
            - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: BROKER_PASSWORD, valueFrom: {secretKeyRef: {name: bus-passwords, key: brokers}}}
            - {name: USER_PASSWORDS, valueFrom: {secretKeyRef: {name: bus-passwords, key: users}}}
          volumeMounts: [{name: config, mountPath: /config}, {name: template, mountPath: /template}]
      containers:
        - name: kafka
          image: docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r12
          securityContext: {runAsUser: 1001}
          env:
            - {name: KAFKA_KRAFT_CLUSTER_ID, value: Zt3xUq8mTPe0Yw2Vd7hJbA}
            - {name: KAFKA_CLIENT_USERS, value: "till,ledger"}
            - {name: KAFKA_INTER_BROKER_USER, value: brokers}
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: config, mountPath: /opt/bitnami/kafka/config/server.properties, subPath: server.properties}
      volumes: [{name: config, emptyDir: {}}, {name: template, configMap: {name: bus-options}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
