apiVersion: v1
kind: Namespace
metadata: {name: shop, labels: {team: shop}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka-config, namespace: shop}
data:
  server.properties: |
    process.roles=broker,controller
    log.dirs=/data/kraft
---
apiVersion: v1
kind: Secret
metadata: {name: kafka-passwords, namespace: shop}
type: Opaque
stringData: {admin: vhGt6Xq2mLp9}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kafka, namespace: shop}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: kafka, namespace: shop}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: kafka, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kafka}
subjects:
  - {kind: ServiceAccount, name: kafka, namespace: shop}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: data}
value: 1000
globalDefault: false
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: rancher.io/local-path
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: backup}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: manual
  hostPath: {path: /srv/backup}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backup, namespace: shop}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  volumeName: backup
  resources: {requests: {storage: 10Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: kafka-headless, namespace: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports:
    - {name: client, port: 9092, targetPort: client, protocol: TCP}
    - {name: controller, port: 9093}
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: shop}
spec:
  type: NodePort
  externalTrafficPolicy: Local
  selector: {app: kafka}
  ports:
    - {name: client, port: 9092, targetPort: client, nodePort: 30092}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kafka, namespace: shop}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: kafka}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kafka, namespace: shop}
spec:
  podSelector: {matchLabels: {app: kafka}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: shop}}
        - ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}
      ports:
        - {port: 9092, protocol: TCP}
    - from:
        - podSelector: {matchLabels: {app: kafka}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: shop, labels: {app: kafka}}
spec:
  serviceName: kafka-headless
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10
  revisionHistoryLimit: 5
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
      annotations: {prometheus.io/port: "9404"}
    spec:
      serviceAccountName: kafka
      priorityClassName: data
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: kafka}}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector: {matchLabels: {app: kafka}}
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: disk, operator: In, values: [ssd]}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: kafka}}
      tolerations:
        - {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
      initContainers:
        - name: owner
          image: busybox:1.36
          command: [sh, -c, "ls /data"]
          volumeMounts:
            - {name: data, mountPath: /data}
      containers:
        - name: kafka
          image: apache/kafka:4.1.2
          imagePullPolicy: IfNotPresent
          ports:
            - {name: client, containerPort: 9092, protocol: TCP}
            - {name: controller, containerPort: 9093}
          env:
            - {name: KAFKA_HEAP_OPTS, value: "-Xmx1g"}
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ADMIN_PASSWORD
              valueFrom: {secretKeyRef: {name: kafka-passwords, key: admin}}
            - name: MEMORY
              valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
          envFrom:
            - configMapRef: {name: kafka-config, optional: true}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: false, capabilities: {drop: [ALL]}}
          lifecycle:
            preStop: {exec: {command: [sleep, "5"]}}
          startupProbe:
            tcpSocket: {port: client}
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            exec: {command: [test, -e, /tmp/ready]}
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: 9092}
            initialDelaySeconds: 30
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /mnt/config, readOnly: true}
            - {name: scratch, mountPath: /scratch, subPath: kafka}
      volumes:
        - name: config
          configMap: {name: kafka-config, defaultMode: 0644, items: [{key: server.properties, path: server.properties}]}
        - name: scratch
          emptyDir: {sizeLimit: 1Gi}
        - name: passwords
          secret: {secretName: kafka-passwords}
        - name: both
          projected:
            sources:
              - secret: {name: kafka-passwords}
              - configMap: {name: kafka-config}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: disks
        resources: {requests: {storage: 20Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kafka-ui, namespace: shop}
spec:
  replicas: 1
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}}
  selector: {matchLabels: {app: kafka-ui}}
  template:
    metadata: {labels: {app: kafka-ui}}
    spec:
      containers:
        - name: ui
          image: provectuslabs/kafka-ui:v0.7.2
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /actuator/health, port: http, scheme: HTTP}}
---
apiVersion: v1
kind: Service
metadata: {name: kafka-ui, namespace: shop}
spec:
  selector: {app: kafka-ui}
  ports: [{name: http, port: 80, targetPort: http}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: kafka-ui, namespace: shop}
spec:
  ingressClassName: traefik
  tls: [{hosts: [kafka.example.org], secretName: ui-tls}]
  rules:
    - host: kafka.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: kafka-ui, port: {name: http}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: kafka-ui, namespace: shop}
spec:
  minReplicas: 1
  maxReplicas: 3
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: kafka-ui}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: topics, namespace: shop}
spec:
  schedule: "0 3 * * *"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      ttlSecondsAfterFinished: 600
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: topics
              image: apache/kafka:4.1.2
              command: [/opt/kafka/bin/kafka-topics.sh, --bootstrap-server, "kafka.shop:9092", --list]
---
apiVersion: batch/v1
kind: Job
metadata: {name: topics-once, namespace: shop}
spec:
  completions: 1
  parallelism: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: topics
          image: apache/kafka:4.1.2
          command: [/opt/kafka/bin/kafka-topics.sh, --bootstrap-server, "kafka.shop:9092", --list]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: shop}
