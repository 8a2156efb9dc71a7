---
# Source: kafka-lite/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: test-kafka-lite
  namespace: "default"
  labels:
    app.kubernetes.io/instance: test
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kafka-lite
    helm.sh/chart: kafka-lite-0.9.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: test
      app.kubernetes.io/name: kafka-lite
  policyTypes:
    - Ingress
    - Egress
  egress:
    - {}
  ingress:
    # Allow client connections
    - ports:
        - port: 9092
        - port: 9094
        - port: 9093
---
# Source: kafka-lite/templates/pdb.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: test-kafka-lite
  namespace: "default"
  labels:
    app.kubernetes.io/instance: test
    app.kubernetes.io/name: kafka-lite
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: test
      app.kubernetes.io/name: kafka-lite
---
# Source: kafka-lite/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: test-kafka-lite
  namespace: "default"
automountServiceAccountToken: false
---
# Source: kafka-lite/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: test-kafka-lite-configuration
  namespace: "default"
data:
  server.properties: |
    # Listeners configuration
    listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
    advertised.listeners=CLIENT://advertised-address-placeholder:9092,INTERNAL://advertised-address-placeholder:9094
    listener.security.protocol.map=CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    # KRaft process roles
    process.roles=controller,broker
    #node.id=
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@test-kafka-lite-0.test-kafka-lite-headless.default.svc.cluster.local:9093,1@test-kafka-lite-1.test-kafka-lite-headless.default.svc.cluster.local:9093,2@test-kafka-lite-2.test-kafka-lite-headless.default.svc.cluster.local:9093
    # Kafka data logs directory
    log.dirs=/data/kafka
    inter.broker.listener.name=INTERNAL
    # Common Kafka Configuration
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    # Custom Kafka Configuration
---
# Source: kafka-lite/templates/scripts-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: test-kafka-lite-scripts
  namespace: "default"
data:
  init.sh: |-
    #!/bin/bash

    set -o errexit
    set -o nounset
    set -o pipefail

    replace_in_file() {
      local -r file="${1:?file is missing}"
      local -r match="${2:?match is missing}"
      local -r replacement="${3:?replacement is missing}"
      sed -i "s|${match}|${replacement}|g" "$file"
    }

    export CONFIG=/config/server.properties
    cp /configmaps/server.properties "$CONFIG"

    # Get pod ID and role, last and second last fields in the pod name respectively
    POD_ID="${MY_POD_NAME##*-}"
    ID="$((POD_ID + 0))"
    echo "node.id=$ID" >> "$CONFIG"
    replace_in_file "$CONFIG" "advertised-address-placeholder" "${MY_POD_NAME}.test-kafka-lite-headless.default.svc.cluster.local"
---
# Source: kafka-lite/templates/svc.yaml
apiVersion: v1
kind: Service
metadata:
  name: test-kafka-lite
  namespace: "default"
spec:
  type: ClusterIP
  sessionAffinity: None
  ports:
    - name: tcp-client
      port: 9092
      protocol: TCP
      targetPort: client
      nodePort: null
  selector:
    app.kubernetes.io/instance: test
    app.kubernetes.io/name: kafka-lite
---
# Source: kafka-lite/templates/svc-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: test-kafka-lite-headless
  namespace: "default"
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - {name: tcp-interbroker, port: 9094, protocol: TCP, targetPort: interbroker}
    - {name: tcp-client, port: 9092, protocol: TCP, targetPort: client}
    - {name: tcp-controller, protocol: TCP, port: 9093, targetPort: controller}
  selector:
    app.kubernetes.io/instance: test
    app.kubernetes.io/name: kafka-lite
---
# Source: kafka-lite/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: test-kafka-lite
  namespace: "default"
  labels:
    app.kubernetes.io/instance: test
    app.kubernetes.io/name: kafka-lite
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: test
      app.kubernetes.io/name: kafka-lite
  serviceName: test-kafka-lite-headless
  updateStrategy:
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: test
        app.kubernetes.io/name: kafka-lite
      annotations:
        checksum/configuration: 2f1d1ba8cbf6a1f9a1ab51aa3bd8cd0f1d5c2c6e6e6a8b3a84cb8f4a5c24b4b6
    spec:
      automountServiceAccountToken: false
      hostNetwork: false
      affinity:
        podAffinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: test
                    app.kubernetes.io/name: kafka-lite
                topologyKey: kubernetes.io/hostname
              weight: 1
        nodeAffinity:
      securityContext:
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      serviceAccountName: test-kafka-lite
      enableServiceLinks: true
      initContainers:
        - name: kafka-init
          image: docker.io/apache/kafka:4.1.1
          command: [/bin/bash]
          args:
            - -ec
            - |
              /scripts/init.sh
              /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t "$KAFKA_KRAFT_CLUSTER_ID" -c /config/server.properties
          env:
            - name: MY_POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: KAFKA_KRAFT_CLUSTER_ID
              value: "aGVsbS10ZXN0LWNsdXN0ZQ"
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
            - {name: configmaps, mountPath: /configmaps}
            - {name: scripts, mountPath: /scripts}
      containers:
        - name: kafka
          image: docker.io/apache/kafka:4.1.1
          imagePullPolicy: "IfNotPresent"
          command: [/opt/kafka/bin/kafka-server-start.sh]
          args: [/config/server.properties]
          env:
            - name: KAFKA_HEAP_OPTS
              value: "-Xmx1024m -Xms1024m"
          ports:
            - {name: controller, containerPort: 9093}
            - {name: client, containerPort: 9092}
            - {name: interbroker, containerPort: 9094}
          livenessProbe:
            failureThreshold: 3
            initialDelaySeconds: 10
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 5
            exec:
              command: [pgrep, -f, kafka]
          readinessProbe:
            failureThreshold: 6
            initialDelaySeconds: 5
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 5
            tcpSocket: {port: "controller"}
          resources:
            limits: {cpu: 750m, memory: 2Gi}
            requests: {cpu: 500m, memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
      volumes:
        - name: configmaps
          configMap: {name: test-kafka-lite-configuration}
        - name: scripts
          configMap: {name: test-kafka-lite-scripts, defaultMode: 493}
        - name: config
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - "ReadWriteOnce"
        resources:
          requests:
            storage: "8Gi"
