# Every field that is compiled, each with another value than its default.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: full
  namespace: team-shop
  labels: {team: shop, app.kubernetes.io/part-of: web-shop}
  annotations: {example.org/contact: "shop@example.org", example.org/dollar: "${NOT_FLUX}"}
spec:
  version: 4.3.1
  metadataVersion: 4.2
  clusterId: AAECAwQFBgcICQoLDA0ODw
  bootstrap: False
  reformat: [full-2]
  clusterDomain: cluster.internal
  image:
    repository: apache/kafka
    pullPolicy: Always
    pullSecrets: [registry]
  config:
    num.partitions: 3
    auto.create.topics.enable: true
    message.max.bytes: 2097152
    log.cleanup.policy: [compact, delete]
    min.insync.replicas: 2
  logging: {root: INFO, format: json, loggers: {kafka.request.logger: WARN}}
  restart: "2026-11-22 rotate certificates: \"all\""
  restarter: true
  nodePools:
    full:
      roles: [controller, broker]
      replicas: 3
      firstNodeId: 10
      zone: rack-1
      storage: {size: 100G, class: fast-ssd, logDir: kafka-log<id>}
      runAsUser: 1001
      resources: {requests: {cpu: "0.25"}, limits: {memory: 3072Mi, cpu: 2}}
      heap: 1g
      jvmOptions: [-XX:+ExitOnOutOfMemoryError, "-XX:MaxDirectMemorySize=256m"]
      config: {log.segment.bytes: 134217728}
      spread: preferred
      nodeSelector: {kubernetes.io/arch: arm64, disk: ssd}
      tolerations:
        - {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 600}
      priorityClassName: kafka-high
      hostAliases: [{ip: 192.0.2.7, hostnames: [ldap.example.org]}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: example.org/power-supply
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {kafka-k3s/cluster: full}}
      terminationGracePeriodSeconds: 300
      podLabels: {backup: "false"}
      podAnnotations: {example.org/scrape: "true"}
      restart: "only this pool"
  listeners:
    PEERS: {port: 19091, for: brokers}
    QUORUM: {port: 19093, for: controllers}
    APPS: {port: 19092, for: clients}
    BATCH_JOBS: {port: 19094, for: clients}
    PARTNERS: {port: 19095, for: clients, expose: {type: NodePort, host: kafka.example.org, port: 31090}}
  namespace: {create: false}
  networkPolicy: {clients: [{namespace: shop}, {namespace: billing, podLabels: {app: invoicer}}]}
  metrics:
    exporter: registry.example.org:5000/otel/collector:0.146.0@sha256:0b2b2b3e0c1d4f5a6978877665544332211ffeeddccbbaa99887766554433221
    jmxPort: 8080
    clients: [{namespace: monitoring, podLabels: {app: prometheus}}, {namespace: shop}]
    podMonitor: true
  podDisruptionBudget: 1
  validatingAdmissionPolicy: true
  target:
    kubernetes: "1.35"
    nodes:
      - {name: k1, role: server, arch: arm64, cpu: 4, memory: 8Gi, disk: 64Gi, schedulable: True}
      - {name: k2, role: agent, arch: arm64}
    loadBalancer: none
  guarantees:
    writes: {nodeFailures: 0, zoneFailures: 0}
    reads: {nodeFailures: 0, zoneFailures: 0}
    durability: {nodeFailures: 0, zoneFailures: 0, powerCut: false}
    control: {nodeFailures: 0, zoneFailures: 0}
  lint:
    failOn: warning
    rules:
      mutable-image: {severity: "off", reason: "the registry makes tags immutable"}
      plaintext-everywhere: {severity: info, reason: "a network of its own"}
  patches:
    - target: {kind: StatefulSet, name: full}
      patch:
        - {op: add, path: /spec/template/spec/runtimeClassName, value: kata}
        - {op: replace, path: /spec/minReadySeconds, value: 60}
    - target: {kind: ConfigMap, name: full-config}
      patch: [{op: add, path: /data/README, value: "kept by hand\n"}]