spec:
  selector: {matchExpressions: [{key: app, operator: In, values: [agent]}]}
  updateStrategy: {type: RollingUpdate}
  revisionHistoryLimit: 3
  template:
    metadata: {labels: {app: agent}}
    spec:
      hostname: agent
      subdomain: agents
      dnsPolicy: ClusterFirst
      preemptionPolicy: PreemptLowerPriority
      runtimeClassName: runc
      schedulerName: default-scheduler
      terminationGracePeriodSeconds: 30
      hostAliases: [{ip: 10.1.2.3, hostnames: [kafka.example.org]}]
      imagePullSecrets: [{name: registry}]
      nodeSelector: {disk: ssd}
      securityContext: {runAsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, supplementalGroups: [1000], supplementalGroupsPolicy: Merge, appArmorProfile: {type: RuntimeDefault}, sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "0"}]}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 5
              preference: {matchExpressions: [{key: disk, operator: Exists}]}
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kafka}}, namespaces: [shop]}
      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Honor, nodeTaintsPolicy: Ignore, labelSelector: {matchLabels: {app: agent}}}
      containers:
        - name: agent
          image: "busybox:1.36"
          terminationMessagePolicy: File
          terminationMessagePath: /dev/termination-log
          workingDir: /tmp
          ports: [{containerPort: 9000, hostPort: 9000, name: grpc, protocol: TCP, hostIP: 0.0.0.0}]
          env:
            - {name: LEVEL, valueFrom: {configMapKeyRef: {name: levels, key: level, optional: true}}}
            - {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
            - {name: CPU, valueFrom: {resourceFieldRef: {containerName: agent, resource: requests.cpu, divisor: 1m}}}
          envFrom: [{prefix: A_, secretRef: {name: tokens}}]
          securityContext: {privileged: false, runAsUser: 1000, runAsGroup: 1000, procMount: Default, seccompProfile: {type: Localhost, localhostProfile: a.json}}
          lifecycle: {postStart: {httpGet: {path: /, port: 9000, httpHeaders: [{name: A, value: b}]}}, preStop: {sleep: {seconds: 5}}}
          livenessProbe: {grpc: {port: 9000, service: a}, successThreshold: 1, terminationGracePeriodSeconds: 10}
          readinessProbe: {httpGet: {path: /, port: grpc, scheme: HTTPS, host: 127.0.0.1}, successThreshold: 2}
          volumeMounts:
            - {name: host, mountPath: /host, mountPropagation: None, readOnly: true}
            - {name: nfs, mountPath: /nfs, subPath: a}
          resources: {limits: {cpu: 1, memory: 1Gi, ephemeral-storage: 1Gi}}
      volumes:
        - {name: host, hostPath: {path: /var/log, type: Directory}}
        - {name: nfs, nfs: {server: nas, path: /a, readOnly: true}}
        - {name: claim, persistentVolumeClaim: {claimName: backup, readOnly: true}}
        - {name: csi, csi: {driver: secrets-store.csi.k8s.io, readOnly: true, volumeAttributes: {secretProviderClass: a}}}
        - {name: mem, emptyDir: {medium: Memory}}
        - {name: api, downwardAPI: {defaultMode: 256, items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
        - {name: eph, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
        - name: pro
          projected: {defaultMode: 256, sources: [{serviceAccountToken: {path: token, expirationSeconds: 3600, audience: vault}}, {configMap: {name: a, items: [{key: a, path: b, mode: 256}]}}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader}
rules:
  - {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
subjects: [{kind: Group, name: "system:masters", apiGroup: rbac.authorization.k8s.io}]
---
apiVersion: v1
kind: Service
metadata: {name: outside, namespace: shop}
spec:
  type: LoadBalancer
  ipFamilyPolicy: SingleStack
  ipFamilies: [IPv4]
  internalTrafficPolicy: Cluster
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 100}}
  loadBalancerSourceRanges: [10.0.0.0/8]
  externalIPs: [10.1.2.3]
  allocateLoadBalancerNodePorts: false
  selector: {app: kafka}
  ports: [{name: client, port: 9094, targetPort: 9092, appProtocol: kafka}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: agent, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to: [{namespaceSelector: {matchExpressions: [{key: team, operator: NotIn, values: [shop]}]}}]
      ports: [{port: 9000, endPort: 9010}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: all, namespace: shop}
spec:
  defaultBackend: {service: {name: kafka-ui, port: {number: 80}}}
  rules: [{host: "*.example.org"}]
---
apiVersion: v1
kind: LimitRange
metadata: {name: all, namespace: shop}
spec: {limits: [{type: Container, default: {memory: 1Gi}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: all, namespace: shop}
spec: {hard: {pods: 10}, scopes: [NotTerminating]}
---
apiVersion: v1
kind: Pod
metadata: {name: client, namespace: shop}
spec:
  restartPolicy: Never
  containers: [{name: client, image: apache/kafka:4.1.2, command: [sleep, "3"]}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed, namespace: shop}
spec:
  completions: 2
  completionMode: Indexed
  podReplacementPolicy: Failed
  suspend: true
  ttlSecondsAfterFinished: 10
  activeDeadlineSeconds: 100
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.36"}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: agent, namespace: shop}
spec: {minAvailable: 50%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: agent}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: guard}
spec:
  failurePolicy: Fail
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [persistentvolumeclaims]}]}
  matchConditions: [{name: kafka, expression: "true"}]
  validations: [{expression: "true", message: a, reason: Forbidden}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: guard}
spec: {policyName: guard, validationActions: [Deny]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ssd}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  volumeMode: Filesystem
  storageClassName: ""
  claimRef: {name: backup, namespace: shop}
  local: {path: /mnt/ssd}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
