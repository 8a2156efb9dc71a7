# Each document changes a healthy cluster as SimulatedKubernetes describes; messages.txt has the output of status.
state: healthy after a slow start
events:
  - {reason: Unhealthy, message: "Startup probe failed: dial tcp 10.42.3.15:9091: connect: connection refused"}
---
state: healthy with topics
bundle: topics
---
state: unreachable registry
format: {state: {waiting: {reason: ErrImagePull, message: 'failed to pull and unpack image "docker.io/apache/kafka:4.3.1": failed to resolve reference "docker.io/apache/kafka:4.3.1": failed to do request: Head "https://registry-1.docker.io/v2/apache/kafka/manifests/4.3.1": dial tcp: lookup registry-1.docker.io: no such host'}}}
---
state: ImagePullBackOff with the cause in an event
format: {state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "docker.io/apache/kafka:4.3.1"'}}}
events:
  - {reason: Failed, message: 'Error: ImagePullBackOff'}
  - {reason: Failed, message: 'Failed to pull image "docker.io/apache/kafka:4.3.1": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/apache/kafka:4.3.1": failed to copy: httpReadSeeker: failed open: unexpected status code https://registry-1.docker.io/v2/apache/kafka/manifests/sha256:9acb: 429 Too Many Requests - Server message: toomanyrequests: You have reached your unauthenticated pull rate limit.'}
---
state: private image without credentials
format: {image: "ghcr.io/shop/kafka:1", state: {waiting: {reason: ErrImagePull, message: 'rpc error: code = Unknown desc = failed to pull and unpack image "ghcr.io/shop/kafka:1": failed to resolve reference "ghcr.io/shop/kafka:1": failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token?scope=repository%3Ashop%2Fkafka%3Apull: 401 Unauthorized'}}}
---
state: image for another CPU architecture
format: {state: {waiting: {reason: ErrImagePull, message: 'rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/apache/kafka:4.3.1": no match for platform in manifest: not found'}}}
---
state: Insufficient memory
unscheduled: '0/3 nodes are available: 3 Insufficient memory. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
changes:
  PersistentVolumeClaim/*: {status: {phase: Pending}}
  Pod/*: {spec: {containers: [{name: kafka, resources: {requests: {memory: 16Gi}}}]}}
---
state: two nodes for three pods
changes: {PersistentVolumeClaim/*: {status: {phase: Pending}}}
at: [kafka-2]
unscheduled: "0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules. preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod."
---
state: cordoned node with the volume of the pod
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
changes:
  Node/node-3: {spec: {unschedulable: true}}
---
state: taint of the control plane
changes: {PersistentVolumeClaim/*: {status: {phase: Pending}}}
unscheduled: "0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: true}. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
---
state: DiskPressure
at: [kafka-1]
unscheduled: "0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }, 2 node(s) had volume node affinity conflict. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
changes:
  Node/node-2: {status: {conditions: [{type: Ready, status: "True"}, {type: DiskPressure, status: "True"}]}}
---
state: removed node with the volume of the pod
at: [kafka-1]
unscheduled: "0/2 nodes are available: 2 node(s) had volume node affinity conflict."
changes: {Node/node-2: null}
---
state: provisioner of local-path not running
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolumeClaim/*: {status: {phase: Pending}}
events:
  - {of: PersistentVolumeClaim/data-kafka-0, reason: ExternalProvisioning, message: "Waiting for a volume to be created either by the external provisioner 'rancher.io/local-path' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."}
---
state: exceeded quota
changes: {Pod/*: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: pods "kafka-0" is forbidden: exceeded quota: team, requested: requests.memory=2Gi, used: requests.memory=7Gi, limited: requests.memory=8Gi'}
---
state: missing ServiceAccount
changes: {Pod/*: null, ServiceAccount/kafka: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: pods "kafka-0" is forbidden: error looking up service account kafka/kafka: serviceaccount "kafka" not found'}
---
state: admission webhook without endpoints
changes: {Pod/*: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: Internal error occurred: failed calling webhook "validate.kyverno.svc": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate?timeout=10s": no endpoints available for service "kyverno-svc"'}
---
state: rejected by an admission webhook
changes: {Pod/*: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: admission webhook "validation.gatekeeper.sh" denied the request: [allowed-repos] container <kafka> has an invalid image repo <docker.io/apache/kafka:4.3.1>, allowed repos are ["harbor.lan/"]'}
---
state: LimitRange
changes: {Pod/*: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: pods "kafka-0" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi'}
---
state: missing ConfigMap without events
changes: {ConfigMap/kafka-config: null}
format: {state: {waiting: {reason: PodInitializing}}}
---
state: missing key of a Secret
kafka: {state: {waiting: {reason: CreateContainerConfigError, message: "couldn't find key password in Secret kafka/kafka-users"}}}
---
state: image with user root
kafka: {state: {waiting: {reason: CreateContainerConfigError, message: 'container has runAsNonRoot and image will run as root (pod: "kafka-0_kafka(5aed58ae)", container: kafka)'}}}
---
state: missing command in the image
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 128, reason: StartError, message: 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/opt/kafka/bin/kafka-start.sh": stat /opt/kafka/bin/kafka-start.sh: no such file or directory: unknown'}}}
---
state: OOMKilled
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}
---
state: ready again after OOMKilled
at: [kafka-1]
kafka: {ready: true, restartCount: 2, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: "2026-12-20T18:29:00Z"}}}
---
state: failing liveness probe
kafka: {restartCount: 4, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 143, reason: Error}}}
events:
  - {reason: Unhealthy, message: "Liveness probe failed: dial tcp 10.42.3.15:9091: i/o timeout"}
  - {reason: Killing, message: "Container kafka failed liveness probe, will be restarted"}
---
state: evicted for its emptyDir
at: [kafka-0]
changes:
  Pod/kafka-0: {status: {phase: Failed, reason: Evicted, message: 'Usage of EmptyDir volume "logs" exceeds the limit "128Mi". ', conditions: []}}
---
state: evicted by a node that is low on disk space
at: [kafka-0]
changes:
  Pod/kafka-0: {status: {phase: Failed, reason: Evicted, message: "The node was low on resource: ephemeral-storage. Threshold quantity: 1073741824, available: 834Mi. Container kafka was using 12Ki, request is 0, has larger consumption of ephemeral-storage. ", conditions: []}}
---
state: FailedCreatePodSandBox
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedCreatePodSandBox, message: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "d1": plugin type="flannel" failed (add): failed to load flannel ''subnet.env'' file: open /run/flannel/subnet.env: no such file or directory.'}
---
state: missing directory of a local volume
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.NewMounter initialization failed for volume "pvc-7911" : path "/var/lib/rancher/k3s/storage/pvc-7911_kafka_data-kafka-1" does not exist'}
---
state: full disk
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:41:04,444] INFO Loading logs from log dirs ArrayBuffer(/var/lib/kafka/data/kraft) (kafka.log.LogManager)
  [2026-12-20 18:41:05,444] ERROR Error while writing to checkpoint file /var/lib/kafka/data/kraft/recovery-point-offset-checkpoint (org.apache.kafka.storage.internals.log.LogDirFailureChannel)
  java.io.IOException: No space left on device
  	at java.base/java.io.FileOutputStream.writeBytes(Native Method)
  [2026-12-20 18:41:05,449] ERROR Shutdown broker because all log dirs in /var/lib/kafka/data/kraft have failed (kafka.log.LogManager)
---
state: no connection to the other Kafka nodes
kafka: {state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
log: |
  [2026-12-20 18:44:04,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:05,444] WARN [RaftManager id=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:06,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
---
state: Kafka node that waits for others whose image is pulled
at: [kafka-0]
kafka: {state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
changes:
  Pod/kafka-1: &pulling
    status:
      conditions: [{type: PodScheduled, status: "True", lastTransitionTime: "2026-12-20T18:34:11Z"}, {type: Ready, status: "False"}]
      initContainerStatuses: [{name: format, state: {waiting: {reason: PodInitializing}}}]
      containerStatuses: [{name: kafka, state: {waiting: {reason: PodInitializing}}}]
  Pod/kafka-2: *pulling
log: |
  [2026-12-20 18:44:04,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:05,444] WARN [RaftManager id=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:06,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
---
state: Kafka nodes of which the last has just started
kafka: {state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
changes:
  Pod/kafka-2 status/containerStatuses/0/state: {running: {startedAt: "2026-12-20T18:43:00Z"}}
log: |
  [2026-12-20 18:44:04,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:05,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:06,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
---
state: UnknownHostException without the headless Service
kafka: {state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
changes: {Service/kafka: null}
log: |
  [2026-12-20 18:44:04,444] WARN [RaftManager id=0] Error connecting to node kafka-1.kafka.kafka.svc.cluster.local:9093 (id: 1 rack: null isFenced: false) (org.apache.kafka.clients.NetworkClient)
  java.net.UnknownHostException: kafka-1.kafka.kafka.svc.cluster.local
  	at java.base/java.net.InetAddress$CachedLookup.get(InetAddress.java:988)
  [2026-12-20 18:44:05,444] WARN [RaftManager id=0] Error connecting to node kafka-2.kafka.kafka.svc.cluster.local:9093 (id: 2 rack: null isFenced: false) (org.apache.kafka.clients.NetworkClient)
  java.net.UnknownHostException: kafka-2.kafka.kafka.svc.cluster.local
  [2026-12-20 18:44:06,444] WARN [RaftManager id=0] Error connecting to node kafka-1.kafka.kafka.svc.cluster.local:9093 (id: 1 rack: null isFenced: false) (org.apache.kafka.clients.NetworkClient)
  java.net.UnknownHostException: kafka-1.kafka.kafka.svc.cluster.local
---
state: starting for a minute
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
---
state: nothing deployed
changes: {Pod/*: null, StatefulSet/kafka: null, ConfigMap/*: null, Service/*: null, PodDisruptionBudget/*: null}
---
state: missing image that was set by hand
at: [kafka-2]
format: {image: "apache/kafka:9", state: {waiting: {reason: ErrImagePull, message: 'failed to resolve reference "docker.io/apache/kafka:9": docker.io/apache/kafka:9: not found'}}}
changes:
  StatefulSet/kafka spec/template/spec/initContainers/0/image: apache/kafka:9
  StatefulSet/kafka spec/template/spec/containers/0/image: apache/kafka:9
---
state: ready broker with replicas out of sync
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: offline and read-only partitions
partitions: "Topic: t\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: 2\n\tTopic: t\tPartition: 1\tLeader: 0\tReplicas: 0,1,2\tIsr: 0\n"
---
state: empty disk of a controller
at: [kafka-2]
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "kafka-2 has an empty metadata disk, and the cluster has already formed.\n"}}}
---
state: controller with an empty disk that waits for the others
at: [kafka-2]
format: {state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: |
  kafka-2 has an empty disk, and waits until all controllers answer.
  kafka-2 has an empty disk, and waits until the others have a leader. Controller 0 runs.
---
state: init container that waits for something else
at: [kafka-2]
format: {state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "nc: bad address 'vault'"
---
state: disk with records of another installation
at: [kafka-2]
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "kafka-2 has a disk with records of another installation: /var/lib/kafka/data/data/meta.properties. To take them over, follow docs/taking-over-disks.md; otherwise give the pod an empty disk.\n"}}}
---
state: broken pod with an old revision
at: [kafka-0]
format: {state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "apache/kafka:9": ErrImagePull: apache/kafka:9: not found'}}}
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
---
state: rolling update in progress
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
---
state: changed volumeClaimTemplates
changes:
  StatefulSet/kafka spec/volumeClaimTemplates/0/spec/resources/requests/storage: 5Gi
---
state: failed provisioning Job
bundle: provisioning-job
changes:
  Job/*: {status: {conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit}]}}
---
state: ready pods without a quorum
quorum: |
  org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum, deadlineMs=1797793850484, tries=1) timed out at 1797793850549 after 1 attempt(s)
log: |
  [2026-12-20 18:44:03,000] INFO [RaftManager id=0] Completed transition to ProspectiveState(epoch=4)
  [2026-12-20 18:44:04,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:05,444] WARN [RaftManager id=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:06,444] WARN [RaftManager id=0] Connection to node 2 (kafka-2.kafka.kafka.svc.cluster.local/10.42.1.23:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
---
state: broker that is removed
at: [kafka-2]
changes:
  StatefulSet/kafka spec/replicas: 2
  Pod/kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:46:00Z"}}
---
state: broker that restarts
at: [kafka-2]
changes:
  Pod/kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:46:00Z"}}
---
state: stuck in Terminating
at: [kafka-1]
changes:
  Pod/kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:20:00Z"}}
---
state: stopped K3s agent with running containers
changes:
  Node/node-3: {status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:41:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]}}
---
state: missing Secret of the certificate
bundle: secured
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "orders-tls" not found'}
---
state: Secret that was created since
bundle: secured
secrets: "orders-tls             Opaque   3      20s\n"
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "orders-tls" not found'}
---
state: ConfigMap that was created since
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "config" : configmap "kafka-config" not found'}
---
state: missing Secret of a listener
bundle: own-certificate
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls-home" : secret "wildcard" not found'}
---
state: missing Secret of a Certificate
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
---
state: cert-manager is not installed
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
issuance: 'error: the server doesn''t have a resource type "certificaterequests"'
---
state: Certificate is not applied
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
issuance: []
---
state: cert-manager is down
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {}
issuance: []
---
state: missing issuer
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {conditions: [{type: Issuing, status: "True", message: Issuing certificate as Secret does not exist}]}
issuance: []
---
state: issuer is not ready
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {conditions: [{type: Issuing, status: "True", message: Issuing certificate as Secret does not exist}]}
issuance:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: internal-ca}, status: {conditions: [{type: Ready, status: "False", message: 'Error getting keypair for CA issuer: secrets "internal-ca" not found'}]}}
---
state: denied CertificateRequest
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {conditions: [{type: Issuing, status: "True", message: Issuing certificate as Secret does not exist}]}
issuance:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: internal-ca}, status: {conditions: [{type: Ready, status: "True", message: 'Signing CA verified'}]}}
  - {apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: {name: events-tls-1, annotations: {cert-manager.io/certificate-name: events-tls}}, status: {conditions: [{type: Denied, status: "True", message: No policy approved this request}]}}
---
state: failed CertificateRequest
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {conditions: [{type: Issuing, status: "True", message: Issuing certificate as Secret does not exist}]}
issuance:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: internal-ca}, status: {conditions: [{type: Ready, status: "True", message: 'Signing CA verified'}]}}
  - {apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: {name: events-tls-1, annotations: {cert-manager.io/certificate-name: events-tls}}, status: {conditions: [{type: Approved, status: "True"}, {type: Ready, status: "False", reason: Failed, message: "Vault failed to sign certificate: role requires keys of type rsa"}]}}
---
state: pending CertificateRequest
bundle: cert-manager
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "tls" : secret "events-tls" not found'}
certificate: {conditions: [{type: Issuing, status: "True", message: Issuing certificate as Secret does not exist}]}
issuance:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: internal-ca}, status: {conditions: [{type: Ready, status: "True", message: 'Signing CA verified'}]}}
  - {apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: {name: events-tls-1, annotations: {cert-manager.io/certificate-name: events-tls}}, status: {conditions: [{type: Approved, status: "True"}, {type: Ready, status: "False", reason: Pending, message: Waiting for the certificate to be signed}]}}
---
state: certificate expired while cert-manager is down
bundle: cert-manager
certificate: {notBefore: "2026-12-20T17:30:00Z", renewalTime: "2026-12-20T18:10:00Z", notAfter: "2026-12-20T18:30:00Z", conditions: [{type: Ready, status: "True", message: Certificate is up to date and has not expired}]}
issuance: []
quorum: "javax.net.ssl.SSLHandshakeException: validity check failed\nCaused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Dec 20 18:30:00 UTC 2026\n"
---
state: changed CA
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:30:00Z", renewalTime: "2027-02-18T18:30:00Z", notAfter: "2027-03-20T18:30:00Z"}
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=kafka-ca, authorities in ca.crt: 1, valid from 2026-12-20T18:30:00Z until 2027-03-20T18:30:00Z
  2026-12-20T18:40:00.123456Z The CA in /etc/kafka-k3s-tls changed: clients that trust only the previous ca.crt cannot open connections
---
state: CA that changed more than a week ago
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:30:00Z", renewalTime: "2027-02-18T18:30:00Z", notAfter: "2027-03-20T18:30:00Z"}
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=kafka-ca, authorities in ca.crt: 1, valid from 2026-12-20T18:30:00Z until 2027-03-20T18:30:00Z
  2026-12-12T18:40:00.123456Z The CA in /etc/kafka-k3s-tls changed: clients that trust only the previous ca.crt cannot open connections
---
state: CA with the default lifetime of cert-manager
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:30:00Z", renewalTime: "2027-02-18T18:30:00Z", notAfter: "2027-03-20T18:30:00Z"}
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=kafka-ca, authorities in ca.crt: 1, valid from 2026-12-20T18:30:00Z until 2027-03-20T18:30:00Z
  -----BEGIN CERTIFICATE-----
  MIIBezCCASGgAwIBAgIURX721Oea0O/LGeN9Ll7C0UJFRGswCgYIKoZIzj0EAwIw
  EzERMA8GA1UEAwwIa2Fma2EtY2EwHhcNMjYxMjI2MDQ0MzM4WhcNMjcwMzI2MDQ0
  MzM4WjATMREwDwYDVQQDDAhrYWZrYS1jYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
  A0IABILjbOBMZIJVpYBRzakgFKKR0fQydpdnJRMHM9w2tnpldbi3vjPXDwaEGPfQ
  l/8sYVOW3dlcvI9nfWtgFDupHfSjUzBRMB0GA1UdDgQWBBQuLNUQHRa5/e9OJuUv
  BSml/mpN5jAfBgNVHSMEGDAWgBQuLNUQHRa5/e9OJuUvBSml/mpN5jAPBgNVHRMB
  Af8EBTADAQH/MAoGCCqGSM49BAMCA0gAMEUCIEmzLODO9BOREqzur1Tu8leFrGNZ
  ilSDyWWB4QLQYIoCAiEAtguJujDsV1GQ5xtiltbO1o80rSSdxE+3ZElwsrQEclw=
  -----END CERTIFICATE-----
---
state: short-lived intermediate CA below a long-lived root
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:30:00Z", renewalTime: "2027-02-18T18:30:00Z", notAfter: "2027-03-20T18:30:00Z"}
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=kafka-ca, authorities in ca.crt: 1, valid from 2026-12-20T18:30:00Z until 2027-03-20T18:30:00Z
  -----BEGIN CERTIFICATE-----
  MIIBfDCCASGgAwIBAgIUHDSqwcPTX1Mraw4wehXRUb+JJJgwCgYIKoZIzj0EAwIw
  EzERMA8GA1UEAwwIa2Fma2EtY2EwHhcNMjYxMjI2MDQ0MzM4WhcNMjcwMzI2MDQ0
  MzM4WjATMREwDwYDVQQDDAhrYWZrYS1jYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
  A0IABPaZ/FcI+BA3j2RV78Cp+dxGgNr6bat9t2+DUAvh9l8rVj73jd+6pfXpJj0F
  R/EBDBm/KPUU6PbFqyR7OJElhyCjUzBRMB0GA1UdDgQWBBRZH/zoW+7FcpH4qN3s
  NUav08xbdTAfBgNVHSMEGDAWgBRZH/zoW+7FcpH4qN3sNUav08xbdTAPBgNVHRMB
  Af8EBTADAQH/MAoGCCqGSM49BAMCA0kAMEYCIQCyJSYGpgvey/V1thrOZyUdXNUb
  tI8J0OVwKyRebQhZbwIhAMJw8qXBsjyEOkCTCWuLiYndy8ZyHmdt+3bjswt5Sggd
  -----END CERTIFICATE-----
  -----BEGIN CERTIFICATE-----
  MIIBezCCASGgAwIBAgIUXUgTv58RNbS3NAw8znGYpMLjdcowCgYIKoZIzj0EAwIw
  EzERMA8GA1UEAwwIa2Fma2EtY2EwHhcNMjYxMjI2MDQ0MzM4WhcNMzYxMjIzMDQ0
  MzM4WjATMREwDwYDVQQDDAhrYWZrYS1jYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
  A0IABAG+vk/YeOMSmTH5WuFSeNSF7JysBF/6yox1VpT61cRntUHIUNYwCQ9iZp7F
  mch8PuE7GBymH5ERTiKa2dwDgS6jUzBRMB0GA1UdDgQWBBRHKABioKBX1b7rVysl
  xjhd8gUoKDAfBgNVHSMEGDAWgBRHKABioKBX1b7rVyslxjhd8gUoKDAPBgNVHRMB
  Af8EBTADAQH/MAoGCCqGSM49BAMCA0gAMEUCIQDFHy9c8a18l2yFJLbTcz7EvBoS
  DH5SZoL+OCw7Grk+kAIgApDFWkEVcQbG7Iap/5Ds/EYiLCIhSCZY3/yq+qZYzc4=
  -----END CERTIFICATE-----
---
state: namespace in Terminating
changes: {Pod/*: null}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: 'create Pod kafka-0 in StatefulSet kafka failed error: pods "kafka-0" is forbidden: unable to create new content in namespace kafka because it is being terminated'}
---
state: preempted pod
at: [kafka-1]
changes:
  Pod/kafka-1: {status: {phase: Failed, reason: Preempting, message: "Preempted in order to admit critical pod", conditions: []}}
---
state: exec format error
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 255, reason: Error}}}
log: "exec /usr/bin/env: exec format error"
---
state: startup probe fails during log recovery
at: [kafka-1]
kafka: {restartCount: 2, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 143, reason: Error}}}
events:
  - {reason: Killing, message: "Container kafka failed startup probe, will be restarted"}
  - {reason: Unhealthy, message: "Startup probe failed: dial tcp 10.42.3.15:9091: connect: connection refused"}
---
state: three Kafka nodes with the same id
kafka: {restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-21 03:56:30,156] INFO [RaftManager id=1] A replica 1 sent a voter key (Optional[ReplicaKey(id=2, directoryId=<undefined>)]) in the VOTE request that doesn't match the local key (OptionalInt[1], _0G-4UybsZ-JS55I3EC_HA); rejecting the vote (org.apache.kafka.raft.KafkaRaftClient)
  [2026-12-21 03:56:30,157] INFO [RaftManager id=1] A replica 1 sent a voter key (Optional[ReplicaKey(id=2, directoryId=<undefined>)]) in the VOTE request that doesn't match the local key (OptionalInt[1], _0G-4UybsZ-JS55I3EC_HA); rejecting the vote (org.apache.kafka.raft.KafkaRaftClient)
  [2026-12-21 03:56:30,158] INFO [RaftManager id=1] A replica 1 sent a voter key (Optional[ReplicaKey(id=2, directoryId=<undefined>)]) in the VOTE request that doesn't match the local key (OptionalInt[1], _0G-4UybsZ-JS55I3EC_HA); rejecting the vote (org.apache.kafka.raft.KafkaRaftClient)
  [2026-12-21 03:56:31,158] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up
  Caused by: java.util.concurrent.CancellationException
---
state: older Kafka with newer metadata
at: [kafka-2]
kafka: {restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-21 04:00:39,918] ERROR [SharedServer id=0] Got exception while starting SharedServer (kafka.server.SharedServer)
  org.apache.kafka.server.common.serialization.MetadataParseException: Failed to deserialize record with type 0
  Caused by: org.apache.kafka.common.errors.UnsupportedVersionException: Can't read version 4 of BrokerEndpoint
---
state: missing imagePullSecret
format: {state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "docker.io/apache/kafka:4.3.1": ErrImagePull: 401 Unauthorized'}}}
events:
  - {reason: FailedToRetrieveImagePullSecret, message: "Unable to retrieve some image pull secrets (harbor); attempting to pull the image may not succeed."}
---
state: readiness probe on a wrong port
kafka: {state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
events:
  - {reason: Unhealthy, message: "Readiness probe failed: dial tcp 10.42.3.15:9999: connect: connection refused"}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)"
---
state: LoadBalancer without an external IP
changes:
  Service/kafka-bootstrap: {spec: {type: LoadBalancer}}
---
state: scaled to 0
changes:
  Pod/*: null
  StatefulSet/kafka spec/replicas: 0
---
state: missing Secret of the exporter
bundle: secured
changes:
  Pod/orders-exporter-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: orders-exporter-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: orders-exporter-7d4f9c}]}
    spec: {nodeName: node-1}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "True"}, {type: Ready, status: "False"}]
      containerStatuses:
        - {name: exporter, ready: false, restartCount: 0, state: {waiting: {reason: CreateContainerConfigError, message: 'secret "orders-user-exporter" not found'}}}
---
state: lost directory of a local-path volume
at: [kafka-1]
kafka: {restartCount: 1, state: {waiting: {reason: CreateContainerError, message: 'failed to generate container "7f" spec: failed to generate spec: failed to stat "/var/lib/rancher/k3s/storage/pvc-2_kafka_data-kafka-1": stat /var/lib/rancher/k3s/storage/pvc-2_kafka_data-kafka-1: no such file or directory'}}}
---
state: pulling the image after a slow start of the network
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedCreatePodSandBox, time: "2026-12-20T18:41:00Z", message: 'Failed to create pod sandbox: plugin type="flannel" failed (add): no such file or directory'}
  - {reason: Pulling, time: "2026-12-20T18:42:00Z", message: 'Pulling image "docker.io/apache/kafka:4.3.1"'}
---
state: misspelled JVM option
at: [kafka-2]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  Unrecognized VM option 'MaxDirectMemory=128m'
  Did you mean 'MaxDirectMemorySize=<value>'? Error: Could not create the Java Virtual Machine.
  Error: A fatal exception has occurred. Program will exit.
---
state: refused JVM option
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  Unrecognized VM option 'UseConcMarkSweepGC'
  Error: Could not create the Java Virtual Machine.
---
state: another cluster id after a minute
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:44:30,156] ERROR [RaftManager id=1] Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response: InboundResponse(correlationId=4, data=FetchResponseData(errorCode=104)) (org.apache.kafka.raft.KafkaRaftClient)
---
state: duplicate node id after a minute
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:44:30,156] INFO [RaftManager id=1] A replica 1 sent a voter key (Optional[ReplicaKey(id=2, directoryId=<undefined>)]) in the VOTE request that doesn't match the local key (OptionalInt[1], _0G-4UybsZ-JS55I3EC_HA); rejecting the vote (org.apache.kafka.raft.KafkaRaftClient)
---
state: failed node during a rolling update
changes:
  Node/node-1: {status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:41:00Z", message: Kubelet stopped posting node status.}]}}
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}, status: {conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]}}
partitions: "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 1,2\n"
---
state: failed node with the only CoreDNS pod
changes:
  Node/node-3: {status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:41:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]}}
partitions: "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 0,1\n"
dns: [node-3]
---
state: min.insync.replicas of the metadata of reused disks
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n"
options: |
  Dynamic configs for broker 0 are:
  Default configs for brokers in the cluster are:
    min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1}
---
state: min.insync.replicas that is committed and not applied
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n"
options: |
  Default configs for brokers in the cluster are:
    min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1}
changes:
  ConfigMap/kafka-config data/kafka-0.properties: |
    process.roles=broker,controller
    node.id=0
    controller.quorum.voters=0@kafka-0.kafka.kafka.svc.cluster.local:9093,1@kafka-1.kafka.kafka.svc.cluster.local:9093,2@kafka-2.kafka.kafka.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=REPLICATION://:9091,CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=REPLICATION://kafka-0.kafka.kafka.svc.cluster.local:9091,CLIENT://kafka-0.kafka.kafka.svc.cluster.local:9092
    listener.security.protocol.map=REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=REPLICATION
    log.dirs=/var/lib/kafka/data/kraft
    initial.broker.registration.timeout.ms=600000
    auto.create.topics.enable=false
    default.replication.factor=3
    min.insync.replicas=1
    num.partitions=1
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    max.connections.per.ip=900
    listener.name.client.max.connections=3000
    log.cleaner.dedupe.buffer.size=33554432
    log.flush.interval.messages=1
    log.retention.bytes=1610612736
    log.segment.bytes=536870912
---
state: reverted topics
bundle: provisioning-job
changes:
  Job/*: {status: {completionTime: "2026-12-20T18:36:00Z", startTime: "2026-12-20T18:35:00Z"}}
  Job/kafka-provision-1:
    kind: Job
    metadata: {name: kafka-provision-1}
    status: {completionTime: "2026-12-20T18:41:00Z", startTime: "2026-12-20T18:40:00Z", conditions: [{type: Complete, status: "True"}]}
---
state: provisioning Job of another image with the same topics
bundle: provisioning-job
changes:
  Job/*:
    status: {completionTime: "2026-12-20T18:36:00Z", startTime: "2026-12-20T18:35:00Z"}
    spec: {template: {spec: {volumes: [{name: config, configMap: {name: kafka-provision-a}}]}}}
  Job/kafka-provision-1:
    kind: Job
    metadata: {name: kafka-provision-1}
    spec: {template: {spec: {volumes: [{name: config, configMap: {name: kafka-provision-a}}]}}}
    status: {startTime: "2026-12-20T18:40:00Z"}
---
state: pods older than the renewal of the certificate
older: true
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:40:00Z", renewalTime: "2027-01-10T18:40:00Z", notAfter: "2027-01-20T18:40:00Z"}
---
state: pods with an expired certificate
older: true
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:40:00Z", renewalTime: "2026-12-20T18:42:00Z", notAfter: "2026-12-20T18:43:00Z", conditions: [{type: Issuing, status: "False", message: "The certificate request has failed to complete and will be retried: vault is sealed"}]}
---
state: current certificate
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:30:00Z", renewalTime: "2031-12-20T18:30:00Z", notAfter: "2036-12-17T18:30:00Z"}
---
state: certificate of a month that was renewed after the pods started
bundle: cert-manager
certificate: {notBefore: "2026-12-20T18:40:00Z", renewalTime: "2027-01-10T18:30:00Z", notAfter: "2027-01-20T18:30:00Z"}
---
state: topic with fewer replicas than min.insync.replicas
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
---
state: failed provisioning Job whose log ends with what it did
bundle: provisioning-job
at: [kafka-provision-0-x2x4k]
log: |
  Topic orders has 6 partitions, but 3 are declared. Kafka cannot remove partitions. Set partitions: 6, or create a topic with another name and copy the records.
  Nothing was changed.
changes:
  Job/*: {status: {conditions: [{type: Failed, status: "True", reason: PodFailurePolicy, message: Container provision failed with exit code 2}]}}
  Pod/kafka-provision-0-x2x4k:
    kind: Pod
    metadata: {name: kafka-provision-0-x2x4k, ownerReferences: [{kind: Job, name: kafka-provision-0}]}
    status:
      phase: Failed
      containerStatuses: [{name: provision, state: {terminated: {exitCode: 2, reason: Error}}}]
---
state: failed provisioning Deployment
bundle: provisioning-deployment
changes:
  Pod/kafka-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: kafka-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-7d4f9c}]}
    spec: {nodeName: node-1}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "True"}, {type: Ready, status: "False"}]
      initContainerStatuses:
        - {name: provision, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2, reason: Error, message: "Nothing was changed:\ntopic orders has 6 partitions, 3 are declared: Kafka cannot remove partitions\n"}}}
      containerStatuses: [{name: idle, ready: false, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
---
state: cluster that has grown
bundle: grown
---
state: cluster whose new controllers do not vote yet
bundle: grown
quorum: "LeaderId: 0\nCurrentVoters: [{\"id\": 0, \"directoryId\": \"x\"}]\n"
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
---
state: cluster whose partitions are being copied to new brokers
bundle: grown
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n\tTopic: t\tPartition: 1\tLeader: 0\tReplicas: 0\tIsr: 0\n"
options: |
  Default configs for brokers in the cluster are:
    min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1}
---
state: failed node that Kubernetes has not noticed yet
unreachable: [kafka-0]
---
state: DiskPressure of a node whose pods still run
changes:
  Node/node-2: {spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}, status: {conditions: [{type: DiskPressure, status: "True", reason: KubeletHasDiskPressure, message: kubelet has disk pressure, lastTransitionTime: "2026-12-20T18:40:00Z"}, {type: Ready, status: "True"}]}}
---
state: evicted for inodes
at: [kafka-1]
changes:
  Pod/kafka-1: {status: {phase: Failed, reason: Evicted, message: "The node was low on resource: inodes. Threshold quantity: 819200, available: 12304. ", conditions: []}}
  Node/node-2: {status: {conditions: [{type: DiskPressure, status: "True"}, {type: Ready, status: "True"}]}}
---
state: wrong password in the imagePullSecret
at: [kafka-2]
format: {image: "harbor.lan/apache/kafka:4.3.1", state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "harbor.lan/apache/kafka:4.3.1": ErrImagePull: failed to pull and unpack image "harbor.lan/apache/kafka:4.3.1": failed to resolve reference "harbor.lan/apache/kafka:4.3.1": failed to authorize: failed to fetch oauth token: unexpected status from GET request to https://harbor.lan/service/token?scope=repository%3Aapache%2Fkafka%3Apull&service=harbor-registry: 401 Unauthorized'}}}
changes:
  Pod/kafka-2: {spec: {imagePullSecrets: [{name: harbor}]}}
---
state: error of a storage driver
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.MountDevice failed for volume "pvc-7911" : rpc error: code = Internal desc = format of disk "/dev/longhorn/pvc-7911" failed: type:("ext4") target:("/var/lib/kubelet/plugins/kubernetes.io/csi/driver.longhorn.io/1/globalmount") options:("defaults") errcode:(exit status 1) output:(mke2fs 1.46.4 (18-Aug-2021) /dev/longhorn/pvc-7911 is apparently in use by the system; will not make a filesystem here! )'}
---
state: kubelet that has just started
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "config" : failed to sync configmap cache: timed out waiting for the condition'}
---
state: Kafka failed in a pod that has not got its certificate yet
older: true
bundle: secured
at: [orders-0]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:44:04,444] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
  org.apache.kafka.common.config.ConfigException: Path /etc/kafka-k3s-tls does not exist
---
state: expired certificate
bundle: secured
at: [orders-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-11-20 18:44:04,444] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  org.apache.kafka.common.config.ConfigException: Invalid value javax.net.ssl.SSLHandshakeException: PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed for configuration A client SSLEngine created with the provided settings can't connect to a server SSLEngine created with those settings.
  	at org.apache.kafka.common.security.ssl.SslFactory.configure(SslFactory.java:102)
---
state: damaged file after a power failure
at: [kafka-1]
kafka: {restartCount: 14, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-22 00:34:44,909] ERROR Encountered fatal fault: caught exception (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.io.UncheckedIOException: Error while reading the Quorum status from the file /var/lib/kafka/data/kraft/__cluster_metadata-0/quorum-state
  Caused by: java.io.EOFException: File ended prematurely.
---
state: new node restarted before the quorum became dynamic
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-28 23:50:01,052] ERROR Encountered fatal fault: Unexpected error in raft IO thread (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.IllegalStateException: Expected to be Follower, but the current state is UnattachedState(epoch=1, leaderId=OptionalInt[0], votedKey=Optional.empty, voters=[], electionTimeoutMs=1278, highWatermark=Optional.empty)
---
state: unknown error at startup
at: [kafka-1]
kafka: {restartCount: 14, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-22 00:34:44,909] ERROR Encountered fatal fault: Error starting LogManager (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.NullPointerException: Cannot invoke "java.lang.CharSequence.length()" because "this.text" is null
---
state: rolling update that has stopped at the second pod
at: [kafka-1]
kafka: {restartCount: 6, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:44:04,444] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
  org.apache.kafka.common.config.ConfigException: Invalid value 12 for configuration num.io.threads: Value must be at least 1
changes:
  StatefulSet/kafka: {status: {updateRevision: new, currentRevision: old}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: new}}}
  Pod/kafka-2: {metadata: {labels: {controller-revision-hash: new}}}
---
state: OutOfmemory
at: [kafka-1]
changes:
  Pod/kafka-1: {status: {phase: Failed, reason: OutOfmemory, message: "Pod was rejected: Node didn't have enough resource: memory, requested: 1073741824, used: 7516192768, capacity: 7991451648", conditions: []}}
---
state: older manifests applied by Flux
changes:
  StatefulSet/kafka: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: kafka, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
  StatefulSet/kafka spec/template/spec/containers/0/image: docker.io/apache/kafka:4.3.0
---
state: older manifests applied by Argo CD
changes:
  StatefulSet/kafka: {metadata: {annotations: {argocd.argoproj.io/tracking-id: "kafka:apps/StatefulSet:kafka/kafka"}}}
  StatefulSet/kafka spec/template/spec/containers/0/image: docker.io/apache/kafka:4.3.0
---
state: deleted namespace
changes: {Pod/*: null, StatefulSet/kafka: null, ConfigMap/*: null, Service/*: null, PodDisruptionBudget/*: null, NetworkPolicy/*: null, ServiceAccount/*: null, Namespace/kafka: {status: {phase: Terminating, conditions: [{type: NamespaceDeletionDiscoveryFailure, status: "True", reason: DiscoveryFailed, message: "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1"}, {type: NamespaceContentRemaining, status: "False", message: "All content successfully removed"}]}}}
---
state: node that is not ready
changes:
  Node/node-2: {status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady, lastTransitionTime: "2026-12-20T18:41:00Z", message: "[container runtime is down, PLEG is not healthy: pleg was last seen active 4m12.3s ago; threshold is 3m0s]"}]}}
  Pod/kafka-1: {status: {conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]}}
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,2\n"
---
state: full disk after another restart
at: [kafka-1]
kafka: {restartCount: 7, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-22 00:24:47,909] ERROR [SharedServer id=0] Got exception while starting SharedServer (kafka.server.SharedServer)
  java.lang.InternalError: a fault occurred in a recent unsafe memory access operation in compiled Java code
  	at org.apache.kafka.storage.internals.log.OffsetIndex.<init>(OffsetIndex.java:70)
  [2026-12-22 00:24:47,923] ERROR Encountered fatal fault: caught exception (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.InternalError: a fault occurred in a recent unsafe memory access operation in compiled Java code
---
state: new pods of a growing cluster wait for the quorum
bundle: grown
at: [kafka-1, kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
quorum: "LeaderId: 0\nCurrentVoters: [{\"id\": 0, \"directoryId\": null}]\n"
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
---
state: growing cluster whose provisioning pod cannot start
bundle: grown
at: [kafka-1, kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:38:30Z"}}}
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: kafka-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-7d4f9c}]}
    spec: {nodeName: node-1}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "True"}, {type: Ready, status: "False"}]
      initContainerStatuses:
        - {name: provision, image: 'docker.io/apache/kafka:4.3.1', restartCount: 3, state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "docker.io/apache/kafka:4.3.1": ErrImagePull: 429 Too Many Requests'}}}
      containerStatuses: [{name: idle, ready: false, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
quorum: "LeaderId: 0\nCurrentVoters: [{\"id\": 0, \"directoryId\": null}]\n"
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
log: |
  [2026-12-20 18:44:04,444] INFO [RaftManager id=1] Fetching from leader (org.apache.kafka.raft.KafkaRaftClient)
---
state: restart of the first node of a growing cluster
bundle: grown
at: [kafka-0]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
quorum: "LeaderId: 1\nCurrentVoters: [{\"id\": 0}, {\"id\": 1}, {\"id\": 2}]\n"
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0\tIsr: 0\n"
options: |
  Default configs for brokers in the cluster are:
    min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1}
---
state: brokers of a growing cluster that are no controllers
bundle: grown-brokers
quorum: "LeaderId: 1\nCurrentVoters: [{\"id\": 0}, {\"id\": 1}, {\"id\": 2}]\n"
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: 100\tReplicas: 100\tIsr: 100\n"
options: |
  Default configs for brokers in the cluster are:
    min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1}
---
state: OOMKilled exporter
bundle: secured
changes:
  Pod/orders-exporter-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: orders-exporter-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: orders-exporter-7d4f9c}]}
    spec: {nodeName: node-1, containers: [{name: exporter, resources: {limits: {memory: 256Mi}}}]}
    status:
      conditions: [{type: Ready, status: "False"}]
      containerStatuses: [{name: exporter, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]
---
state: OOMKilled provisioner
bundle: secured
changes:
  Pod/orders-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: orders-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: orders-provision-7d4f9c}]}
    spec: {nodeName: node-1, containers: [{name: provision, resources: {limits: {memory: 256Mi}}}]}
    status:
      conditions: [{type: Ready, status: "False"}]
      containerStatuses: [{name: provision, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]
---
state: provisioner out of heap
bundle: secured
changes:
  Pod/orders-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: orders-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: orders-provision-7d4f9c}]}
    spec: {nodeName: node-1, containers: [{name: provision, resources: {limits: {memory: 256Mi}}}]}
    status:
      conditions: [{type: Ready, status: "False"}]
      containerStatuses: [{name: provision, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3, message: "Terminating due to java.lang.OutOfMemoryError: Java heap space"}}}]
---
state: OOMKilled provisioning pod
bundle: provisioning-deployment
changes:
  Pod/kafka-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: kafka-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-7d4f9c}]}
    spec: {nodeName: node-1}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "True"}, {type: Ready, status: "False"}]
      initContainerStatuses:
        - {name: provision, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}
      containerStatuses: [{name: idle, ready: false, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
---
state: quota that rejects the provisioning pod
bundle: provisioning-deployment
changes:
  Deployment/kafka-provision: {status: {replicas: null, readyReplicas: null, updatedReplicas: null, unavailableReplicas: 1}}
  ReplicaSet/kafka-provision-7d4f9c:
    kind: ReplicaSet
    metadata: {name: kafka-provision-7d4f9c, ownerReferences: [{kind: Deployment, name: kafka-provision}]}
  Pod/kafka-provision-7d4f9c-x2x4k: null
events:
  - {of: ReplicaSet/kafka-provision-7d4f9c, reason: FailedCreate, message: 'Error creating: pods "kafka-provision-7d4f9c-x2x4k" is forbidden: exceeded quota: team, requested: requests.memory=64Mi, used: requests.memory=8Gi, limited: requests.memory=8Gi'}
---
state: too little memory on the node with the volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: 1 Insufficient memory, 2 node(s) didn't match PersistentVolume's node affinity. no new claims to deallocate, preemption: 0/3 nodes are available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling."
changes:
  Pod/*: {spec: {containers: [{name: kafka, resources: {requests: {memory: 1Gi}}}]}}
---
state: taint of the node with the volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: 1 node(s) had untolerated taint {dedicated: db}, 2 node(s) had volume node affinity conflict. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
---
state: deleted claim
at: [kafka-1]
unscheduled: '0/3 nodes are available: persistentvolumeclaim "data-kafka-1" not found. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
changes: {PersistentVolumeClaim/data-kafka-1: null}
---
state: volume that is being provisioned
at: [kafka-2]
unscheduled: "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded"
changes:
  PersistentVolumeClaim/data-kafka-2: {spec: {volumeName: null}, status: {phase: Pending}}
events:
  - {of: PersistentVolumeClaim/data-kafka-2, reason: Provisioning, time: "2026-12-20T18:44:40Z", message: 'External provisioner is provisioning volume for claim "kafka/data-kafka-2"'}
  - {of: PersistentVolumeClaim/data-kafka-2, reason: ExternalProvisioning, message: "Waiting for a volume to be created either by the external provisioner 'rancher.io/local-path' or manually by the system administrator."}
---
state: nodes that are not initialized
unscheduled: "0/3 nodes are available: 3 node(s) had untolerated taint {node.cloudprovider.kubernetes.io/uninitialized: true}. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
---
state: offline partition with eligible leader replicas
partitions: "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 1\tLastKnownElr: \n"
---
state: no right to list ConfigMaps
denied: configmaps
changes: {ConfigMap/*: null}
---
state: restarted K3s agent that has not probed Kafka yet
at: [kafka-1]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T12:00:00Z"}}}
log: "[2026-12-20 12:01:04,444] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)"
---
state: storage class of one node pool
bundle: cert-manager
at: [events-brokers-2]
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolumeClaim/data-events-brokers-2: {spec: {storageClassName: fast-ssd, volumeName: null}, status: {phase: Pending}}
---
state: storage class that was deleted while other pods use it
at: [kafka-2]
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  StorageClass/local-path: null
  StorageClass/longhorn: {kind: StorageClass, metadata: {name: longhorn}}
  PersistentVolumeClaim/data-kafka-2: {spec: {volumeName: null}, status: {phase: Pending}}
---
state: no default storage class
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolumeClaim/*: {spec: {storageClassName: null, volumeName: null}, status: {phase: Pending}}
events:
  - {of: PersistentVolumeClaim/data-kafka-0, reason: FailedBinding, message: no persistent volumes available for this claim and no storage class is set}
---
state: tools that cannot read the certificate of a changed Secret
bundle: secured
quorum: |
  org.apache.kafka.common.KafkaException: Failed to create new KafkaAdminClient
  	at org.apache.kafka.clients.admin.KafkaAdminClient.createInternal(KafkaAdminClient.java:550)
  Caused by: org.apache.kafka.common.errors.InvalidConfigurationException: No matching PRIVATE KEY entries in PEM file
---
state: tools that do not respond in time
exec: timeout
---
state: Kafka that does not respond in time
quorum: "org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment. Call: describeMetadataQuorum\n"
partitions: "Error while executing topic command : Timed out waiting for a node assignment. Call: listTopics\norg.apache.kafka.common.errors.TimeoutException: Timed out\n"
---
state: Kafka that does not respond on a busy node
exec: timeout
cpu: |
  2
  28.07 25.10 18.20 5/812 4021
  some avg10=92.10 avg60=88.20 avg300=70.00 total=4021
  full avg10=12.10 avg60=8.20 avg300=7.00 total=402
  usage_usec 4021
---
state: probe that times out on a busy node
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: 'Readiness probe errored and resulted in unknown state: rpc error: code = DeadlineExceeded desc = failed to exec in container: timeout 1m0s exceeded: context deadline exceeded'}
cpu: "2\n28.07 25.10 18.20 5/812 4021\n"
---
state: probe that times out although its node is idle
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.42.2.9:9091: i/o timeout'}
cpu: "2\n0.07 0.10 0.20 5/812 4021\n"
---
state: tool of the probe that gets no answer
at: [kafka-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: "Readiness probe failed: kafka-1 does not respond to kafka-topics. \n"}
---
state: broker that responds too late to its own agent
at: [kafka-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: "Readiness probe failed: kafka-1 does not respond: org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment. Call: describeTopics"}
---
state: broker whose agent may not connect
at: [kafka-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: "Readiness probe failed: kafka-1 does not respond: org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed"}
---
state: probe that has no answer of the agent yet
at: [kafka-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)"
events:
  - {reason: Unhealthy, message: "Readiness probe failed: \n"}
---
state: broker on a busy node that also ran out of memory
at: [kafka-1]
kafka: {ready: true, restartCount: 2, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: "2026-12-20T18:29:00Z"}}}
exec: timeout
cpu: "2\n28.07 25.10 18.20 5/812 4021\n"
---
state: CPU limit that stops Kafka
exec: timeout
cpu: |
  4
  1.07 1.10 1.20 5/812 4021
  usage_usec 4021
  nr_periods 5012
  nr_throttled 4900
  throttled_usec 40210
---
state: no right to exec
exec: 'Error from server (Forbidden): pods "kafka-0" is forbidden: User "dev" cannot create resource "pods/exec" in API group "" in the namespace "kafka"'
---
state: Kafka that has started after its last probe
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Startup probe failed: dial tcp 10.42.3.15:9091: connect: connection refused"}
log: "[2026-12-20 18:44:55,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)"
---
state: restart of two controllers out of three
at: [kafka-1, kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
quorum: "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum) timed out\n"
---
state: missing Java agent
at: [kafka-1]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  Error opening zip file or JAR manifest missing : /opt/jmx/agent.jar
  Error occurred during initialization of VM
  agent library failed to init: instrument
---
state: missing native agent
at: [kafka-1]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  Preparing the profiler
  Error occurred during initialization of VM
  Could not find agent library /opt/profiler.so in absolute path, with error: /opt/profiler.so: cannot open shared object file: No such file or directory
---
state: initial heap above the maximum
at: [kafka-1]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  Error occurred during initialization of VM
  Initial heap size set to a larger value than the maximum heap size
---
state: expired certificate of running brokers
bundle: secured
quorum: |
  [2026-12-20 18:44:27,142] ERROR [AdminClient clientId=adminclient-1] Connection to node -1 (orders-0.orders.orders/10.42.2.99:9094) failed authentication due to: SSL handshake failed (org.apache.kafka.clients.NetworkClient)
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: javax.net.ssl.SSLHandshakeException: (certificate_expired) PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed
  Caused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Dec 20 18:43:58 UTC 2026
  	at java.base/sun.security.x509.CertificateValidity.valid(CertificateValidity.java:274)
---
state: certificate that is not valid yet
bundle: secured
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: java.security.cert.CertificateNotYetValidException: NotBefore: Mon Dec 21 18:43:58 UTC 2026
---
state: pod that has restarted with a certificate of another authority
bundle: secured
at: [orders-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:44:41,444] WARN [RaftManager id=2] Connection to node 1 (orders-1.orders.orders.svc.cluster.local/10.42.2.23:9096) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:42,444] WARN [RaftManager id=2] Connection to node 1 (orders-1.orders.orders.svc.cluster.local/10.42.2.23:9096) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:43,444] WARN [RaftManager id=2] Connection to node 1 (orders-1.orders.orders.svc.cluster.local/10.42.2.23:9096) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:43,444] WARN [RaftManager id=2] Connection to node 0 (orders-0.orders.orders.svc.cluster.local/10.42.2.22:9096) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:44,444] ERROR [RaftManager id=2] Connection to node 1 (orders-1.orders.orders.svc.cluster.local/10.42.2.23:9096) failed authentication due to: SSL handshake failed (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:45,444] ERROR [RaftManager id=2] Connection to node 0 (orders-0.orders.orders.svc.cluster.local/10.42.2.22:9096) failed authentication due to: SSL handshake failed (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:46,444] ERROR [RaftManager id=2] Connection to node 1 (orders-1.orders.orders.svc.cluster.local/10.42.2.23:9096) failed authentication due to: SSL handshake failed (org.apache.kafka.clients.NetworkClient)
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: sun.security.validator.ValidatorException: PKIX path validation failed: java.security.cert.CertPathValidatorException: Path does not chain with any of the trust anchors
---
state: expired certificate while a pod starts
older: true
bundle: secured
at: [orders-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Dec 20 18:30:00 UTC 2026
---
state: certificate of another authority
bundle: secured
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: sun.security.validator.ValidatorException: PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: unable to find valid certification path to requested target
---
state: ConfigMap of another commit, with which a pod has restarted
at: [kafka-1]
format: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: "Because controller.quorum.voters is not set on this controller, you must specify one of the following: --standalone, --initial-controllers, or --no-initial-controllers."
changes:
  StatefulSet/kafka: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: kafka, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
  ConfigMap/kafka-config data/format.sh: exec /opt/kafka/bin/kafka-storage.sh format
---
state: ConfigMap of another commit before a restart
changes:
  StatefulSet/kafka: {metadata: {annotations: {argocd.argoproj.io/tracking-id: "kafka:apps/StatefulSet:kafka/kafka"}}}
  ConfigMap/kafka-config data/format.sh: exec /opt/kafka/bin/kafka-storage.sh format
---
state: StatefulSet that was rejected beside its new ConfigMap
changes:
  StatefulSet/kafka spec/template/metadata/annotations: {kafka-k3s/config-sha256: old}
  StatefulSet/kafka spec/volumeClaimTemplates/0/spec/resources/requests/storage: 5Gi
---
state: NetworkPolicy that denies everything
at: [kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
changes:
  NetworkPolicy/default-deny: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: default-deny, namespace: kafka}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}
---
state: NetworkPolicy that denies everything, before the first start
at: [kafka-0, kafka-1, kafka-2]
format: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
kafka: {state: {waiting: {reason: PodInitializing}}}
log: kafka-1 has an empty disk, and waits until all controllers answer. kafka-0 does not answer (its host name does not resolve).
changes:
  NetworkPolicy/default-deny: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: default-deny, namespace: kafka}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}
---
state: NetworkPolicy that allows DNS alone
at: [kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
changes:
  NetworkPolicy/only-dns: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only-dns, namespace: kafka}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]}}
---
state: provisioning that has failed and runs again
bundle: provisioning-deployment
changes:
  Pod/kafka-provision-7d4f9c-x2x4k:
    kind: Pod
    metadata: {name: kafka-provision-7d4f9c-x2x4k, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-7d4f9c}]}
    spec: {nodeName: node-1}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "True"}, {type: Ready, status: "False"}]
      initContainerStatuses:
        - {name: provision, started: true, restartCount: 3, state: {running: {startedAt: "2026-12-20T18:44:50Z"}}, lastState: {terminated: {exitCode: 2, reason: Error, message: "Nothing was changed:\ntopic orders has 6 partitions, 3 are declared\n"}}}
      containerStatuses: [{name: idle, ready: false, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
---
state: CoreDNS without a pod
dns: []
quorum: "org.apache.kafka.common.KafkaException: Failed to create new KafkaAdminClient\nCaused by: org.apache.kafka.common.config.ConfigException: No resolvable bootstrap urls given in bootstrap.servers\n"
---
state: CoreDNS without a pod, while Kafka answers in its own pod
dns: []
---
state: another DNS server than CoreDNS
dns: []
quorum: "Host names resolve.\nLeaderId: 0\nCurrentVoters: [0,1,2]\n"
---
state: CoreDNS that a pod cannot ask
quorum: "java.net.UnknownHostException: kubernetes.default.svc: Try again\nLeaderId: 0\nCurrentVoters: [0,1,2]\n"
---
state: host name of a pod that is down
quorum: "java.net.UnknownHostException: kafka-1.kafka.kafka.svc.cluster.local: Name does not resolve\nHost names resolve.\nLeaderId: 0\nCurrentVoters: [0,1,2]\n"
---
state: provisioning Deployment without a pod
bundle: provisioning-deployment
changes:
  Deployment/kafka-provision spec/replicas: 0
  Pod/kafka-provision-7d4f9c-x2x4k: null
---
state: exporter without a pod
bundle: secured
changes:
  Pod/orders-exporter-7d4f9c-x2x4k: null
---
state: one attempt with a wrong password
at: [kafka-0]
log: |
  [2026-12-20 18:44:10,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54236-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
---
state: two attempts with a wrong password some minutes ago
at: [kafka-0]
log: |
  [2026-12-20 18:38:10,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54236-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
  [2026-12-20 18:39:20,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54237-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
---
state: client that has connected again
at: [kafka-0]
log: |
  [2026-12-20 18:41:10,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54236-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
  [2026-12-20 18:41:20,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54237-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
  [2026-12-20 18:41:50,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54238-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
---
state: client whose new password Kafka has got since
bundle: provisioning-deployment
log: |
  [2026-12-20 18:44:10,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54236-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
changes:
  Pod/kafka-provision-7d4f9c-x2x4k: {status: {initContainerStatuses: [{name: provision, state: {terminated: {exitCode: 0, finishedAt: "2026-12-20T18:44:20Z"}}}]}}
---
state: client whose password was changed only in its Secret
bundle: provisioning-deployment
log: |
  [2026-12-20 18:44:10,441] INFO [SocketServer listenerType=BROKER, nodeId=0] Failed authentication with /10.42.1.5 (channelId=10.42.0.9:9092-10.42.1.5:54236-3-0) (Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512) (org.apache.kafka.common.network.Selector)
changes:
  StatefulSet/kafka: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: kafka, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
  Pod/shop-5d9f-abcde: {kind: Pod, metadata: {name: shop-5d9f-abcde}, status: {podIP: 10.42.1.5, conditions: [{type: Ready, status: "True"}]}}
---
state: cluster of three nodes whose growth was reverted
at: [dev-0]
bundle: single
kafka: {state: {running: {startedAt: "2026-12-20T18:43:00Z"}}}
log: |
  [2026-12-20 18:44:03,739] WARN [RaftManager id=0] Error connecting to node kafka-2.kafka.kafka.svc.cluster.local:9093 (id: 2 rack: null isFenced: false) (org.apache.kafka.clients.NetworkClient)
  java.net.UnknownHostException: kafka-2.kafka.kafka.svc.cluster.local
  [2026-12-20 18:44:04,332] INFO [RaftManager id=0] Completed transition to UnattachedState(epoch=0, leaderId=OptionalInt.empty, votedKey=Optional.empty, voters=[0, 1, 2], electionTimeoutMs=0, highWatermark=Optional.empty) (org.apache.kafka.raft.QuorumState)
---
state: controller of a grown cluster with a new disk
at: [kafka-1]
bundle: grown
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:44:30,156] INFO [RaftManager id=1] A replica 0 sent a voter key (Optional[ReplicaKey(id=1, directoryId=JEXY6aqzQY-32P5TStzaFg)]) in the VOTE request that doesn't match the local key (OptionalInt[1], _0G-4UybsZ-JS55I3EC_HA); rejecting the vote (org.apache.kafka.raft.KafkaRaftClient)
---
state: stopped cluster
bundle: stopped
---
state: cluster that stops
bundle: stopped
changes:
  Pod/kafka-0:
    kind: Pod
    metadata: {name: kafka-0, deletionTimestamp: "2026-12-20T18:46:00Z", ownerReferences: [{kind: StatefulSet, name: kafka}]}
    spec: {nodeName: node-1}
    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
state: broker that copies partitions
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 6 of 56 partitions\n"}
log: "[2026-12-20 18:36:04,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)"
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: brokers that all copy partitions
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 6 of 56 partitions\n"}
log: "[2026-12-20 18:36:04,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)"
---
state: broker that cannot get in sync
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 6 of 56 partitions\n"}
log: |
  [2026-12-20 18:36:04,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)
  [2026-12-20 18:44:04,444] WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9091) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:05,444] WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9091) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:06,444] WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Connection to node 1 (kafka-1.kafka.kafka.svc.cluster.local/10.42.2.23:9091) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: broker whose probe cannot connect
bundle: secured
at: [orders-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: orders-2 does not respond to kafka-topics. org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed"}
log: "[2026-12-20 18:44:04,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)"
---
state: certificate of secrets that expires soon
older: true
bundle: secured
pem: |
  -----BEGIN CERTIFICATE-----
  MIIBCDCBrgIBATAKBggqhkjOPQQDAjAQMQ4wDAYDVQQDDAVrYWZrYTAeFw0yNTEy
  MjAwMDAwMDBaFw0yNzAxMTAwMDAwMDBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYH
  KoZIzj0CAQYIKoZIzj0DAQcDQgAEBx9F7zrFKb5lYfa2qUM9B+3dyyd7UU0edbDl
  x3/vHsSnVXD6iKQw+wzE/hKw+TVxbul0NTnWJPq5mfryEXgJxjAKBggqhkjOPQQD
  AgNJADBGAiEAzAWNvlvapnhf//Xvzn9JcVyC5rFaZDf5PMa/Anrj+r0CIQCzKPhj
  1JbDPl28AHStuwWvlWbylD8PqHthRA10BZTtCQ==
  -----END CERTIFICATE-----
---
state: kubectl delete -k, of which the admission policy rejected a part
bundle: secured
changes: {ServiceAccount/*: null, Deployment/*: null, NetworkPolicy/*: null}
---
state: certificate that was renewed without a restart
older: true
bundle: secured
pem: |
  -----BEGIN CERTIFICATE-----
  MIIBBzCBrgIBAjAKBggqhkjOPQQDAjAQMQ4wDAYDVQQDDAVrYWZrYTAeFw0yNjEy
  MjAxODQwMDBaFw0zNjEyMjAwMDAwMDBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYH
  KoZIzj0CAQYIKoZIzj0DAQcDQgAEBx9F7zrFKb5lYfa2qUM9B+3dyyd7UU0edbDl
  x3/vHsSnVXD6iKQw+wzE/hKw+TVxbul0NTnWJPq5mfryEXgJxjAKBggqhkjOPQQD
  AgNIADBFAiBup+LACHPeSfner6RuT7tSwx1ie2c/5xXQQwIpFUXGlwIhAPXAUqzl
  ama0x9HbuoYlad1hvy3CZLZX2yPsBsBp7rVu
  -----END CERTIFICATE-----
---
state: certificate of secrets that has expired
older: true
bundle: secured
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Dec 20 18:30:00 UTC 2026
pem: |
  -----BEGIN CERTIFICATE-----
  MIIBBzCBrgIBAzAKBggqhkjOPQQDAjAQMQ4wDAYDVQQDDAVrYWZrYTAeFw0yNTEy
  MjAwMDAwMDBaFw0yNjEyMjAxODMwMDBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYH
  KoZIzj0CAQYIKoZIzj0DAQcDQgAEBx9F7zrFKb5lYfa2qUM9B+3dyyd7UU0edbDl
  x3/vHsSnVXD6iKQw+wzE/hKw+TVxbul0NTnWJPq5mfryEXgJxjAKBggqhkjOPQQD
  AgNIADBFAiEAjqIWs3PVuGS+FMwly4L3H9LEML0ZOb7vEVHCVKqKdBwCICzXw7dB
  wCh+K5UzhbhF4QplptVZ0ItNUgdWxlWE4ENg
  -----END CERTIFICATE-----
---
state: reverted growth that the admission policy rejects
bundle: every-field
changes:
  StatefulSet/*: {metadata: {annotations: {kafka-k3s/pods: full-0 full-1 full-2 full-3}}}
---
state: manifests from before the admission policy
changes:
  StatefulSet/kafka: {metadata: {annotations: {kafka-k3s/pods: kafka-0 kafka-1 kafka-2}}}
---
state: registry without TLS
format: {image: "registry.lan:5000/kafka:1", state: {waiting: {reason: ErrImagePull, message: 'failed to pull and unpack image "registry.lan:5000/kafka:1": failed to resolve reference "registry.lan:5000/kafka:1": failed to do request: Head "https://registry.lan:5000/v2/kafka/manifests/1": http: server gave HTTP response to HTTPS client'}}}
---
state: too many volumes on the nodes
changes: {PersistentVolumeClaim/*: {status: {phase: Pending}}}
unscheduled: "0/3 nodes are available: 3 node(s) exceed max volume count. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod."
---
state: no free storage for the volume
changes: {PersistentVolumeClaim/*: {status: {phase: Pending}}}
unscheduled: "0/3 nodes are available: 3 node(s) did not have enough free storage. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."
---
state: more mapped files than the node allows
kafka: {restartCount: 6, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:31:02,118] ERROR There was an error in one of the threads during logs loading: java.io.IOException: Map failed (kafka.log.LogManager)
  java.io.IOException: Map failed
  Caused by: java.lang.OutOfMemoryError: Map failed
---
state: container whose creation took too long
format: {state: {waiting: {reason: CreateContainerError, message: 'failed to reserve container name "format_kafka-0_kafka_5f1f_1": name "format_kafka-0_kafka_5f1f_1" is reserved for "9a7b"'}}}
---
state: client that may not write a topic
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Produce with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:20,441] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Produce with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:30,441] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Produce with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client that may not see a topic
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:shop is Denied operation = DESCRIBE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Metadata with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:20,441] INFO Principal = User:shop is Denied operation = DESCRIBE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Metadata with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:30,441] INFO Principal = User:shop is Denied operation = DESCRIBE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Metadata with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client with a certificate that may not read a topic
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:CN=shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Fetch with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:20,441] INFO Principal = User:CN=shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Fetch with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:30,441] INFO Principal = User:CN=shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = Fetch with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client that may not use a transactional id, once
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:shop is Denied operation = DESCRIBE from host = 10.42.1.5 on resource = TransactionalId:LITERAL:shop-tx-0 for request = FindCoordinator with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client that may not create a topic
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:shop is Denied operation = CREATE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = CreateTopics with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:20,441] INFO Principal = User:shop is Denied operation = CREATE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = CreateTopics with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
  [2026-12-20 18:44:30,441] INFO Principal = User:shop is Denied operation = CREATE from host = 10.42.1.5 on resource = Topic:LITERAL:invoices for request = CreateTopics with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client that an ACL denies
at: [orders-0]
bundle: secured
log: |
  [2026-12-20 18:44:10,441] INFO Principal = User:shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:orders.secret for request = Fetch with resourceRefCount = 1 based on rule MatchingAcl(acl=StandardAcl[resourceType=TOPIC, resourceName=orders.secret, patternType=LITERAL, principal=User:shop, host=*, operation=READ, permissionType=DENY]) (kafka.authorizer.logger)
  [2026-12-20 18:44:20,441] INFO Principal = User:shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:orders.secret for request = Fetch with resourceRefCount = 1 based on rule MatchingAcl(acl=StandardAcl[resourceType=TOPIC, resourceName=orders.secret, patternType=LITERAL, principal=User:shop, host=*, operation=READ, permissionType=DENY]) (kafka.authorizer.logger)
  [2026-12-20 18:44:30,441] INFO Principal = User:shop is Denied operation = READ from host = 10.42.1.5 on resource = Topic:LITERAL:orders.secret for request = Fetch with resourceRefCount = 1 based on rule MatchingAcl(acl=StandardAcl[resourceType=TOPIC, resourceName=orders.secret, patternType=LITERAL, principal=User:shop, host=*, operation=READ, permissionType=DENY]) (kafka.authorizer.logger)
---
state: client whose own egress is denied
changes:
  Pod/shop-1: {kind: Pod, metadata: {name: shop-1, namespace: kafka}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka.svc:9092"}]}]}, status: {phase: Running}}
  Pod/web-1: {kind: Pod, metadata: {name: web-1, namespace: kafka}, spec: {containers: [{name: app, env: [{name: DB, value: "postgres:5432"}]}]}, status: {phase: Running}}
  NetworkPolicy/no-egress: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: no-egress, namespace: kafka}, spec: {podSelector: {matchExpressions: [{key: kafka-k3s/cluster, operator: DoesNotExist}]}, policyTypes: [Egress]}}
---
state: client that every policy allows
changes:
  Pod/shop-1: {kind: Pod, metadata: {name: shop-1, namespace: kafka}, spec: {containers: [{name: app, args: [--bootstrap-server, "kafka-bootstrap:9092"]}]}, status: {phase: Running}}
---
state: finalizer of a claim whose pod is gone
changes:
  Pod/kafka-1: null
  PersistentVolumeClaim/data-kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z", finalizers: [kubernetes.io/pvc-protection, snapshot.example.org/hold]}}
events:
  - {of: StatefulSet/kafka, reason: FailedCreate, message: "create Pod kafka-1 in StatefulSet kafka failed error: pvc data-kafka-1 is being deleted"}
---
state: finalizer of the namespace
changes:
  Pod/*: null
  Namespace/kafka: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z", finalizers: [controller.cattle.io/namespace-auth]}, status: {phase: Terminating}}
---
state: finalizer of a pod whose Kafka still shuts down
changes:
  Pod/kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:46:00Z", finalizers: [backup.example.org/hold]}}
---
state: deleted pod whose Kafka has just ended
at: [kafka-2]
kafka: {state: {terminated: {exitCode: 143, reason: Error}}}
changes:
  Pod/kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:44:59Z"}, status: {phase: Failed}}
---
state: deleted claim of a pod that runs
changes:
  PersistentVolumeClaim/data-kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z", finalizers: [kubernetes.io/pvc-protection]}}
---
state: deleted claim with the last in-sync replica
changes:
  PersistentVolumeClaim/data-kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z", finalizers: [kubernetes.io/pvc-protection]}}
partitions: "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 1\n"
---
state: CSI driver that is not installed
changes:
  Pod/kafka-2: {spec: {nodeName: null}, status: {phase: Pending, conditions: [], initContainerStatuses: null, containerStatuses: null}}
  StorageClass/longhorn: {kind: StorageClass, metadata: {name: longhorn}}
  PersistentVolumeClaim/data-kafka-2: {metadata: {annotations: {volume.kubernetes.io/storage-provisioner: driver.longhorn.io}}, spec: {storageClassName: longhorn, volumeName: null}, status: {phase: Pending}}
---
state: claim that was created seconds ago
changes:
  Pod/kafka-2: {spec: {nodeName: null}, status: {phase: Pending, conditions: [], initContainerStatuses: null, containerStatuses: null}}
  PersistentVolumeClaim/data-kafka-2: {metadata: {creationTimestamp: "2026-12-20T18:44:55Z", annotations: {volume.kubernetes.io/storage-provisioner: rancher.io/local-path}}, spec: {volumeName: null}, status: {phase: Pending}}
---
state: provisioner that has begun and does not end
changes:
  Pod/kafka-2: {spec: {nodeName: null}, status: {phase: Pending, conditions: [], initContainerStatuses: null, containerStatuses: null}}
  PersistentVolumeClaim/data-kafka-2: {spec: {volumeName: null}, status: {phase: Pending}}
events:
  - {of: PersistentVolumeClaim/data-kafka-2, reason: Provisioning, message: 'External provisioner is provisioning volume for claim "kafka/data-kafka-2"'}
---
state: new revision that is OOMKilled while an old pod starts
at: [kafka-2]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: "2026-12-20T18:44:05Z"}}}
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}, status: {conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: kafka, state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}]}}
---
state: new revision that cannot be scheduled while an old pod recovers its logs
at: [kafka-2]
unscheduled: "0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available"
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}, status: {conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: kafka, state: {running: {startedAt: "2026-12-20T18:25:00Z"}}}]}}
---
state: old revision with a full disk
at: [kafka-0]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: "java.io.IOException: No space left on device"
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
---
state: update on delete
changes:
  StatefulSet/kafka: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
---
state: update on delete while the last pod starts
at: [kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:30Z"}}}
changes:
  StatefulSet/kafka: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
---
state: update on delete while a replica is out of sync
changes:
  StatefulSet/kafka: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: update on delete of a single node
bundle: single
quorum: "LeaderId: 0\nCurrentVoters: [0]\n"
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
changes:
  StatefulSet/dev: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}
  Pod/dev-0: {metadata: {labels: {controller-revision-hash: old}}}
---
state: update with a partition
changes:
  StatefulSet/kafka: {spec: {updateStrategy: {rollingUpdate: {partition: 1}}}, status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
---
state: disk of another cluster
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: "java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka/data/kraft/meta.properties. Expected iIHnDIkveQKr6JU1X6t9hg, but read JEXY6aqzQY-32P5TStzaFg"
---
state: controllers that may not form a new cluster
format: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: "kafka-1 cannot form a new cluster: all controllers have empty disks, but bootstrap is false."
---
state: broker whose packets are dropped
bundle: smallest
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\tElr: \n"
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
---
state: deleted bootstrap Service
changes: {Service/kafka-bootstrap: null}
---
state: bootstrap Service with another selector
changes: {Service/kafka-bootstrap: {spec: {selector: {version: blue}}}}
---
state: elections that time out on busy nodes
at: [kafka-0]
cpu: "2\n28.07 25.10 18.20 5/812 4021\n"
log: |
  [2026-12-20 18:44:10,000] INFO [RaftManager id=0] Completed transition to CandidateState(localId=0, epoch=1) (org.apache.kafka.raft.QuorumState)
  [2026-12-20 18:44:20,000] INFO [RaftManager id=0] Completed transition to CandidateState(localId=0, epoch=2) (org.apache.kafka.raft.QuorumState)
  [2026-12-20 18:44:30,000] INFO [RaftManager id=0] Completed transition to CandidateState(localId=0, epoch=3) (org.apache.kafka.raft.QuorumState)
---
state: full disk while the nodes are busy
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: "java.io.IOException: No space left on device"
exec: timeout
cpu: "2\n28.07 25.10 18.20 5/812 4021\n"
---
state: Secret without its key
bundle: secured
at: [orders-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: |
  [2026-12-20 18:44:04,444] ERROR Encountered fatal fault: caught exception (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  org.apache.kafka.common.errors.InvalidConfigurationException: No matching PRIVATE KEY entries in PEM file
quorum: "org.apache.kafka.common.errors.InvalidConfigurationException: No matching PRIVATE KEY entries in PEM file\n"
---
state: Secret that has got its key since
bundle: secured
at: [orders-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: |
  [2026-12-20 18:44:04,444] ERROR Encountered fatal fault: caught exception (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  org.apache.kafka.common.errors.InvalidConfigurationException: No matching PRIVATE KEY entries in PEM file
---
state: expired certificate whose Secret is renewed, and a pod that has restarted since
older: true
bundle: secured
at: [orders-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
quorum: "javax.net.ssl.SSLHandshakeException: validity check failed\nCaused by: java.security.cert.CertificateExpiredException: NotAfter: Sun Dec 20 18:38:00 UTC 2026\n"
pem: |
  -----BEGIN CERTIFICATE-----
  MIIBBzCBrgIBAjAKBggqhkjOPQQDAjAQMQ4wDAYDVQQDDAVrYWZrYTAeFw0yNjEy
  MjAxODQwMDBaFw0zNjEyMjAwMDAwMDBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYH
  KoZIzj0CAQYIKoZIzj0DAQcDQgAEBx9F7zrFKb5lYfa2qUM9B+3dyyd7UU0edbDl
  x3/vHsSnVXD6iKQw+wzE/hKw+TVxbul0NTnWJPq5mfryEXgJxjAKBggqhkjOPQQD
  AgNIADBFAiBup+LACHPeSfner6RuT7tSwx1ie2c/5xXQQwIpFUXGlwIhAPXAUqzl
  ama0x9HbuoYlad1hvy3CZLZX2yPsBsBp7rVu
  -----END CERTIFICATE-----
---
state: renewed certificate while a pod is down
older: true
bundle: secured
at: [orders-0]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: "java.io.IOException: No space left on device"
pem: |
  -----BEGIN CERTIFICATE-----
  MIIBBzCBrgIBAjAKBggqhkjOPQQDAjAQMQ4wDAYDVQQDDAVrYWZrYTAeFw0yNjEy
  MjAxODQwMDBaFw0zNjEyMjAwMDAwMDBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYH
  KoZIzj0CAQYIKoZIzj0DAQcDQgAEBx9F7zrFKb5lYfa2qUM9B+3dyyd7UU0edbDl
  x3/vHsSnVXD6iKQw+wzE/hKw+TVxbul0NTnWJPq5mfryEXgJxjAKBggqhkjOPQQD
  AgNIADBFAiBup+LACHPeSfner6RuT7tSwx1ie2c/5xXQQwIpFUXGlwIhAPXAUqzl
  ama0x9HbuoYlad1hvy3CZLZX2yPsBsBp7rVu
  -----END CERTIFICATE-----
---
state: Secret with the key of another certificate
bundle: secured
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: Failed to process post-handshake messages
  Caused by: javax.net.ssl.SSLHandshakeException: (handshake_failure) Received fatal alert: handshake_failure
---
state: Kafka that starts again on its full disk
at: [kafka-1]
kafka: {restartCount: 4, state: {running: {startedAt: "2026-12-20T18:44:50Z"}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:42:00Z", finishedAt: "2026-12-20T18:42:20Z", message: "java.io.IOException: No space left on device"}}}
---
state: Kafka that recovers its logs on a disk that was full
at: [kafka-1]
kafka: {restartCount: 4, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:42:00Z", finishedAt: "2026-12-20T18:42:20Z", message: "java.io.IOException: No space left on device"}}}
---
state: missing key of a mounted ConfigMap
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "config" : configmap references non-existent config key: start.sh'}
---
state: Kafka that starts with a Secret which has been corrected
bundle: secured
at: [orders-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:44:30Z"}}, lastState: {terminated: {exitCode: 1, reason: Error, message: "org.apache.kafka.common.errors.InvalidConfigurationException: No matching PRIVATE KEY entries in PEM file"}}}
log: "[2026-12-20 18:44:50,000] INFO [RaftManager id=1] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=9, leader=0)"
---
state: half-renewed Secret that running pods refuse
bundle: secured
pem: |
  2026-12-20T18:40:00.123456Z The certificate in /etc/kafka-k3s-tls is refused: tls.key is not the key of tls.crt. New connections still use serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T12:00:00Z until 2026-12-21T12:00:00Z
quorum: |
  org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed
  Caused by: javax.net.ssl.SSLHandshakeException: (decrypt_error) Received fatal alert: decrypt_error
---
state: certificate of a day with half of it left
bundle: secured
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T06:00:00Z until 2026-12-21T06:00:00Z
---
state: certificate of a day whose renewal is overdue
bundle: secured
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-19T23:00:00Z until 2026-12-20T23:00:00Z
---
state: expired certificate of an external listener
bundle: own-certificate
pem: |
  2026-12-20T18:40:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls-home: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-09-20T12:00:00Z until 2026-12-19T12:00:00Z
---
state: client that is not authorized while requests time out on busy nodes
bundle: secured
at: [orders-0]
exec: timeout
cpu: "2\n112.00 100.99 79.52 5/812 4021\n"
log: |
  [2026-12-20 18:44:34,444] INFO [RaftManager id=0] Disconnecting from node 2 due to request timeout. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:44:38,441] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.2.33 on resource = Topic:LITERAL:invoices for request = Produce with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
---
state: client whose ACL is being applied
bundle: secured
at: [orders-0]
log: |
  [2026-12-20 18:44:38,441] INFO Principal = User:shop is Denied operation = WRITE from host = 10.42.2.33 on resource = Topic:LITERAL:invoices for request = Produce with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)
changes:
  Pod/orders-provision-7d4f9c-x2x4k:
    metadata: {creationTimestamp: "2026-12-20T18:44:40Z"}
    status:
      phase: Pending
      conditions: [{type: Ready, status: "False"}]
      initContainerStatuses: [{name: provision, state: {running: {startedAt: "2026-12-20T18:44:45Z"}}}]
---
state: clients in namespaces that the policy does not name
changes:
  NetworkPolicy/kafka spec/ingress: [{from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}, {namespaceSelector: {matchLabels: {team: data}}}]}]
  Namespace/etl: {kind: Namespace, apiVersion: v1, metadata: {name: etl, labels: {team: data}}}
  Namespace/web: {kind: Namespace, apiVersion: v1, metadata: {name: web}}
  Namespace/mail: {kind: Namespace, apiVersion: v1, metadata: {name: mail}}
elsewhere:
  - {kind: Pod, metadata: {name: web-1, namespace: web}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka.svc.cluster.local:9092"}]}]}, status: {phase: Running}}
  - {kind: Pod, metadata: {name: mail-1, namespace: mail}, spec: {containers: [{name: app, envFrom: [{secretRef: {name: kafka-user-shop}}]}]}, status: {phase: Running}}
---
state: pods of other namespaces that are allowed, or are clients of another cluster
changes:
  NetworkPolicy/kafka spec/ingress: [{from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}, {namespaceSelector: {matchLabels: {team: data}}}]}]
  Namespace/etl: {kind: Namespace, apiVersion: v1, metadata: {name: etl, labels: {team: data}}}
  Namespace/web: {kind: Namespace, apiVersion: v1, metadata: {name: web}}
  Namespace/mail: {kind: Namespace, apiVersion: v1, metadata: {name: mail}}
elsewhere:
  - {kind: Pod, metadata: {name: shop-1, namespace: shop}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka:9092"}]}]}, status: {phase: Running}}
  - {kind: Pod, metadata: {name: etl-1, namespace: etl}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka:9092"}]}]}, status: {phase: Running}}
  - {kind: Pod, metadata: {name: short, namespace: web}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap:9092"}]}]}, status: {phase: Running}}
  - {kind: Pod, metadata: {name: staged, namespace: web}, spec: {containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka-staging.svc:9092"}]}]}, status: {phase: Running}}
  - {kind: Pod, metadata: {name: mail-1, namespace: mail}, spec: {containers: [{name: app, envFrom: [{secretRef: {name: kafka-user-shop}}]}]}, status: {phase: Running}}
  - {kind: StatefulSet, metadata: {name: kafka, namespace: kafka-staging, labels: {kafka-k3s/cluster: kafka}}}
---
state: client on the host network behind a selector for all namespaces
changes:
  NetworkPolicy/kafka spec/ingress: [{from: [{namespaceSelector: {}}]}]
elsewhere:
  - {kind: Pod, metadata: {name: agent, namespace: web}, spec: {hostNetwork: true, nodeName: node-1, containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka:9092"}]}]}, status: {phase: Running}}
---
state: client on the host network that an ipBlock may admit
changes:
  NetworkPolicy/kafka spec/ingress: [{from: [{podSelector: {}}, {ipBlock: {cidr: 10.42.0.0/32}}]}]
elsewhere:
  - {kind: Pod, metadata: {name: agent, namespace: web}, spec: {hostNetwork: true, nodeName: node-1, containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka:9092"}]}]}, status: {phase: Running}}
---
state: client on the host network with the default policy
elsewhere:
  - {kind: Pod, metadata: {name: agent, namespace: web}, spec: {hostNetwork: true, nodeName: node-1, containers: [{name: app, env: [{name: SERVERS, value: "kafka-bootstrap.kafka:9092"}]}]}, status: {phase: Running}}
---
state: Secret that was corrected after the first crash
bundle: secured
at: [orders-2]
kafka: {restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:43:50Z", finishedAt: "2026-12-20T18:44:05Z", message: "javax.net.ssl.SSLHandshakeException: (handshake_failure) Invalid CertificateVerify signature"}}}
pem: |
  2026-12-20T18:44:30.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T06:00:00Z until 2036-12-21T06:00:00Z
changes: {Pod/orders-2: {metadata: {creationTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: authority that was restored after the first crash
bundle: secured
at: [orders-2]
kafka: {restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:43:50Z", finishedAt: "2026-12-20T18:44:05Z", message: "javax.net.ssl.SSLHandshakeException: PKIX path building failed"}}}
pem: |
  2026-12-20T18:44:30.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T06:00:00Z until 2036-12-21T06:00:00Z
changes: {Pod/orders-2: {metadata: {creationTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: half-renewed Secret that only a new pod has got
bundle: secured
at: [orders-2]
kafka: {restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:43:50Z", finishedAt: "2026-12-20T18:44:05Z", message: "javax.net.ssl.SSLHandshakeException: (handshake_failure) Invalid CertificateVerify signature"}}}
pem: |
  2026-12-20T18:34:20.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T06:00:00Z until 2036-12-21T06:00:00Z
changes: {Pod/orders-2: {metadata: {creationTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: crash long after the others have accepted a Secret
bundle: secured
at: [orders-2]
kafka: {restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-12-20T18:43:50Z", finishedAt: "2026-12-20T18:44:05Z", message: "javax.net.ssl.SSLHandshakeException: (handshake_failure) Invalid CertificateVerify signature"}}}
pem: |
  2026-12-20T18:41:00.123456Z New connections use the certificate in /etc/kafka-k3s-tls: serial number 5f of CN=orders CA, authorities in ca.crt: 1, valid from 2026-12-20T06:00:00Z until 2036-12-21T06:00:00Z
changes: {Pod/orders-2: {metadata: {creationTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: tools that cannot load their keystore
bundle: secured
quorum: "org.apache.kafka.common.errors.InvalidConfigurationException: Invalid PEM keystore configs, because of CertificateException: Could not parse certificate\n"
---
state: deleted claim while Kafka does not answer
exec: timeout
changes: {PersistentVolumeClaim/data-kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: missing storage class under the admission policy
bundle: every-field
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolumeClaim/*: {spec: {storageClassName: fast-ssd, volumeName: null}, status: {phase: Pending}}
---
state: deleted claim with the only replica of a partition
partitions: "\tTopic: scratch\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
changes: {PersistentVolumeClaim/data-kafka-1: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: declared topic as Kafka normalizes it
bundle: one-topic
partitions: |
  Topic: notes PartitionCount: 2 Configs: min.insync.replicas=1,cleanup.policy=compact,delete,min.cleanable.dirty.ratio=0.5
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2
---
state: declared topic deleted by hand
bundle: one-topic
partitions: |
  Topic: t Configs:
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
---
state: only topic deleted by hand
bundle: one-topic-one-pass
partitions: The cluster has no topics.
---
state: topics that Kafka has not listed
bundle: one-topic
partitions: ""
---
state: declared topic that the provisioner has yet to create
bundle: one-topic-one-pass
partitions: |
  Topic: t Configs:
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
changes: {Deployment/*: {status: {readyReplicas: 0}}}
---
state: deleted topic that a client created again
bundle: one-topic
partitions: |
  Topic: notes PartitionCount: 2 Configs: 
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
---
state: partitions added by hand
bundle: one-topic
partitions: |
  Topic: notes PartitionCount: 2 Configs: min.insync.replicas=1,cleanup.policy=compact,delete,min.cleanable.dirty.ratio=0.5
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2
  Topic: notes Partition: 2 Leader: 0 Replicas: 0,1 Isr: 0,1
---
state: replicas added by hand
bundle: one-topic
partitions: |
  Topic: notes PartitionCount: 2 Configs: min.insync.replicas=1,cleanup.policy=compact,delete,min.cleanable.dirty.ratio=0.5
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2,0 Isr: 1,2,0
---
state: replicas removed by hand
bundle: one-topic
partitions: |
  Topic: notes PartitionCount: 2 Configs: min.insync.replicas=1,cleanup.policy=compact,delete,min.cleanable.dirty.ratio=0.5
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1 Isr: 1
changes: {Pod/*: {status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-12-20T18:34:11Z"}]}}}
---
state: topic config changed by hand
bundle: one-topic-one-pass
partitions: |
  Topic: notes PartitionCount: 2 Configs: min.insync.replicas=1,cleanup.policy=delete,min.cleanable.dirty.ratio=0.5
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2
---
state: removed broker that is still registered
options: |
  ID   HOST     PORT  RACK  STATE     ENDPOINT_TYPE
  0    kafka-0  9091  null  unfenced  broker
  100  more-0   9091  a     fenced    broker
---
state: removed broker in saved output without a list of brokers
quorum: |
  LeaderId: 0
  CurrentVoters: [0,1,2]
  CurrentObservers: [{"id": 100, "directoryId": "yBpzdluwR_5praePKrN9DA"}]
---
state: broker removed before it was empty
bundle: broker-removed
partitions: |
  Topic: t Partition: 0 Leader: none Replicas: 100 Isr: 100
  Topic: t Partition: 1 Leader: 0 Replicas: 0,100 Isr: 0
  Topic: u Partition: 0 Leader: none Replicas: 100,1 Isr: 100
---
state: removed broker whose replicas have no replacement
bundle: broker-removed
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2,100 Isr: 0,1,2
---
state: draining broker
bundle: broker-draining
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,100 Isr: 0,100 Adding Replicas: 1 Removing Replicas: 100
options: |
  {"brokers":[{"broker":0,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]},{"broker":1,"logDirs":[{"totalBytes":10000000000,"usableBytes":9000000000,"partitions":[]}]},{"broker":100,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]}]}
---
state: drain without room on the other brokers
bundle: broker-draining
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,100 Isr: 0,100
options: |
  {"brokers":[{"broker":0,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]},{"broker":1,"logDirs":[{"totalBytes":10000000000,"usableBytes":2900000000,"partitions":[]}]},{"broker":2,"logDirs":[{"totalBytes":10000000000,"usableBytes":3900000000,"partitions":[]}]},{"broker":100,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]}]}
---
state: drain with room only in a rack that has a replica
bundle: broker-draining
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,100 Isr: 0,100
options: |
  {"brokers":[{"broker":0,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]},{"broker":1,"logDirs":[{"totalBytes":10000000000,"usableBytes":9000000000,"partitions":[]}]},{"broker":2,"logDirs":[{"totalBytes":10000000000,"usableBytes":1000000000,"partitions":[]}]},{"broker":100,"logDirs":[{"totalBytes":10000000000,"usableBytes":8000000000,"partitions":[{"partition":"t-0","size":2000000000}]}]}]}
  0 kafka-0 9091 a unfenced broker
  1 kafka-1 9091 a unfenced broker
  2 kafka-2 9091 b unfenced broker
  100 kafka-more-0 9091 b unfenced broker
---
state: drain of one of three brokers with three replicas
bundle: controller-draining
---
state: added broker without replicas
bundle: broker-added
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
  Topic: t Partition: 1 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
  Topic: t Partition: 2 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
  Topic: t Partition: 3 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
---
state: reassignment started by hand
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0 Adding Replicas: 1 Removing Replicas: 0
---
state: only replica restarted from an empty disk
at: [kafka-1]
log: |
  [2026-12-20 18:34:05,100] INFO Created log for partition scratch-0 in /var/lib/kafka/data/kraft/scratch-0 with properties {} (kafka.log.LogManager)
  [2026-12-20 18:34:05,100] INFO Created log for partition new-0 in /var/lib/kafka/data/kraft/new-0 with properties {} (kafka.log.LogManager)
  [2026-12-20 18:34:05,100] INFO Created log for partition copied-0 in /var/lib/kafka/data/kraft/copied-0 with properties {} (kafka.log.LogManager)
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Follower scratch-0 starts at leader epoch 1 from offset 0 with partition epoch 1 and high watermark 0. Current leader is -1.
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Follower copied-0 starts at leader epoch 1 from offset 0 with partition epoch 1 and high watermark 0. Current leader is 0.
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Leader scratch-0 with topic id Some(Nevhzei4QZGAr58n_KtCbQ) starts at leader epoch 2 from offset 0 with partition epoch 2
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Leader new-0 with topic id Some(Nevhzei4QZGAr58n_KtCbQ) starts at leader epoch 0 from offset 0 with partition epoch 2
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Leader new-0 with topic id Some(Nevhzei4QZGAr58n_KtCbQ) starts at leader epoch 1 from offset 0 with partition epoch 2
  [2026-12-20 18:34:05,100] INFO [Broker id=1] Leader copied-0 with topic id Some(Nevhzei4QZGAr58n_KtCbQ) starts at leader epoch 2 from offset 0 with partition epoch 2
---
state: all nodes off before Kubernetes has noticed
exec: 'error: Internal error occurred: error sending request: Post "https://10.89.0.11:10250/exec/kafka/kafka-2/kafka?command=sh&command=-c&command=IFS%3D+read&input=1": dial tcp 10.89.0.11:10250: connect: no route to host'
---
state: cordoned node that the volume of the pod rules out
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable, 1 node(s) didn't match PersistentVolume's node affinity, 1 Insufficient memory."
changes: {Node/node-1: {spec: {unschedulable: true}}}
---
state: tainted node that the volume of the pod rules out
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }, 1 node(s) didn't match PersistentVolume's node affinity, 1 Insufficient memory."
---
state: two cordoned nodes, one with the volume of the pod
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) didn't match PersistentVolume's node affinity, 2 node(s) were unschedulable."
changes: {Node/node-1: {spec: {unschedulable: true}}, Node/node-3: {spec: {unschedulable: true}}}
---
state: start after an unclean shutdown
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: "[2026-12-20 18:44:10,000] INFO Recovering 56 logs from /var/lib/kafka/data/kraft since no clean shutdown file was found (kafka.log.LogManager)"
---
state: renamed node
bundle: single
kafka: {}
changes:
  Node/node-1: {kind: Node, metadata: {name: node-1}, status: {nodeInfo: {machineID: m1}, addresses: [{type: InternalIP, address: 192.0.2.10}], conditions: [{type: Ready, status: "Unknown"}]}}
  Node/cellar: {kind: Node, metadata: {name: cellar}, status: {nodeInfo: {machineID: m1}, addresses: [{type: InternalIP, address: 192.0.2.10}], conditions: [{type: Ready, status: "True"}]}}
---
state: only node down, next to a clone of its image
bundle: single
kafka: {}
changes:
  Node/node-1: {kind: Node, metadata: {name: node-1}, status: {nodeInfo: {machineID: m1}, addresses: [{type: InternalIP, address: 192.0.2.10}], conditions: [{type: Ready, status: "Unknown"}]}}
  Node/clone: {kind: Node, metadata: {name: clone}, status: {nodeInfo: {machineID: m1}, addresses: [{type: InternalIP, address: 192.0.2.11}], conditions: [{type: Ready, status: "True"}]}}
---
state: node down with the only replica of a partition
at: [kafka-1]
kafka: {}
partitions: |
  Topic: scratch Partition: 0 Leader: none Replicas: 1 Isr: 1
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,2
changes:
  Node/node-2: {kind: Node, metadata: {name: node-2}, status: {nodeInfo: {machineID: m2}, addresses: [{type: InternalIP, address: 192.0.2.12}], conditions: [{type: Ready, status: "Unknown"}]}}
---
state: damaged checkpoint file of a partition
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Malformed line in checkpoint file [/var/lib/kafka/data/kraft/t-0/leader-epoch-checkpoint]: ???
changes:
  PersistentVolume/pvc-2: {kind: PersistentVolume, metadata: {name: pvc-2}, spec: {local: {path: /var/lib/rancher/k3s/storage/pvc-2}}}
---
state: truncated checkpoint file of a log directory
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Expected [3] entries in checkpoint file [/var/lib/kafka/data/kraft/replication-offset-checkpoint], but found only [1]
---
state: damaged checkpoint file of the metadata log
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Malformed line in checkpoint file [/var/lib/kafka/data/kraft/__cluster_metadata-0/leader-epoch-checkpoint]: ???
---
state: damaged partition.metadata
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Malformed line in partition metadata file [/var/lib/kafka/data/kraft/t-0/partition.metadata]: ???
---
state: deleted claim of the only broker
bundle: single
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0 Isr: 0
changes: {PersistentVolumeClaim/*: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: missing binding of the admission policy
bundle: every-field
changes: {ValidatingAdmissionPolicyBinding/*: null}
---
state: missing Certificate
bundle: cert-manager
changes: {Certificate/*: null}
---
state: missing CRD
bundle: cert-manager
existing: "error: the server doesn't have a resource type \"certificate\""
---
state: forbidden kind
bundle: cert-manager
existing: "Error from server (Forbidden): certificates.cert-manager.io is forbidden"
---
state: checkpoint file with an unknown version
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Unrecognised version:7, expected version: 0 in checkpoint file at: /var/lib/kafka/data/kraft/log-start-offset-checkpoint
---
state: checkpoint file that a failed disk cannot write
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  [2026-12-20 18:41:05,444] ERROR Error while writing to checkpoint file /var/lib/kafka/data/kraft/recovery-point-offset-checkpoint (org.apache.kafka.storage.internals.log.LogDirFailureChannel)
  java.io.IOException: Input/output error
  [2026-12-20 18:41:05,449] ERROR Shutdown broker because all log dirs in /var/lib/kafka/data/kraft have failed (kafka.log.LogManager)
---
state: damaged partition.metadata of a topic named like a checkpoint file
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Malformed line in checkpoint file [/var/lib/kafka/data/kraft/flink-checkpoint-0/partition.metadata]: ???
---
state: damaged checkpoint file of a topic named like a checkpoint file
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: Malformed line in checkpoint file [/var/lib/kafka/data/kraft/flink-checkpoint-0/leader-epoch-checkpoint]: ???
---
state: empty partition.metadata
at: [kafka-1]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.IOException: File ended prematurely for partition metadata file at /var/lib/kafka/data/kraft/t-0/partition.metadata
---
state: missing route of Traefik
bundle: routed
changes: {IngressRouteTCP/*: null}
---
state: missing disruption budget
changes: {PodDisruptionBudget/*: null}
---
state: data volume that has become read-only
bundle: single
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.nio.file.FileSystemException: /var/lib/kafka/data/kraft/__cluster_metadata-0/00000000000000000000.log: Read-only file system
---
state: read-only data volume whose PVC is being deleted
bundle: single
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.nio.file.FileSystemException: /var/lib/kafka/data/kraft/.lock: Read-only file system
changes: {PersistentVolumeClaim/*: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}}
---
state: file on the read-only root file system
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  java.io.FileNotFoundException: /opt/kafka/logs/audit.log (Read-only file system)
---
state: new cluster id on kept disks
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: "java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka/data/kraft/meta.properties. Expected iIHnDIkveQKr6JU1X6t9hg, but read JEXY6aqzQY-32P5TStzaFg"
---
state: new node id on a kept disk
bundle: single
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: "java.lang.RuntimeException: Stored node id 1 doesn't match previous node id 0 in /var/lib/kafka/data/kraft/meta.properties."
---
state: missing socket of a storage driver
at: [kafka-1]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.MountDevice failed for volume "pvc-2" : rpc error: code = Unavailable desc = dial unix /var/lib/kubelet/plugins/driver.longhorn.io/csi.sock: connect: no such file or directory'}
---
state: missing storage class of a PVC that names a kept volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {storageClassName: old}, status: {phase: Pending}}
---
state: broker that was added by hand
partitions: "\tTopic: t\tPartition: 0\tLeader: 3\tReplicas: 3\tIsr: 3\n"
changes:
  StatefulSet/kafka: {spec: {replicas: 4}}
  Pod/kafka-3: {kind: Pod, metadata: {name: kafka-3, ownerReferences: [{kind: StatefulSet, name: kafka}]}, spec: {nodeName: node-3}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
state: volume with another name than the committed one
changes:
  StatefulSet/kafka spec/volumeClaimTemplates/0/metadata/name: old
---
state: node that has just lost power while another broker answers
unreachable: [kafka-2]
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
log: |
  [2026-12-20 18:44:34,444] INFO [RaftManager id=0] Disconnecting from node 2 due to socket connection setup timeout. The timeout value is 9012 ms. (org.apache.kafka.clients.NetworkClient)
---
state: long-running broker that has fallen out of sync
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T12:00:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: 'Readiness probe failed: kafka-2 has fallen out of sync on 6 of 56 partitions, such as t-0 with leader 1'}
changes:
  Pod/kafka-2 status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-12-20T18:40:00Z"}]
---
state: long-running pod that is no longer ready, without an event
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T12:00:00Z"}}}
changes:
  Pod/kafka-2 status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-12-20T18:40:00Z"}]
---
state: unready broker whose PVC is being deleted
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T12:00:00Z"}}}
changes:
  Pod/kafka-2 status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-12-20T18:40:00Z"}]
  PersistentVolumeClaim/data-kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}
---
state: controller that lags behind the metadata log
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T12:00:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: 'Readiness probe failed: kafka-2 has not caught up with the metadata log'}
changes:
  Pod/kafka-2 status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-12-20T18:40:00Z"}]
---
state: drain that waits for a broker that is out of sync
bundle: broker-draining
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,100\tIsr: 0,100\n"
---
state: drain that a cordoned broker blocks
bundle: broker-draining-one-pass
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,100\tIsr: 0,1,100\n"
changes:
  Pod/kafka-provision-7d4f9c-x2x4k: {status: {conditions: [{type: Initialized, status: "True"}], containerStatuses: [{name: mover, ready: false, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, message: "Everything is applied, except:\nOnly a cordoned broker could take a replica of t-0. Remove its cordoned.log.dirs setting, or add a broker."}}}]}}
---
state: drain whose batch takes long
bundle: broker-draining-one-pass
at: [kafka-provision-7d4f9c-x2x4k]
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2,100\tIsr: 0,1,100\tAdding Replicas: 2\tRemoving Replicas: 100\n"
log: still copying t-0 after 5 minutes. A copy ends only if rebalance.throttle exceeds the write rate and the receiving broker can reach the leader.
changes:
  Pod/kafka-provision-7d4f9c-x2x4k: {status: {containerStatuses: [{name: mover, ready: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}]}}
---
state: retention set by hand
bundle: one-topic
partitions: |
  Topic: notes Configs: min.insync.replicas=1,min.cleanable.dirty.ratio=0.5,cleanup.policy=compact,delete,retention.ms=-1
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2
---
state: retention set by hand, which an older provisioner will remove
bundle: one-topic-one-pass
partitions: |
  Topic: notes Configs: min.insync.replicas=1,min.cleanable.dirty.ratio=0.5,cleanup.policy=compact,delete,retention.ms=-1
  Topic: notes Partition: 0 Leader: 0 Replicas: 0,1 Isr: 0,1
  Topic: notes Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2
---
state: new cluster that the provisioner has not reached yet
bundle: one-topic
partitions: The cluster has no topics.
provisioner: '{version: 1, time: "2026-12-20T18:44:50Z", items: [{kind: cluster, name: kafka, state: waiting, code: kafka-unreachable}]}'
changes: {Deployment/kafka-provision: {status: {readyReplicas: 0}}}
---
state: automatic restore suspended by hand
bundle: self-restoring
changes: {CronJob/*: {spec: {suspend: true}}}
---
state: features that an upgrade from 3.9 has left off
bundle: one-topic
inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, features: {metadata.version: 21}}
---
state: features that are off in a cluster without a provisioner
inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, features: {metadata.version: 30, group.version: 1, transaction.version: 2}}
---
state: healthy with all features
inspect:
  quorum: {leader: 0, voters: [0, 1, 2]}
  features: {metadata.version: 30, group.version: 1, transaction.version: 2, share.version: 1, streams.version: 1, eligible.leader.replicas.version: 1}
---
state: healthy with room in heap and disk
usage:
  kafka-0: heap.total=536870912 heap.used=200000000 disk.total=10737418240 disk.used=8589934592 connections.listener.CLIENT=40 producerIds=12
---
state: healthy with an outdated and a damaged usage report
usage:
  kafka-0: heap.total=536870912 heap.used=530000000 time=1000
  kafka-1: heap.total=0 heap.used=1 disk.used=x producerIds
---
state: heap that producer ids fill
usage:
  kafka-0: heap.total=536870912 heap.used=480000000 producerIds=1100000 producerIds.topic.clicks=1099000 producerIds.topic.orders=1000
  kafka-1: heap.total=536870912 heap.used=300000000 producerIds=400000 producerIds.topic.clicks=399000
---
state: connections near the limits of a listener and an address
usage:
  kafka-0: connections.listener.CLIENT=95 connections.address.10.42.1.5=45 connections.address.10.42.1.6=50
elsewhere:
  - {kind: Pod, metadata: {name: shop-1, namespace: shop}, status: {phase: Running, podIP: 10.42.1.5}}
inspect:
  quorum: {leader: 0, voters: [0, 1, 2]}
  dynamicConfigs:
    - {broker: "", name: listener.name.client.max.connections, value: "100"}
    - {broker: "", name: max.connections.per.ip, value: "5000"}
    - {broker: "0", name: max.connections.per.ip, value: "50"}
    - {broker: "", name: max.connections.per.ip.overrides, value: "10.42.1.6:500"}
---
state: refused connections
at: [kafka-0]
log: |
  [2026-12-20 18:36:10,441] INFO Rejected connection from /10.42.1.4, address already has the configured maximum of 1000 connections. (kafka.network.DataPlaneAcceptor)
  [2026-12-20 18:44:10,441] INFO Rejected connection from /10.42.1.5, address already has the configured maximum of 1000 connections. (kafka.network.DataPlaneAcceptor)
---
state: almost full disk of a broker without a usage report
inspect:
  quorum: {leader: 0, voters: [0, 1, 2]}
  logDirs: [{broker: 1, disks: [{totalBytes: 10737418240, usableBytes: 1073741824, replicas: {page-views-0: 3000000000, page-views-1: 3000000000, orders-0: 3500000000}}]}]
---
state: exit on a full heap after an unrelated error
at: [kafka-0]
kafka: {restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3, reason: Error}}}
log: |
  [2026-12-20 18:40:10,441] ERROR Closing socket for 10.42.0.9:9092-10.42.1.5:54236-3-0 because of error (kafka.network.Processor)
  Terminating due to java.lang.OutOfMemoryError: GC overhead limit exceeded
---
state: broker that Kafka waits for is down after a power cut
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable."
partitions: "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
# Naming the bundle keeps tests from adding a problem to kafka-0, the only broker that can report the partitions.
state: two brokers wait with new disks
bundle: smallest
at: [kafka-1, kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
usage: {kafka-1: newDisk.waiting=1, kafka-2: newDisk.waiting=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
state: brokers lack the evidence for one election, and find conflicting logs in another
bundle: smallest
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable."
usage: {kafka-0: election.UNPROVEN.t-0=1 election.CONFLICT.t-1=1 election.REJECTED.recovered-0=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n\tTopic: t\tPartition: 1\tLeader: none\tReplicas: 1,2,0\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
state: running replica cannot be read for an election
bundle: smallest
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable."
usage: {kafka-0: election.UNREADABLE.t-1=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n\tTopic: t\tPartition: 1\tLeader: none\tReplicas: 1,2,0\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
state: Kafka rejects the election that a broker with a new disk holds
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
usage: {kafka-2: newDisk.waiting=1 election.REJECTED.t-0=1 election.REJECTED.t-1=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n\tTopic: t\tPartition: 1\tLeader: none\tReplicas: 1,2,0\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
state: both replicas of a partition have new disks
bundle: smallest
at: [kafka-1, kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
usage: {kafka-1: newDisk.waiting=1, kafka-2: newDisk.waiting=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: \tElr: 2\tLastKnownElr: 2\n"
---
state: all brokers wait with new disks
bundle: dedicated
at: [orders-brokers-0, orders-brokers-1, orders-brokers-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
usage: {orders-brokers-0: newDisk.waiting=1, orders-brokers-1: newDisk.waiting=1, orders-brokers-2: newDisk.waiting=1}
---
state: disk that hangs under a broker in the ISR
usage: {kafka-1: disk.waitMillis=14000 disk.syncMillis=2}
---
state: disk that has hung for two minutes without a failover
usage: {kafka-1: disk.waitMillis=120000 disk.syncMillis=2}
---
state: all disks have hung for two minutes
usage: {kafka-0: disk.waitMillis=120000, kafka-1: disk.waitMillis=120000, kafka-2: disk.waitMillis=120000}
---
state: first broker with a hung disk, on which queries time out
at: [kafka-0]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
unresponsive: [kafka-0]
log: |
  Shutting down because the disk of kafka-0 has not completed a write for 21 s.
partitions: "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 1,2\n"
quorum: "LeaderId: 1\nCurrentVoters: [0,1,2]\n"
---
state: broker that has shut down because its disk hangs
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: |
  Shutting down because the disk of kafka-1 has not completed a write for 21 s.
  [2026-12-20 18:42:10,441] INFO [BrokerServer id=1] shutting down (kafka.server.BrokerServer)
---
state: broker that keeps exiting because its disk hangs
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 74, reason: Error}}}
log: |
  Shutting down because the disk of kafka-1 has not completed a write for 21 s.
---
state: slow disk
usage: {kafka-1: disk.waitMillis=3000 disk.syncMillis=2400, kafka-2: disk.waitMillis=4000 disk.syncMillis=12}
---
state: producers that expire early
usage: {kafka-0: producerIds.expirationMillis=1350000 producerIds.expirationMillis.clicks=1350000}
---
state: listener at its connection limit
usage: {kafka-0: connections.listener.CLIENT=3000 connections.address.10.42.1.5=700}
---
state: timestamps that are ahead of the broker's clock
at: [kafka-0]
log: |
  [2026-12-20 18:44:10,000] ERROR [ReplicaManager broker=0] Error processing append operation on partition loans-0 (kafka.server.ReplicaManager)
  org.apache.kafka.common.errors.InvalidTimestampException: One or more records have been rejected due to invalid timestamp
---
state: timestamps that a broker rejects, whose clock is a year behind
at: [kafka-0]
usage: {kafka-0: time=1766256250}
log: |
  [2025-12-20 18:44:10,000] ERROR [ReplicaManager broker=0] Error processing append operation on partition loans-0 (kafka.server.ReplicaManager)
  org.apache.kafka.common.errors.InvalidTimestampException: One or more records have been rejected due to invalid timestamp
---
state: healthy an hour after timestamps were rejected
at: [kafka-0]
log: |
  [2026-12-20 17:44:10,000] ERROR [ReplicaManager broker=0] Error processing append operation on partition loans-0 (kafka.server.ReplicaManager)
  org.apache.kafka.common.errors.InvalidTimestampException: One or more records have been rejected due to invalid timestamp
---
state: all disks full
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: "java.io.IOException: No space left on device"
---
state: healthy with the pods that a reboot has left behind
bundle: topics
changes:
  Pod/kafka-provision-5d8f7-zold1:
    apiVersion: v1
    kind: Pod
    metadata: {name: kafka-provision-5d8f7-zold1, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-5d8f7}]}
    spec: {nodeName: node-1}
    status: {phase: Failed, reason: Terminated, message: Pod was terminated in response to imminent node shutdown.}
  Pod/kafka-provision-5d8f7-zold2:
    apiVersion: v1
    kind: Pod
    metadata: {name: kafka-provision-5d8f7-zold2, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-5d8f7}]}
    spec: {nodeName: node-1}
    status: {phase: Succeeded}
---
state: healthy with declared volumes
bundle: volumes
---
state: missing directory of a declared volume
bundle: volumes
at: [kafka-0]
format: {state: {waiting: {reason: PodInitializing}}}
events:
  - {reason: FailedMount, message: 'MountVolume.NewMounter initialization failed for volume "kafka.data-kafka-0.0" : path "/mnt/kafka/kafka/data-kafka-0" does not exist'}
---
state: declared volumes were not applied
bundle: volumes
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolume/*: null
  PersistentVolumeClaim/*: {spec: {storageClassName: kafka-k3s-declared, volumeName: null}, status: {phase: Pending}}
---
state: declared volume of a deleted PVC
bundle: volumes
at: [kafka-2]
unscheduled: "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims."
changes:
  PersistentVolume/*: {status: {phase: Released}}
  PersistentVolumeClaim/data-kafka-2: {spec: {storageClassName: kafka-k3s-declared, volumeName: null}, status: {phase: Pending}}
---
state: declared volume after kubectl replace
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-2: {status: {phase: Lost}}
  PersistentVolume/*: {status: {phase: Available}}
---
state: declared volume of a Lost PVC has the uid of another PVC
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-2: {status: {phase: Lost}}
  PersistentVolume/*: {status: {phase: Released}}
---
state: declared volume of a Lost PVC was deleted
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-2: {status: {phase: Lost}}
  PersistentVolume/*: null
---
state: declared volumes of all PVCs were deleted
bundle: volumes
changes:
  PersistentVolumeClaim/*: {status: {phase: Lost}}
  PersistentVolume/*: null
---
state: declared volume of a Lost PVC is reserved for another name
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-2: {status: {phase: Lost}}
  PersistentVolume/*: {spec: {claimRef: {name: other}}}
---
state: declared node has another hostname label
bundle: volumes
at: [kafka-2]
unscheduled: "0/3 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity."
changes:
  Node/node-3: {metadata: {labels: {kubernetes.io/hostname: 192.0.2.3}}}
---
state: declared node is mistyped or has not joined
bundle: volumes
at: [kafka-2]
unscheduled: "0/3 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity."
changes:
  Node/node-3: null
---
state: declared node was corrected after the PVC was bound
bundle: volumes
at: [kafka-2]
unscheduled: "0/3 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity."
changes:
  PersistentVolumeClaim/data-kafka-2: {spec: {volumeName: mistyped}}
  PersistentVolume/mistyped:
    kind: PersistentVolume
    metadata: {name: mistyped}
    spec:
      local: {path: /mnt/kafka/kafka/data-kafka-2}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node3]}]}]}}
---
state: declared hostname belongs to a cordoned node of another name
bundle: volumes
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity."
changes:
  Node/node-3: null
  Node/shed: {kind: Node, metadata: {name: shed, labels: {kubernetes.io/hostname: node-3}}, spec: {unschedulable: true}}
---
state: PVC of a declared volume is being deleted
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-2: {metadata: {deletionTimestamp: '2026-12-20T18:40:00Z'}}
---
state: declared directory is also a volume with the policy Delete
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {volumeName: pvc-2}}
  PersistentVolume/pvc-2:
    kind: PersistentVolume
    metadata: {name: pvc-2}
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: {namespace: kafka, name: data-kafka-1}
      local: {path: /var/lib/rancher/k3s/storage/pvc-d4f87f4b-07e1-40b4-a7b1-2f0721340d7c_kafka_data-kafka-1}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}
    status: {phase: Bound}
---
state: declared directory is also a retained volume
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {volumeName: pvc-2}}
  PersistentVolume/pvc-2:
    kind: PersistentVolume
    metadata: {name: pvc-2}
    spec:
      persistentVolumeReclaimPolicy: Retain
      claimRef: {namespace: kafka, name: data-kafka-1}
      local: {path: /var/lib/rancher/k3s/storage/pvc-d4f87f4b-07e1-40b4-a7b1-2f0721340d7c_kafka_data-kafka-1}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}
    status: {phase: Bound}
---
state: pod has not moved to its declared directory
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-0: {spec: {volumeName: pvc-1}}
  PersistentVolume/pvc-1:
    kind: PersistentVolume
    metadata: {name: pvc-1}
    spec:
      persistentVolumeReclaimPolicy: Retain
      claimRef: {namespace: kafka, name: data-kafka-0}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-0}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}
    status: {phase: Bound}
  PersistentVolume/earlier:
    kind: PersistentVolume
    metadata: {name: earlier}
    spec:
      persistentVolumeReclaimPolicy: Retain
      claimRef: {namespace: kafka, name: data-kafka-0}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-0}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}
    status: {phase: Available}
---
state: declared directories of an earlier cluster
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-0: {spec: {volumeName: pvc-1}}
  PersistentVolume/pvc-1:
    kind: PersistentVolume
    metadata: {name: pvc-1}
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: {namespace: kafka, name: data-kafka-0}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-0}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}
    status: {phase: Bound}
  PersistentVolumeClaim/data-kafka-1: {spec: {volumeName: pvc-2}}
  PersistentVolume/pvc-2:
    kind: PersistentVolume
    metadata: {name: pvc-2}
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: {namespace: kafka, name: data-kafka-1}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-1}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}
    status: {phase: Bound}
  PersistentVolumeClaim/data-kafka-2: {spec: {volumeName: pvc-3}}
  PersistentVolume/pvc-3:
    kind: PersistentVolume
    metadata: {name: pvc-3}
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: {namespace: kafka, name: data-kafka-2}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-2}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}]}}
    status: {phase: Bound}
---
state: declared directories of two clusters
bundle: volumes
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {volumeName: pvc-2}}
  PersistentVolume/pvc-2:
    kind: PersistentVolume
    metadata: {name: pvc-2}
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: {namespace: kafka, name: data-kafka-1}
      local: {path: /var/lib/rancher/k3s/storage/pvc-0b7c2e94-61af-4d38-9c55-e3a8f1d07b26_kafka_data-kafka-1}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}
    status: {phase: Bound}
---
state: TLS client on a plaintext listener
at: [kafka-1]
log: |
  [2026-12-20 18:44:10,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295618 larger than 104857600)
  [2026-12-20 18:44:20,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295618 larger than 104857600)
  [2026-12-20 18:44:50,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295618 larger than 104857600)
---
state: HTTP client on a Kafka listener
at: [kafka-1]
log: |
  [2026-12-20 18:44:10,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1195725856 larger than 104857600)
  [2026-12-20 18:44:20,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1195725856 larger than 104857600)
  [2026-12-20 18:44:50,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1195725856 larger than 104857600)
---
state: proxy that sends the PROXY protocol
at: [kafka-1]
log: |
  [2026-12-20 18:44:10,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 218762506 larger than 104857600)
  [2026-12-20 18:44:20,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 218762506 larger than 104857600)
  [2026-12-20 18:44:50,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 218762506 larger than 104857600)
---
state: request above the size limit
at: [kafka-1]
log: |
  [2026-12-20 18:44:10,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 157286500 larger than 104857600)
  [2026-12-20 18:44:20,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 157286500 larger than 104857600)
  [2026-12-20 18:44:50,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 157286500 larger than 104857600)
---
state: one invalid request of a port scanner
at: [kafka-1]
log: |
  [2026-12-20 18:44:50,890] WARN [SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /10.42.1.23 (channelId=10.42.0.8:9092-10.42.1.23:51312-5-6); closing connection (org.apache.kafka.common.network.Selector)
  org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295618 larger than 104857600)
---
state: PKCS#1 key
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:44:43,914] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  org.apache.kafka.common.KafkaException: The certificate in /etc/kafka-k3s-tls is refused: tls.key is not a PKCS#8 key
  Caused by: org.apache.kafka.common.errors.InvalidConfigurationException: Private key could not be loaded
  Caused by: java.security.InvalidKeyException: IOException : algid parse error, not a sequence
---
state: PKCS#1 key in a pod without the agent
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:44:43,914] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  org.apache.kafka.common.errors.InvalidConfigurationException: Invalid PEM keystore configs
  Caused by: org.apache.kafka.common.errors.InvalidConfigurationException: Private key could not be loaded
  Caused by: java.security.InvalidKeyException: IOException : algid parse error, not a sequence
---
state: encrypted key
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error}}}
log: |
  [2026-12-20 18:44:43,914] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  org.apache.kafka.common.KafkaException: The certificate in /etc/kafka-k3s-tls is refused: tls.key is not a PKCS#8 key
  Caused by: org.apache.kafka.common.errors.InvalidConfigurationException: Private key could not be loaded
  Caused by: java.security.InvalidKeyException: IOException : DerValue.getBigIntegerInternal, not expected 48
---
state: exporter that does not tolerate a taint
bundle: secured
changes:
  Pod/orders-exporter-7d4f9c-x2x4k:
    spec: {nodeName: null}
    status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", message: "0/3 nodes are available: 3 node(s) had untolerated taint {workload: streaming}."}]}
---
state: no right to read logs
denied: pods/log
---
state: no right to list nodes
denied: nodes
---
state: Kafka fails to list its topics and disks
inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, topics: failed, logDirs: failed}
---
state: damaged replicas on two brokers
usage:
  kafka-0: scrub.completed=0 damage.BATCH.orders.placed-0=96 damage.UNREADABLE.__consumer_offsets-7=0
  kafka-1: scrub.completed=1797700000 damage.GAP.orders.placed-0=96 repair.orders.placed-0=1
---
state: broker that is held back with a damaged time index
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-2: scrub.completed=0 hold.DAMAGE=1 damage.TIME_INDEX.t-0=0}
---
state: controller that is held back with a damaged snapshot
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-2: scrub.completed=0 hold.DAMAGE=1 damage.SNAPSHOT.__cluster_metadata-0=7200}
---
state: damaged metadata in a running pod
usage: {kafka-2: scrub.completed=0 damage.BATCH.__cluster_metadata-0=12}
---
state: damaged metadata of the only controller
bundle: single
usage: {dev-0: scrub.completed=0 damage.BATCH.__cluster_metadata-0=12}
---
state: damaged metadata that crashes Kafka, during a slow restart
at: [kafka-2]
kafka:
  restartCount: 3
  state: {running: {startedAt: "2026-12-20T18:44:40Z"}}
  lastState: {terminated: {exitCode: 1, startedAt: "2026-12-20T18:44:00Z", finishedAt: "2026-12-20T18:44:05Z"}}
usage: {kafka-0: scrub.completed=0, kafka-1: scrub.completed=0}
log: |
  [2026-12-20 18:44:04,000] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1710213, computed crc = 3370412)
---
state: long start after a fixed crash loop
at: [kafka-2]
kafka:
  restartCount: 4
  state: {running: {startedAt: "2026-12-20T18:42:30Z"}}
  lastState: {terminated: {exitCode: 1, startedAt: "2026-12-20T18:42:00Z", finishedAt: "2026-12-20T18:42:20Z", message: No space left on device}}
---
state: two of three disks full without the agent
bundle: without-agent
at: [kafka-0, kafka-2]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: |
  kafka-0 cannot start: No space left on device. Kafka needs 64 MiB free in /var/lib/kafka/data.
  See: mvn kafka-k3s:explain -Dpage=full-disks
---
state: crash loop with exit code 0
at: [kafka-2]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 0}}}
---
state: deleted PVC while another broker has damage
changes: {PersistentVolumeClaim/data-kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:40:00Z"}}}
usage: {kafka-0: scrub.completed=0 damage.BATCH.t-0=96}
---
state: copy that cannot finish in an older bundle
at: [kafka-2]
log: |
  [2026-12-20 18:44:58,000] ERROR [ReplicaFetcher replicaId=2, leaderId=0, fetcherId=0] Found invalid messages during fetch for partition t-0 offset 0 (kafka.server.ReplicaFetcherThread)
---
state: copy that cannot finish before the leader is verified
at: [kafka-2]
usage: {kafka-0: scrub.completed=0}
log: |
  [2026-12-20 18:44:58,000] ERROR [ReplicaFetcher replicaId=2, leaderId=0, fetcherId=0] Found invalid messages during fetch for partition t-0 offset 0 (kafka.server.ReplicaFetcherThread)
---
state: zeroed batch header
at: [kafka-0]
log: |
  [2026-12-20 18:44:58,000] ERROR [ReplicaManager broker=0] Error processing fetch with max size 1048576 from consumer on partition t-0 (kafka.server.ReplicaManager)
  org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record overhead (14) in file /var/lib/kafka/data/kraft/t-0/00000000000000000000.log.
---
state: truncation of committed records
at: [kafka-1]
log: |
  [2026-12-20 18:40:00,000] WARN [UnifiedLog partition=t-0, dir=/var/lib/kafka/data/kraft] Truncating t-0 to offset 96 below high watermark 2912 (org.apache.kafka.storage.internals.log.UnifiedLog)
  [2026-12-20 18:40:00,000] INFO [UnifiedLog partition=t-1, dir=/var/lib/kafka/data/kraft] Truncating to offset 96 (org.apache.kafka.storage.internals.log.UnifiedLog)
---
state: disk of another installation
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-2: hold.FOREIGN_DISK.kafka-0=1 hold.FOREIGN_DISK.kafka-1=1}
---
state: broker that compares its logs
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
usage: {kafka-2: hold.COMPARING=1}
---
state: short log without automatic recovery, after a restart by the startup probe
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}, restartCount: 1, lastState: {terminated: {exitCode: 143}}}
usage: {kafka-0: automaticRecovery=0, kafka-2: hold.SHORT_LOG.t-0=1 automaticRecovery=0}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: short log without another running replica
bundle: smallest
at: [kafka-1, kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-1: newDisk.waiting=1, kafka-2: hold.SHORT_LOG.t-0=1}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: \tElr: 2\n"
---
state: clock that is far ahead
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage:
  kafka-0: clock.offsetMillis.kafka-1.kafka=3 clock.offsetMillis.kafka-2.kafka=-2592000000
  kafka-2: time=1800384300 age=0 clock.held=1 clock.offsetMillis.kafka-0.kafka=2592000000 clock.offsetMillis.kafka-1.kafka=2591999998
---
state: clock that has stepped back, in a saved report
usage:
  kafka-2: time=1797791700 automaticRecovery=0 clock.steppedBackMillis=600000 clock.offsetMillis.kafka-0.kafka=-600000 clock.offsetMillis.kafka-1.kafka=-600000
---
state: damage while all clocks are a week behind
usage: {kafka-0: time=1797187500 age=3 scrub.completed=0 damage.BATCH.t-0=1, kafka-1: time=1797187500 age=3, kafka-2: time=1797187500 age=3}
---
state: healthy with clocks that differ by a minute, and with the old report of a paused machine
usage:
  kafka-1: time=1797788700 age=3600
  kafka-2: time=1797792360 age=0 clock.offsetMillis.kafka-0.kafka=60000 clock.offsetMillis.kafka-1.kafka=60000
---
state: node that drops large packets, with full ISRs
bundle: smallest
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\tElr: \n\tTopic: t\tPartition: 1\tLeader: 2\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \n"
links:
  kafka-0: {kafka-2: LARGE_PACKETS_LOST}
  kafka-1: {kafka-2: LARGE_PACKETS_LOST}
  kafka-2: {kafka-0: LARGE_PACKETS_LOST, kafka-1: LARGE_PACKETS_LOST}
---
state: node with CoreDNS that accepts no connections
bundle: smallest
dns: [node-3]
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 0,1,2\tIsr: 2\tElr: 1\n"
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
---
state: node that accepts no connections, without ELR
bundle: smallest
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 0,1,2\tIsr: 2\tElr: \n"
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
---
state: node that is cut off while the partitions are unknown
bundle: smallest
quorum: "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum) timed out\n"
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
---
state: node that is cut off, whose ready broker is queried first
bundle: smallest
unresponsive: [kafka-0]
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 1,2\tElr: \n"
links:
  kafka-0: {kafka-1: UNREACHABLE, kafka-2: UNREACHABLE}
  kafka-1: {kafka-0: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE}
---
state: node that is cut off while another controller starts
bundle: smallest
at: [kafka-0]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
---
state: one broken link
bundle: smallest
links:
  kafka-1: {kafka-2: UNREACHABLE}
  kafka-2: {kafka-1: UNREACHABLE}
---
state: no pod reaches another node, or CoreDNS
bundle: smallest
quorum: "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum) timed out\njava.net.UnknownHostException: Temporary failure in name resolution\n"
links:
  kafka-0: {kafka-1: UNREACHABLE, kafka-2: UNREACHABLE}
  kafka-1: {kafka-0: UNREACHABLE, kafka-2: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
---
state: first deployment on a broken pod network
bundle: smallest
format: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
links:
  kafka-0: {kafka-1: UNREACHABLE, kafka-2: UNREACHABLE}
  kafka-1: {kafka-0: UNREACHABLE, kafka-2: UNREACHABLE}
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
---
state: firewall that rejects the ports of Kafka
bundle: smallest
links:
  kafka-0: {kafka-2: PORT_CLOSED}
  kafka-1: {kafka-2: PORT_CLOSED}
---
state: edited NetworkPolicy that blocks the probes of ready pods
bundle: smallest
changes: {NetworkPolicy/kafka: {spec: {ingress: []}}}
links:
  kafka-0: {kafka-1: PORT_CLOSED, kafka-2: PORT_CLOSED}
  kafka-1: {kafka-0: PORT_CLOSED, kafka-2: PORT_CLOSED}
  kafka-2: {kafka-0: PORT_CLOSED, kafka-1: PORT_CLOSED}
---
state: failed probes of a dead node
bundle: smallest
unreachable: [kafka-2]
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
---
state: failed probes of a frozen pod, which cannot reach itself
bundle: smallest
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
links:
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
  kafka-2: {kafka-2: UNREACHABLE}
---
state: failed probes of a starting pod
bundle: smallest
at: [kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
links:
  kafka-0: {kafka-2: PORT_CLOSED}
  kafka-1: {kafka-2: PORT_CLOSED}
---
state: healthy although a report still has a repaired link
bundle: smallest
links: {}
usage: {kafka-0: network.UNREACHABLE.kafka-2.kafka=9, kafka-2: network.UNREACHABLE.kafka-0.kafka=9}
---
state: broken link in saved reports
bundle: smallest
links: saved
usage: {kafka-0: network.UNREACHABLE.kafka-2.kafka=9, kafka-1: network.UNREACHABLE.kafka-2.kafka=1, kafka-2: network.OK.kafka-0.kafka=9}
---
state: query of the quorum that only times out
bundle: smallest
quorum: "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum) timed out\n"
---
state: node with a broker and a dedicated controller that is cut off
bundle: dedicated
links:
  orders-brokers-0: {orders-brokers-2: UNREACHABLE}
  orders-brokers-1: {orders-brokers-2: UNREACHABLE}
  orders-brokers-2: {orders-brokers-0: UNREACHABLE, orders-brokers-1: UNREACHABLE}
---
state: recovery that cuts off torn segments, whose errors look like those of damaged metadata
at: [kafka-2]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:44:34,273] WARN Found invalid messages in log segment /var/lib/kafka/data/kraft/t-0/00000000000000000000.log at byte offset 1574. (org.apache.kafka.storage.internals.log.LogSegment)
  org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1072396978, computed crc = 2332983261)
  [2026-12-20 18:44:34,273] WARN Found invalid messages in log segment /var/lib/kafka/data/kraft/t-1/00000000000000000000.log at byte offset 1574. (org.apache.kafka.storage.internals.log.LogSegment)
  org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1072396978, computed crc = 2332983261)
  [2026-12-20 18:44:34,273] WARN Found invalid messages in log segment /var/lib/kafka/data/kraft/t-2/00000000000000000000.log at byte offset 1574. (org.apache.kafka.storage.internals.log.LogSegment)
  org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1072396978, computed crc = 2332983261)
---
state: held broker, while the first replica is on a node that is down and its pod looks started
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
changes:
  Node/node-1: {status: {conditions: [{type: Ready, status: "Unknown", lastTransitionTime: "2026-12-20T18:41:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-0: {status: {conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: kafka, started: true, state: {running: {startedAt: "2026-12-20T18:34:11Z"}}}]}}
usage: {kafka-1: hook.log-comparison=1, kafka-2: hold.SHORT_LOG.t-0=1 holdSeconds.SHORT_LOG=200}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: held broker with older defaults, while the first replica is ready on a node that does not respond
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
unreachable: [kafka-0]
usage: {kafka-2: hold.SHORT_LOG.t-0=1}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: election that waits for a held broker
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
changes: {Pod/kafka-0: {metadata: {deletionTimestamp: "2026-12-20T18:46:00Z"}}}
usage: {kafka-1: hook.log-comparison=1 election.HELD_REPLICA.t-0=1, kafka-2: hold.SHORT_LOG.t-0=1 holdSeconds.SHORT_LOG=200}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: broker that has just been held without automatic recovery, with all nodes back
bundle: smallest
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage:
  kafka-0: automaticRecovery=0 hook.log-comparison=1
  kafka-2: automaticRecovery=0 age=5 hold.SHORT_LOG.t-0=1 holdSeconds.SHORT_LOG=15
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: new disk with the start of its hold, after a restart by the startup probe
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}, restartCount: 1, lastState: {terminated: {exitCode: 143}}}
usage: {kafka-2: newDisk.waiting=1 holdSeconds.NEW_DISK=200}
---
state: brokers that compare their logs after a slow load
bundle: smallest
at: [kafka-1, kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage:
  kafka-1: hold.COMPARING=1 holdSeconds.COMPARING=20 failing.replica-report=240
  kafka-2: hold.COMPARING=1 holdSeconds.COMPARING=5 failing.replica-report=130
---
state: disk of another installation, with an override
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-2: hold.FOREIGN_DISK.kafka-0=1 holdSeconds.FOREIGN_DISK=290}
---
state: only broker held for damage, with an override
bundle: single
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {dev-0: scrub.completed=0 hold.DAMAGE=1 holdSeconds.DAMAGE=290 damage.TIME_INDEX.t-0=0}
---
state: clock that is far ahead, with an override
at: [kafka-2]
kafka: {started: false, state: {running: {startedAt: "2026-12-20T18:40:00Z"}}}
usage: {kafka-2: time=1800384300 age=0 clock.held=1 holdSeconds.CLOCK=290 clock.offsetMillis.kafka-0.kafka=2592000000}
---
state: damage in a terminating pod
bundle: smallest
changes: {Pod/kafka-2: {metadata: {deletionTimestamp: "2026-12-20T18:46:00Z"}}}
usage: {kafka-2: scrub.completed=0 damage.BATCH.t-0=96}
---
state: broker that is unready while it repairs its replica, and whose clock has stepped back
bundle: smallest
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
usage: {kafka-2: scrub.completed=0 damage.BATCH.t-0=96 repair.t-0=1 automaticRecovery=0 clock.steppedBackMillis=60000}
---
state: broker that is unready while it repairs its replica
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 repairs its replica of t-0"}]
usage: {kafka-2: scrub.completed=0 damage.BATCH.t-0=96 repair.t-0=1}
---
state: repair that only the readiness probe shows
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:30:00Z"}}}
log: "[2026-12-20 18:31:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 repairs its replica of t-0"}]
---
state: failing tasks and missed hooks
usage:
  kafka-0: failing.scrubber=600 hook.log-comparison=0 hook.index-check=0 hook.transaction-markers=1
  kafka-1: failing.scrubber=130 hook.log-comparison=0 hook.transaction-markers=0 hook.of-a-later-release=0
---
state: offline partition while the log comparison is off
bundle: smallest
at: [kafka-2]
unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable."
usage: {kafka-0: hook.log-comparison=0}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: recovery that has cut off a tail of zeros
at: [kafka-0]
log: |
  [2026-12-20 18:44:58,000] WARN Found invalid messages in log segment /var/lib/kafka/data/kraft/t-0/00000000000000000000.log at byte offset 1574. (org.apache.kafka.storage.internals.log.LogSegment)
  org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record overhead (14) in file /var/lib/kafka/data/kraft/t-0/00000000000000000000.log.
---
state: container that is killed after a recovery that has cut off a torn segment
at: [kafka-2]
kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137}}}
log: |
  [2026-12-20 18:44:34,273] WARN Found invalid messages in log segment /var/lib/kafka/data/kraft/t-0/00000000000000000000.log at byte offset 1574. (org.apache.kafka.storage.internals.log.LogSegment)
  org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1072396978, computed crc = 2332983261)
---
state: CoreDNS replica on a failed node that Kubernetes has not noticed yet
unreachable: [kafka-2]
dns: [node-2, node-3]
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
quorum: "java.net.UnknownHostException: kubernetes.default.svc: Try again\nLeaderId: 0\nCurrentVoters: [0,1,2]\n"
---
state: failed lookups and a failed node without CoreDNS
unreachable: [kafka-2]
dns: [node-2]
partitions: "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
quorum: "java.net.UnknownHostException: kubernetes.default.svc: Try again\nLeaderId: 0\nCurrentVoters: [0,1,2]\n"
---
state: broker that logged an error while it stopped for its clock
at: [kafka-1]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 75, reason: Error}}}
log: |
  java.io.IOException: Client was shutdown before response was read
---
state: killed broker whose termination message is the end of its log
at: [kafka-1]
kafka: {restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: Error, message: "ition=t-0] Rolled new log segment at offset 750 in 2 ms."}}}
---
state: failed file system that the agent takes for a damaged snapshot
at: [kafka-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 1}}}
usage: {kafka-1: disk.failing=1 scrub.completed=0 hold.DAMAGE=1 damage.SNAPSHOT.__cluster_metadata-0=7200}
---
state: failed file system that an older agent takes for a damaged snapshot
at: [kafka-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 1}}}
usage: {kafka-1: scrub.completed=0 hold.DAMAGE=1 damage.SNAPSHOT.__cluster_metadata-0=7200}
previous: |
  [2026-12-20 18:43:50,444] ERROR Encountered fatal fault: Unexpected error in raft IO thread (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  org.apache.kafka.common.errors.KafkaStorageException: Error while appending records to __cluster_metadata-0 in dir /var/lib/kafka/data/kraft
  Caused by: java.io.IOException: Input/output error
---
state: failed file system without a readable meta.properties
at: [kafka-1]
kafka: {restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
log: |
  kafka-1 cannot write to its disk: java.nio.file.FileSystemException: /var/lib/kafka/data/kraft/disk-probe: Input/output error
  [2026-12-20 18:44:05,456] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
  java.lang.RuntimeException: No readable meta.properties files found.
---
state: test write that fails for lack of a permission
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
usage: {kafka-1: disk.failing=1}
log: |
  kafka-1 cannot write to its disk: java.nio.file.AccessDeniedException: /var/lib/kafka/data/kraft/disk-probe
---
state: writes to many partitions that sync
bundle: smallest
usage:
  kafka-0: traffic.bytesIn=500000 produce.count=6700 produce.micros=87000 sync.count=60000 sync.micros=2200 sync.busyPercent=223 sync.cpuWaitPercent=225
  kafka-1: traffic.bytesIn=500000 produce.count=6700 produce.micros=87000 sync.count=60000 sync.micros=2200 sync.busyPercent=223 sync.cpuWaitPercent=225
  kafka-2: traffic.bytesIn=500000 produce.count=6700 produce.micros=87000 sync.count=60000 sync.micros=2200 sync.busyPercent=223 sync.cpuWaitPercent=225
---
state: failing disk of a broker that is needed for writes
usage: {kafka-1: disk.failing=1}
partitions: "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: recovery after the reboot that has repaired a file system
at: [kafka-1]
kafka: {restartCount: 4, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 255, reason: Unknown}}}
usage: {kafka-1: start.logs.total=6 start.logs.loaded=0 start.bytes.total=4617089843 start.bytes.loaded=0 start.seconds=0}
previous: |
  kafka-1 cannot write to its disk: java.nio.file.FileSystemException: /var/lib/kafka/data/kraft/disk-probe: Input/output error
---
state: long recovery after a kill, with unrelated errors
at: [kafka-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:25:00Z"}}, lastState: {terminated: {exitCode: 137, reason: Error}}}
usage: {kafka-1: start.logs.total=6 start.logs.loaded=4 start.bytes.total=4617089843 start.bytes.loaded=3221225472 start.seconds=1150}
log: |
  [2026-12-20 18:44:41,000] ERROR Error getting JMX attribute 'Value' (org.apache.kafka.common.metrics.JmxReporter)
  java.lang.NullPointerException
  [2026-12-20 18:44:46,000] ERROR Error getting JMX attribute 'Value' (org.apache.kafka.common.metrics.JmxReporter)
  java.lang.NullPointerException
  [2026-12-20 18:44:51,000] ERROR Error getting JMX attribute 'Value' (org.apache.kafka.common.metrics.JmxReporter)
  java.lang.NullPointerException
---
state: long recovery of an older bundle
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:10:00Z"}}}
log: |
  [2026-12-20 18:10:20,000] INFO Recovering 6 logs from /var/lib/kafka/data/kraft since no clean shutdown file was found (kafka.log.LogManager)
  [2026-12-20 18:40:00,000] INFO Completed load of Log(dir=/var/lib/kafka/data/kraft/big-3) with 1 segments in 180000ms (4/6 completed in /var/lib/kafka/data/kraft) (kafka.log.LogManager)
---
state: stalled recovery of an older bundle
at: [kafka-1]
kafka: {state: {running: {startedAt: "2026-12-20T18:10:00Z"}}}
log: |
  [2026-12-20 18:10:20,000] INFO Recovering 6 logs from /var/lib/kafka/data/kraft since no clean shutdown file was found (kafka.log.LogManager)
---
state: recovery that the startup probe of an older bundle has killed
at: [kafka-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}, lastState: {terminated: {exitCode: 137, finishedAt: "2026-12-20T18:43:59Z"}}}
events: [{reason: Killing, message: "Container kafka failed startup probe, will be restarted"}]
previous: |
  [2026-12-20 18:40:00,000] INFO Completed load of Log(dir=/var/lib/kafka/data/kraft/big-3) with 1 segments in 180000ms (4/6 completed in /var/lib/kafka/data/kraft) (kafka.log.LogManager)
  [2026-12-20 18:43:10,000] INFO Terminating process due to signal SIGTERM (org.apache.kafka.common.utils.LoggingSignalHandler)
  [2026-12-20 18:43:11,000] ERROR [BrokerServer id=1] Fatal error during broker startup. Prepare to shutdown (kafka.server.BrokerServer)
  java.lang.NullPointerException
log: |
  [2026-12-20 18:44:20,000] INFO Recovering 6 logs from /var/lib/kafka/data/kraft since no clean shutdown file was found (kafka.log.LogManager)
---
state: stalled recovery that the liveness probe has ended
at: [kafka-1]
kafka: {restartCount: 1, state: {running: {startedAt: "2026-12-20T18:44:50Z"}}, lastState: {terminated: {exitCode: 137, finishedAt: "2026-12-20T18:44:49Z"}}}
events: [{reason: Killing, message: "Container kafka failed liveness probe, will be restarted"}]
previous: |
  [2026-12-20 18:26:20,000] INFO Recovering 6 logs from /var/lib/kafka/data/kraft since no clean shutdown file was found (kafka.log.LogManager)
---
state: held broker whose startup probe has given way to the liveness probe
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:29:30Z"}}}
usage: {kafka-2: newDisk.waiting=1 holdSeconds.NEW_DISK=920}
---
state: broker that copies partitions long after a burst of warnings
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:35:00Z"}}}
events:
  - {reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 1 of 2 partitions\n"}
usage: {kafka-2: traffic.replicationBytesIn=20971520}
log: |
  [2026-12-20 18:36:04,444] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)
  [2026-12-20 18:37:04,444] WARN Connection to node 1 could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:37:05,444] WARN Connection to node 1 could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
  [2026-12-20 18:37:06,444] WARN Connection to node 1 could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)
partitions: |
  Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1
  Topic: t Partition: 1 Leader: 0 Replicas: 0,1,2 Isr: 0,1,2
options: |
  {"brokers":[{"broker":0,"logDirs":[{"partitions":[{"partition":"t-0","size":4294967296},{"partition":"t-1","size":104857600}]}]},{"broker":2,"logDirs":[{"partitions":[{"partition":"t-0","size":1073741824},{"partition":"t-1","size":104850000}]}]}]}
---
state: formed cluster without the agent
bundle: without-agent
---
state: empty disk without the agent
bundle: without-agent
at: [kafka-2]
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "kafka-2 has an empty metadata disk, and the cluster has already formed.\n"}}}
---
state: empty disk of the last leader without the agent
bundle: without-agent
at: [kafka-2]
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "kafka-2 has an empty metadata disk, and the cluster has already formed.\n"}}}
partitions: "\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 0,1,2\tIsr: \tElr: 2\n"
---
state: two empty disks without the agent
bundle: without-agent
at: [kafka-1, kafka-2]
exec: timeout
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "kafka-2 has an empty metadata disk, and the cluster has already formed.\n"}}}
---
state: agent that was turned off during a hold
bundle: without-agent
at: [kafka-2]
format: {restartCount: 4, state: {terminated: {exitCode: 1, reason: Error, message: "The agent was holding kafka-2 back, because its start could erase records.\n"}}}
---
state: OOMKilled init container
format: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}
---
state: node down, with a Longhorn volume
changes:
  Node/node-3: {metadata: {labels: {topology.topolvm.io/node: node-3}}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:20:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}]}}
  PersistentVolume/pvc-3: {kind: PersistentVolume, metadata: {name: pvc-3}, spec: {csi: {driver: driver.longhorn.io}}}
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: node down, with a strict-local Longhorn volume
changes:
  Node/node-3: {metadata: {labels: {topology.topolvm.io/node: node-3}}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:20:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}]}}
  PersistentVolume/pvc-3: {kind: PersistentVolume, metadata: {name: pvc-3}, spec: {csi: {driver: driver.longhorn.io, volumeAttributes: {dataLocality: strict-local}}}}
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: node down, with a CSI volume on its own disk
changes:
  Node/node-3: {metadata: {labels: {topology.topolvm.io/node: node-3}}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:20:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}]}}
  PersistentVolume/pvc-3: {kind: PersistentVolume, metadata: {name: pvc-3}, spec: {csi: {driver: topolvm.io}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.topolvm.io/node, operator: In, values: [node-3]}]}]}}}}
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: node down, with a hostPath volume
changes:
  Node/node-3: {metadata: {labels: {topology.topolvm.io/node: node-3}}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: "2026-12-20T18:20:00Z", message: Kubelet stopped posting node status.}]}}
  Pod/kafka-2: {status: {conditions: [{type: Ready, status: "False"}]}}
  PersistentVolume/pvc-3: {kind: PersistentVolume, metadata: {name: pvc-3}, spec: {hostPath: {path: /data}}}
partitions: "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
---
state: fenced broker whose pod stays ready, without the agent
bundle: without-agent
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
---
state: fenced broker that is queried first, and does not answer, without the agent
bundle: without-agent
unresponsive: [kafka-0]
quorum: "LeaderId: 1\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 0,1,2\tIsr: 1,2\n"
options: "0  kafka-0.kafka  9092  null  fenced  broker\n"
---
state: fenced broker whose probe reports a catch-up, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 1 of 1 partitions"}]
---
state: fenced broker that has just started, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:44:00Z"}}}
log: "[2026-12-20 18:44:20,444] INFO Kafka Server started"
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 1 of 1 partitions"}]
---
state: hung disk of a pod that stays ready, without the agent
bundle: without-agent
blocked: [kafka-2]
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
---
state: hung disk that the probe has noticed, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
blocked: [kafka-2]
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
---
state: busy disk of a broker that catches up, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
blocked: [kafka-2]
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 copies 1 of 1 partitions"}]
---
state: second disk without checkpoints, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has written no checkpoint for 15 seconds. One of its disks may hang."}]
---
state: isolated broker that the probe has noticed, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
links:
  kafka-2: {kafka-0: UNREACHABLE, kafka-1: UNREACHABLE}
  kafka-0: {kafka-2: UNREACHABLE}
  kafka-1: {kafka-2: UNREACHABLE}
---
state: frozen process that the probe has noticed, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
partitions: "Topic: t\tConfigs: min.insync.replicas=2\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\n"
options: "2  kafka-2.kafka  9092  null  fenced  broker\n"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
---
state: stale metadata without a leader, without the agent
bundle: without-agent
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
quorum: "LeaderId: -1\nCurrentVoters: [0,1,2]\n"
---
state: stale metadata in all pods despite a leader, without the agent
bundle: without-agent
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
---
state: clock step that the probe has noticed, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 must be restarted, because its clock has stepped back. Kafka's timers are frozen for 2591950 seconds."}]
---
state: empty broker that waits for leaders, without the agent
bundle: without-agent
at: [kafka-2]
format: {state: {running: {startedAt: "2026-12-20T18:42:00Z"}}}
log: "kafka-2 has an empty disk, and waits until other brokers lead 3 of its partitions."
---
state: metadata record that does not load, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:43:59,000] ERROR Encountered fatal fault: Error loading metadata log record from offset 81234 (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.IllegalStateException: Tried to change broker 1, but the given epoch, 80012, did not match the current broker epoch, 79870
---
state: metadata image that cannot be built, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:43:59,000] ERROR Encountered fatal fault: Error generating new metadata image from metadata delta between offset 80 and 90 (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.NullPointerException
---
state: metadata record that a controller cannot apply, without the agent
bundle: without-agent
at: [kafka-2]
kafka: {restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:43:59,000] ERROR Encountered fatal fault: Unable to apply PartitionChangeRecord record at offset 81234 on standby controller, from the batch with baseOffset 81234 (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.RuntimeException: Tried to create partition x:0, but no topic with that ID was found.
---
state: metadata record that loads in no pod, without the agent
bundle: without-agent
kafka: {restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:00Z"}}}
log: |
  [2026-12-20 18:43:59,000] ERROR Encountered fatal fault: Error loading metadata log record from offset 81234 (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.IllegalStateException: Tried to change broker 1, but the given epoch, 80012, did not match the current broker epoch, 79870
---
state: CoreDNS without a pod, without the agent
bundle: without-agent
dns: []
---
state: clock step in all pods, without the agent
bundle: without-agent
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 must be restarted, because its clock has stepped back. Kafka's timers are frozen for 2591950 seconds."}]
---
state: two controllers are ready again after a full heap
at: [kafka-0, kafka-1]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 3, reason: Error, startedAt: "2026-12-20T18:35:00Z", finishedAt: "2026-12-20T18:37:00Z"}}}
previous: "Terminating due to java.lang.OutOfMemoryError: Java heap space"
---
state: ready again after a full heap, without the previous log
at: [kafka-0]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 3, reason: Error, finishedAt: "2026-12-20T18:37:00Z"}}}
---
state: ready again after a fatal fault
at: [kafka-2]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:37:00Z"}}}
previous: |
  [2026-12-20 18:36:59,001] ERROR Encountered fatal fault: Unexpected error in raft IO thread (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
  java.lang.IllegalStateException: Cannot transition to Follower
---
state: ready again after the liveness probe has failed
at: [kafka-2]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 143, reason: Error, finishedAt: "2026-12-20T18:37:00Z"}}}
events: [{reason: Killing, message: "Container kafka failed liveness probe, will be restarted"}]
---
state: ready again after an orderly reboot
at: [kafka-2]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 143, reason: Error, finishedAt: "2026-12-20T18:37:00Z"}}}
---
state: ready again after a power cut
at: [kafka-2]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 255, reason: Unknown, finishedAt: "2026-12-20T18:37:00Z"}}}
---
state: ready again after a failed start
at: [kafka-2]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T18:37:00Z"}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:37:00Z"}}}
previous: |
  [2026-12-20 18:36:59,001] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
  java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up
---
state: full heap in the night
at: [kafka-1]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T03:00:00Z"}}, lastState: {terminated: {exitCode: 3, reason: Error, finishedAt: "2026-12-20T03:00:00Z"}}}
---
state: killed in the night
at: [kafka-1]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-20T03:00:00Z"}}, lastState: {terminated: {exitCode: 137, reason: Error, finishedAt: "2026-12-20T03:00:00Z"}}}
---
state: full heap two days ago
at: [kafka-1]
kafka: {ready: true, restartCount: 1, state: {running: {startedAt: "2026-12-18T03:00:00Z"}}, lastState: {terminated: {exitCode: 3, reason: Error, finishedAt: "2026-12-18T03:00:00Z"}}}
---
state: PVC that was not expanded
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 10Gi}}}, status: {capacity: {storage: 10Gi}}}
---
state: PVC whose class forbids expansion
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 10Gi}}}, status: {capacity: {storage: 10Gi}}}
  StorageClass/longhorn: {kind: StorageClass, metadata: {name: longhorn}}
---
state: PVC that is being expanded
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 50Gi}}}, status: {capacity: {storage: 10Gi}, conditions: [{type: Resizing, status: "True", lastTransitionTime: "2026-12-20T18:44:00Z"}]}}
---
state: PVC whose expansion hangs
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 50Gi}}}, status: {capacity: {storage: 10Gi}, conditions: [{type: Resizing, status: "True", lastTransitionTime: "2026-12-20T18:10:00Z"}]}}
---
state: PVC whose expansion has failed
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 50Gi}}}, status: {capacity: {storage: 10Gi}, conditions: [{type: Resizing, status: "True", lastTransitionTime: "2026-12-20T18:44:00Z"}, {type: ControllerResizeError, status: "True", lastTransitionTime: "2026-12-20T18:44:00Z", message: "the pool is out of space"}]}}
---
state: PVC whose file system could not be expanded
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 50Gi}}}, status: {capacity: {storage: 10Gi}}}
events: [{of: PersistentVolumeClaim/data-kafka-1, reason: VolumeResizeFailed, message: resize2fs failed}]
---
state: PVC that waits for a restart
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 50Gi}}}, status: {capacity: {storage: 10Gi}, conditions: [{type: FileSystemResizePending, status: "True", lastTransitionTime: "2026-12-20T18:10:00Z"}]}}
---
state: PVC that is larger than its template
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 80Gi}}}, status: {capacity: {storage: 80Gi}}}
events: [{of: PersistentVolumeClaim/data-kafka-1, reason: VolumeResizeFailed, message: an earlier attempt}]
---
state: PVC with the old storage class
bundle: network-storage
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {storageClassName: local-path}}
---
state: larger size that the local disk has
bundle: smallest
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 2Gi}}}, status: {capacity: {storage: 2Gi}}}
inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, logDirs: [{broker: 1, disks: [{totalBytes: 42949672960, usableBytes: 41875931136, replicas: {}}]}]}
---
state: larger size that the local disk lacks
bundle: smallest
changes:
  PersistentVolumeClaim/data-kafka-1: {spec: {resources: {requests: {storage: 2Gi}}}, status: {capacity: {storage: 2Gi}}}
inspect: {quorum: {leader: 0, voters: [0, 1, 2]}, logDirs: [{broker: 1, disks: [{totalBytes: 4294967296, usableBytes: 3221225472, replicas: {}}]}]}
---
state: all nodes lack memory, and one has the volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: 3 Insufficient memory."
---
state: tainted server, and a full node with the volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: 1 node(s) had untolerated taint {CriticalAddonsOnly: true}, 2 Insufficient cpu."
---
state: new nodeSelector that no node with a volume matches
at: [kafka-1]
unscheduled: "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector."
---
state: too many pods on the node with the volume
at: [kafka-1]
unscheduled: "0/3 nodes are available: 3 Too many pods."
---
state: all nodes lack memory, and the volume is network storage
at: [kafka-1]
unscheduled: "0/3 nodes are available: 3 Insufficient memory."
bundle: network-storage
changes:
  PersistentVolume/pvc-2: {kind: PersistentVolume, metadata: {name: pvc-2}, spec: {csi: {driver: driver.longhorn.io}}}
---
state: removed controllers that are still voters
bundle: grown
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2,3,4]\n"
---
state: reformat that was left on
bundle: reformat
---
state: removed objects that kubectl apply has kept
changes:
  Deployment/kafka-exporter: {kind: Deployment, metadata: {name: kafka-exporter, labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}}}
  NetworkPolicy/kafka-old: {kind: NetworkPolicy, metadata: {name: kafka-old, labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}}}
  Service/other-bootstrap: {kind: Service, metadata: {name: other-bootstrap, labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: other}}}
---
state: removed pool that kubectl apply has kept
changes:
  StatefulSet/kafka-more: {kind: StatefulSet, metadata: {name: kafka-more, labels: {app.kubernetes.io/managed-by: kafka-k3s, kafka-k3s/cluster: kafka}}}
---
state: internal topic with an old minimum ISR
partitions: "Topic: __transaction_state\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=1\n\tTopic: __transaction_state\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n"
---
state: internal topic with too few replicas for the new minimum ISR
partitions: "Topic: __transaction_state\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: __transaction_state\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\n"
---
state: disk without free inodes
at: [kafka-1]
kafka: {restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: "2026-12-20T18:44:05Z"}}}
log: |
  kafka-1 cannot start: No space left on device. Kafka needs more free inodes in /var/lib/kafka/data.
  See: mvn kafka-k3s:explain -Dpage=full-disks
---
state: old probes after an update has stopped the idle metadata writes
bundle: idle-writes-off
at: [kafka-more-0, kafka-more-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-more-0 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
changes:
  StatefulSet/kafka-more: {status: {updateRevision: new}}
  Pod/kafka-more-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-more-1: {metadata: {labels: {controller-revision-hash: old}}}
---
state: outdated pod that stores no metadata while the quorum still writes
bundle: idle-writes-off
at: [kafka-1]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-1 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
---
state: updated pod that stores no metadata while an outdated pod leads the quorum
bundle: without-agent
at: [kafka-2]
kafka: {started: true, state: {running: {startedAt: "2026-12-20T18:00:00Z"}}}
log: "[2026-12-20 18:01:04,444] INFO Kafka Server started"
events: [{reason: Unhealthy, time: "2026-12-20T18:44:50Z", message: "Readiness probe failed: kafka-2 has stored no metadata for 15 seconds. It cannot reach the quorum's leader, or its disk hangs."}]
quorum: "LeaderId: 0\nCurrentVoters: [0,1,2]\n"
changes:
  StatefulSet/kafka: {status: {updateRevision: new}}
  Pod/kafka-0: {metadata: {labels: {controller-revision-hash: old}}}
  Pod/kafka-1: {metadata: {labels: {controller-revision-hash: old}}}
