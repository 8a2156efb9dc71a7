# Known error messages, grouped by the component that produces them. The first matching entry wins, so the most
# specific entries come first.
#
# sign: a regular expression to search for in the message
# what: the cause; defaults to the message itself. $1 is the first group of the expression that matched
# help: the suggested fix
# rule: the rule that detects the cause at build time
# traits: properties that the diagnosis acts on (see Trait)
# passes: whether the error is transient while Kafka starts
#
# Placeholders in braces depend on the cluster and the pod (see ErrorContext):
#   {kubectl}        the kubectl command with the namespace
#   {correct A | B}  how to correct field A in kafka.yaml, or field B in third-party manifests
#   {edit A | B}     change A for kafka.yaml, or change B for third-party manifests
#   {setting}        how to correct a Kafka setting
#   {file PATH}      where a file of the container is on its Kubernetes node
#   {refresh}        when a corrected Secret reaches the pods
#
# A help text must not spell out a command that deletes or restarts pods. Use these placeholders instead, which
# PodDeletion checks for safety:
#   {delete}         deletes the pod
#   {wipe}           deletes the pod and its disk
#   {unready}        deletes an unready pod
#   {restart}        restarts all pods one by one
#   {renew EXPIRY}   the steps after a certificate has expired

api server:  # reasons for rejecting pods
- sign: (?s)violates PodSecurity "([^":]+)[^"]*":\ (.*?\)(?=, )|.*)
  what: 'Pod Security "$1" of the namespace rejects the pods: $2'
  help: '{correct the patch that sets it | the securityContext}; or set another level for the namespace'
  rule: KK8009
- sign: 'exceeded quota: ([^,]+)'
  what: The pods exceed the quota $1 of the namespace
  help: 'raise the quota, or free resources: {kubectl} describe resourcequota $1'
- sign: 'failed quota: ([^:]+):'
  what: The quota $1 of the namespace requires requests and limits
  help: '{correct resources of the node pool | requests and limits}'
  rule: KK7009
- sign: being terminated
  what: 'Namespace {namespace} is being deleted (Terminating): the API server rejects new objects in it'
  help: to keep the records, set the volumes to Retain at once (docs/taking-over-disks.md, step 2). Apply again
    when the namespace is gone; to see what blocks its deletion, run kubectl get namespace {namespace} -o yaml
- sign: pvc (\S+) is being deleted
  what: The pod cannot be created until its old PVC $1 is gone
  help: 'if it stays, look for its finalizers and for a pod that still uses it: {kubectl} describe pvc $1'
- sign: failed calling webhook "([^"]+)"
  what: Admission webhook $1 does not respond, so the API server creates no pods
  help: check the pods behind it; its Service is in kubectl get
    validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml
- sign: '(?s)admission webhook "([^"]+)" denied the request: *(.*)'
  what: 'Admission webhook $1 rejects the pods: $2'
  help: follow its policy, or add an exception to it
- sign: '(?s)ValidatingAdmissionPolicy ''([^'']+)''.* denied request: *(.*)'
  what: 'ValidatingAdmissionPolicy $1 rejects the pods: $2'
  help: follow the policy, or add an exception to it
- sign: usage per (Container|Pod)|limit to request ratio
  what: The LimitRange of the namespace rejects the pods
  help: '{correct resources of the node pool | requests and limits}; the limits are in {kubectl} describe limitrange'
- sign: ''
  what: The API server rejects the pods

node:  # node conditions and taints, and eviction messages
- sign: DiskPressure|disk-pressure
  what: '{nodes DiskPressure} too little free disk space or inodes (DiskPressure)'
  help: 'free 15 % of the disk there: df -h, df -i and du -xh -d 3 / | sort -h | tail show what fills it. If it is
    Kafka''s records, follow docs/replace-a-disk.md, "If a disk is full". Evicted pods start again within a few minutes'
  rule: KK6002
- sign: MemoryPressure|memory-pressure
  what: '{nodes MemoryPressure} too little free memory (MemoryPressure)'
  help: stop other pods or programs there, and set memory requests to what the pods use. Evicted pods start again
    within a few minutes
  rule: KK7016
- sign: PIDPressure|pid-pressure
  what: '{nodes PIDPressure} too many processes (PIDPressure)'
  help: stop some processes there. Evicted pods start again within a few minutes
  rule: KK7016
- sign: EmptyDir|ephemeral local storage usage
  what: 'The pod was evicted: it exceeded its limit of ephemeral storage'
  help: '{correct the limit with a patch | the sizeLimit}'
  rule: KK6017
- sign: 'low on resource: (memory)'
  what: 'The node evicted the pod: it was low on $1'
  help: stop other pods or programs there, and set memory requests to what the pods use
  rule: KK7016
- sign: 'low on resource: ([^.]+)'
  what: 'The node evicted the pod: it was low on $1'
  help: 'free 15 % of the disk there: df -h, df -i and du -xh -d 3 / | sort -h | tail show what fills it. If it is
    Kafka''s records, follow docs/replace-a-disk.md, "If a disk is full"'
  rule: KK6002

scheduler:
- sign: were unschedulable|node.kubernetes.io/unschedulable
  what: '{cordonedSubject} cordoned (SchedulingDisabled)'
  help: run kubectl uncordon {cordoned} when the maintenance is done
- sign: node.kubernetes.io/(not-ready|unreachable)
  what: A node that the pods need is down
  help: bring it back; kubectl get nodes shows which one
- sign: node.cloudprovider.kubernetes.io/uninitialized
  what: The nodes are not initialized yet
  help: 'check K3s on the servers: its cloud controller removes the taint'
- sign: volume node affinity conflict|PersistentVolume's node affinity
  what: '{Node} has the volume of the pod, but cannot run it{other reason}'
  help: 'check resources, taints and pods of the node: kubectl describe node {node}. If it is lost, follow
    docs/replace-a-disk.md'
  rule: KK6011
  traits: [REPLACES_DISK]
- sign: Insufficient ([a-z0-9./-]+)
  what: No node has enough free $1{sizes $1}
  help: free some, add a larger node, or {correct resources and heap of the node pool | the requests}
  rule: KK7016
- sign: Too many pods
  what: 'Too many pods: the nodes run their maximum number of pods'
  help: remove pods, add a node, or raise max-pods of the kubelet
- sign: exceed max volume count
  what: The nodes have their maximum number of volumes attached
  help: add a node, or remove pods with volumes
- sign: enough free storage
  what: No node has enough free storage for the volumes of the pods
  help: free some, or use another storage class
- sign: available persistent volumes to bind
  what: No PersistentVolume is available for the PVCs
  help: create one for each PVC, or use a storage class with a provisioner, such as local-path
  rule: KK6014
- sign: untolerated taint(?:\(s\))? ?\{?([^}]*)
  what: 'The pods do not tolerate the taint of the nodes: $1'
  help: '{correct tolerations of the node pool | the tolerations}; or remove the taint'
  rule: KK7015
- sign: node affinity/selector
  what: No node matches the nodeSelector or node affinity of the pods
  help: label the nodes, or {correct nodeSelector of the node pool | the nodeSelector}
  rule: KK7015
- sign: 0/([0-9]+) nodes.*(?:anti-affinity|topology spread)
  what: '{replicas} pods need {replicas} nodes (anti-affinity), the cluster has $1'
  help: add a node, or lower replicas of the node pool
  rule: KK7006
- sign: free ports
  what: The hostPort of the pods is in use on the nodes
  help: free the port, or choose another hostPort
  rule: KK5012
- sign: ''
  what: No node can run the pods

kubelet:  # pod events, prefixed with their reason, and container creation errors
- sign: ^(FailedCreatePodSandBox|NetworkNotReady)
  what: '{Node} cannot set up the pod network'
  help: read the log of K3s on the node (journalctl -u k3s -u k3s-agent), and restart K3s there
- sign: Multi-Attach|already used by
  what: The volume is still attached to another node
  help: wait until the other pod has stopped; if its node is lost, delete the Node object
  rule: KK6009
- sign: ^Failed(Mount|AttachVolume|MapVolume).*(does not exist|no such file)|/pvc-.*(no such file|not found|not a directory|permission denied)
  what: 'The disk is lost: the directory of its volume is missing on {node}'
  help: restore the directory, or follow docs/replace-a-disk.md
  rule: KK6011
  traits: [REPLACES_DISK]
- sign: ^Failed(Mount|AttachVolume|MapVolume)
  what: A volume cannot be mounted on node {node}
  help: 'check the pods of the storage driver on that node: kubectl get pods -A --field-selector spec.nodeName={node}'
- sign: failed to reserve container name
  what: 'Container {container} is still being created: an earlier attempt took too long, often on a slow disk'
  help: wait a few minutes; if this persists, restart K3s on its node
- sign: runAsNonRoot
  what: runAsNonRoot is set, but the image runs as root or as a user without a numeric id
  help: set runAsUser to the numeric id of the image's user
  rule: KK8009
  traits: [OF_POD_TEMPLATE]
- sign: no such file|not found|not a directory|permission denied
  what: 'Container {container} cannot start: its command or a mounted file does not exist'
  help: '{correct the patch that sets it | command and mounts}'
  rule: KK1014
- sign: ''
  what: Container {container} cannot start
  help: '{correct the patch that sets it | command and mounts}'

registry:  # order matters: the message for an unreachable registry may contain "not found"
- sign: ^FailedToRetrieveImagePullSecret.*\(([^,)]+)
  what: The imagePullSecret for image {image} does not exist
  help: run {kubectl} create secret docker-registry $1 --docker-server=… --docker-username=… --docker-password=…
  rule: KK1002
- sign: ^InvalidImageName
  what: Invalid image name "{image}"
  help: &image '{correct spec.image (or version) | the image}'
  rule: KK1004
- sign: ^ErrImageNeverPull
  what: Image {image} is not on the node, and imagePullPolicy is Never
  help: 'import it into K3s, or set imagePullPolicy: IfNotPresent'
- sign: (?i)no space left on device
  what: The node has no disk space left for the image {image}
  help: free disk space on the node, for example with k3s crictl rmi --prune
- sign: (?i)toomanyrequests|429 Too Many|rate limit
  what: 'The registry''s rate limit is reached: image {image} cannot be pulled'
  help: wait, authenticate to the registry, or set a mirror in /etc/rancher/k3s/registries.yaml; deploy/images.txt
    lists the images to copy
- sign: server gave HTTP response
  what: The registry of image {image} has no TLS, which the node expects
  help: write its address with http:// as endpoint of a mirror in /etc/rancher/k3s/registries.yaml, and restart K3s
- sign: (?i)x509|certificate
  what: The node does not trust the certificate of the registry of image {image}
  help: add the CA of the registry to /etc/rancher/k3s/registries.yaml
- sign: (?i)no such host|i/o timeout|connection refused|network is unreachable|no route to host|TLS handshake timeout|deadline exceeded|connection reset|proxyconnect|server misbehaving|\bEOF\b|\b50[0-4]\b
  what: 'Image {image} cannot be pulled: the node cannot reach its registry'
  help: check DNS and firewall of the node, or set a mirror in /etc/rancher/k3s/registries.yaml; without
    internet access, import the images of deploy/images.txt into K3s
- sign: (?i)no match for platform|exec format error|no matching manifest
  what: Image {image} does not exist for the CPU architecture of the node
  help: *image
  rule: KK4014
- sign: (?i)manifest unknown|not found|does not exist in|name unknown
  what: Image {image} does not exist in its registry
  help: *image
- sign: (?i)unauthorized|authorization failed|authentication required|access denied|forbidden|denied|insufficient_scope|no basic auth
  what: 'The registry denies access to image {image}: it does not exist, or needs credentials'
  help: '{credentials}'
- sign: ''
  what: Image {image} cannot be pulled
  help: *image

kafka:  # Kafka, its JVM and start scripts
- sign: Invalid cluster.id in.*Expected (\S+), but read (\S+)|Expected the cluster ID to be (\S+), but.* (\S+)
  what: 'The disk belongs to another cluster: its cluster id is $2, the manifests have $1'
  help: 'correct the cluster id in the manifests if the records on the disk are needed; if not, and the pod is to
    start with an empty disk, {wipe}'
  rule: KK9502
  traits: [OF_POD_TEMPLATE]
- sign: (?i)inconsistent_?cluster_?id|doesn't match stored clusterId
  what: The disks belong to different clusters (INCONSISTENT_CLUSTER_ID)
  help: compare cluster.id in meta.properties of each disk, and replace the disk that differs
  rule: KK2112
  traits: [REPLACES_DISK]
# With kraft.version 1, a voter is identified by its node id and directory id.
- sign: ReplicaKey\(id=(\d+),.*doesn't match the local key \(OptionalInt\[\1\]
  what: 'The controller has a different disk than the quorum expects: its old disk is lost'
  help: follow docs/replace-a-disk.md. Do not format another disk until then
- sign: doesn't match the local key|another broker is registered|DuplicateBrokerRegistration|DUPLICATE_BROKER_REGISTRATION
  what: Several Kafka nodes have the same node id
  help: set a unique node.id for each pod; kafka.yaml does this by itself
  rule: KK2101
- sign: '[Ss]tored node id (\d+) doesn''t match previous node id (\d+)|Invalid node.id in.*Expected (\d+), but read (\d+)|Configured node.id `?(\d+)`? doesn''t match stored node.id `?(\d+)'
  what: 'The disk belongs to another Kafka node: the node ids of the pods have changed'
  help: restore the node id that each disk has in meta.properties
  rule: KK9503
# Printed by EmptyDisk, which queries the other controllers before it formats a disk.
- sign: '(\S+ (?:has an empty disk|may format its disk|cannot form a new cluster).*)'
  what: '$1'
  help: 'bring back the controllers that do not run, with their disks; if these are lost, follow docs/replace-a-disk.md'
# Occurs with Kafka 3.9 and 4.0, and with manifests from older plugin versions.
- sign: has an empty metadata disk
  what: 'The controller''s disk is empty. With bootstrap: false, an empty disk is not formatted'
  help: 'run generate, commit and apply: controllers of Kafka 4.1 and later then replace their disks by themselves. With
    Kafka 3.9 and 4.0 add reformat: [{pod}] to kafka.yaml first, if the other controllers are healthy
    (docs/replace-a-disk.md)'
- sign: 'has a disk with records of another installation: (\S+)\. '
  what: 'The disk holds records of another installation: $1'
  help: follow docs/taking-over-disks.md to reuse them; otherwise give the pod an empty disk
  rule: KK0016
- sign: No readable meta.properties|No `?meta.properties`? found|is not formatted
  what: The disk is not formatted
  help: run kafka-storage format in an init container
  rule: KK3004
- sign: No space left on device|Disk quota exceeded
  what: The disk is full
  help: &full 'lower the retention of topics, then free some space on {node} so that Kafka can start and delete old
    records (docs/replace-a-disk.md, "If a disk is full"). Never delete Kafka''s files by hand'
  rule: KK6002
# Kafka memory-maps its index files and cannot extend them on a full disk.
- sign: unsafe memory access operation
  what: The disk is full or has failed
  help: *full
  rule: KK6002
# Kafka rebuilds a broker's checkpoint files. The quorum depends on those of the metadata log.
- sign: 'checkpoint file(?: at:)? \[?(/(?!\S*__cluster_metadata)[^\s\]]+-checkpoint)(?![^\s\]]*/)'
  what: 'A checkpoint file is damaged, as happens after a power cut: $1'
  help: remove {file $1}, and no other file. Keep the PVC, because the records are intact. Kafka writes the file again
    at its next start, within five minutes
# Without this file, Kafka takes the directory for that of a deleted topic.
- sign: '(/\S+/partition\.metadata)\b'
  what: 'The file with the topic id of a partition is damaged: $1'
  help: 'do not remove or empty it, because Kafka would then discard the records of the partition. Overwrite {file $1}
    with the partition.metadata of another partition or replica of the same topic. If there is none, write the two lines
    "version: 0" and "topic_id: <id>"; kafka-dump-log.sh --cluster-metadata-decoder shows the id in the TOPIC_RECORD'
- sign: File ended prematurely|checkpoint file.*__cluster_metadata|node ID not found in
  what: A file on the disk is damaged
  help: follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
- sign: all log dirs in|[Ii]nput/output error|Read-only file system.*(data|logs)
  what: The disk has failed
  help: follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
- sign: 'OutOfMemoryError: Map failed'
  what: Kafka maps more files into memory than its node allows (vm.max_map_count)
  help: 'raise it there: sysctl -w vm.max_map_count=262144, and the same in /etc/sysctl.d'
- sign: 'OutOfMemoryError: (Java heap space|GC overhead)|OutOfMemoryError$'
  what: Kafka ran out of heap memory
  help: &heap '{correct heap and resources of the node pool | heap and memory}'
  rule: KK7010
- sign: insufficient memory for the Java|Could not reserve enough space|Cannot allocate memory
  what: 'The JVM cannot allocate its heap: the memory limit is too low'
  help: *heap
  rule: KK7010
- sign: exec format error
  what: The image was built for a different CPU architecture than the node's
  help: use an image for the architecture of the node, or select other nodes with nodeSelector
  rule: KK4014
  traits: [OF_POD_TEMPLATE]
- sign: CLUSTER_ID( is required|\] FAILED)
  what: 'The image needs a cluster id: CLUSTER_ID is not set'
  help: '{setting}'
  rule: KK4002
- sign: '(?:^|: )Path (\S+) does not exist'
  what: 'The configuration is newer than the pod, which does not mount $1'
  help: to get a new pod that mounts it, {delete}
- sign: 'JwtValidator .* on configure\(\): (java|org\.jose4j)|initializing the VerificationKeyResolver'
  what: The OAuth provider does not respond, and Kafka fetches its keys at startup
  help: start the provider again, then the pods start by themselves. Its URL is the option
    sasl.oauthbearer.jwks.endpoint.url
- sign: Failed to acquire lock
  what: Another Kafka process uses the same disk
  help: '{setting}'
  rule: KK6009
- sign: Unresolved address|Cannot assign requested address
  what: A listener binds to an address that the pod does not have
  help: '{setting}'
  rule: KK5012
- sign: Address already in use|must have a different port
  help: '{setting}'
  rule: KK5012
- sign: Can't read version \d+ of|MetadataParseException|metadata.version.*(not supported|[Uu]nsupported|[Uu]nknown)|No MetadataVersion|does not support.*metadata.version|[Ff]eature level.*not.*support
  what: This Kafka release is older than the metadata version of the cluster
  help: 'return to the newer release: the metadata version cannot be lowered'
  rule: KK9511
- sign: AccessDeniedException|Permission denied
  what: Kafka has no permission to read or write a file
  help: set an fsGroup that matches the user of the pod; on reused disks, correct the owner
  rule: KK6004
- sign: lost\+found
  what: log.dirs is the root of a volume, and Kafka takes lost+found for a partition
  help: set log.dirs to a directory below the mount
  rule: KK6003
- sign: Read-only file system|ReadOnlyFileSystem
  what: The container writes to a read-only file system
  help: mount an emptyDir at that path
  rule: KK4012
- sign: 'NotAfter: (.*?)(?: for configuration.*)?$'
  what: The certificate of Kafka expired on $1
  help: '{renew $1} (docs/security.md, "Renewal")'
  rule: KK5020
- sign: 'NotBefore: (.*?)(?: for configuration.*)?$'
  what: 'The certificate of Kafka is not valid before $1: the clock of a node is wrong'
  help: compare the clocks of the nodes
  rule: KK5020
- sign: PKIX path building failed|does not chain with any of the trust anchors
  what: The certificate of Kafka is not signed by the CA in ca.crt
  help: restore the Secret with the previous CA; rotating the CA takes three Secret updates (docs/rotating-the-ca.md).
    If a pod stays unready then, {unready}
- sign: No (?:subject alternative DNS )?name matching (\S+)
  what: The certificate of Kafka does not have the host name $1
  help: create it again with the names of all pods (docs/security.md, "Renewal")
- sign: validity check failed|CertificateExpired|CertificateNotYetValid
  what: A certificate has expired, or the clock of a node is wrong
  help: compare the clocks of the nodes. If they are right, renew it (docs/security.md, "Renewal")
  rule: KK5020
# A client only receives the TLS alert. Here the client is the status goal, using the broker's files and settings.
- sign: 'CertificateVerify|alert: (decrypt_error|handshake_failure)'
  what: 'The Secret is half renewed: its private key does not belong to its certificate'
  help: 'replace certificate and key together (docs/security.md, "Renewal"), and do not restart any pod until then:
    Kafka does not start with this pair. {refresh}'
  rule: KK5019
- sign: SSL ?[Hh]andshake|SslAuthentication
  what: The Kafka nodes reject each other's certificate
  help: check whether it has expired, has the host names of all pods, and is signed by the CA in
    ca.crt (docs/security.md, "Renewal")
- sign: '[Kk]ey ?[Ss]tore|[Tt]rust ?[Ss]tore|[Pp]rivate key|PEM |[Cc]ertificate'
  help: 'check certificate, key and password in the Secret that the pod mounts{secret keys}. {refresh}'
  rule: KK5019
- sign: SaslAuthentication|Authentication failed|ClusterAuthorization|not authorized
  what: The other Kafka nodes reject this node's credentials
  help: set the same users and passwords for all nodes, then {restart}
  rule: KK8012
- sign: UnknownHostException|No resolvable bootstrap|DNS resolution failed|Temporary failure in name resolution|Couldn't resolve
  what: DNS resolution failed
  help: 'check that CoreDNS runs (kubectl -n kube-system get pods -l k8s-app=kube-dns), and that the NetworkPolicies
    of the namespace allow port 53: {kubectl} describe networkpolicies. If only names that end in .cluster.local fail,
    the resolver of an Alpine image may give up at a search domain of the Kubernetes node (docs/clients.md)'
  rule: KK5002
  passes: true
- sign: could not be established|disconnected
  what: Kafka cannot connect to the other Kafka nodes
  help: 'check that they run, and that NetworkPolicies and firewalls allow traffic between pods on different nodes
    (K3s: UDP 8472)'
  rule: KK5014
  passes: true
- sign: timed out before sending the request
  what: Kafka waits for an active controller
  help: 'check the other controllers: a majority of them elects it'
  passes: true
- sign: 'ClassNotFoundException: (\S+)|Class (\S+) could not be found|Could not find or load main class (\S+)'
  what: 'Kafka does not start: class $1 does not exist{option $1}'
  help: '{setting}'
  rule: KK3009
- sign: JAR manifest missing :\ (\S+)|Could not find agent library (\S+)
  what: 'Kafka does not start: the Java agent $1 does not exist'
  help: mount it at that path, or {correct jvmOptions of the node pool | the options of the JVM}
- sign: Unrecognized (VM )?option|Conflicting collector|garbage collectors selected|VM option|-Xlog option|unlock option|thread stack size
  help: '{correct jvmOptions of the node pool | the options of the JVM}'
- sign: (Invalid|Too small) (maximum|initial) heap|Initial heap size set
  help: *heap
  rule: KK7010
- sign: Invalid value|Missing required configuration|is required
  help: '{setting}'
  rule: KK3009

authorizer:  # lines from kafka.authorizer.logger; a certificate principal starts with CN=
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = (\S+) .* resource = (\w+):\w+:(.+) for request.*permissionType=DENY
  what: 'An ACL denies user $1 the operation $2 on $3 $4'
  help: 'correct the client, or {edit remove the entry with type: deny from users.$1.acls | remove the ACL with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied .* resource = Group:\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 to use the group $2'
  help: 'correct group.id of the client, or {edit add $2 to users.$1.groups | allow it with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied .* resource = TransactionalId:\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 to use the transactional id $2'
  help: 'correct transactional.id of the client, or {edit add $2 to users.$1.transactions | allow it with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = WRITE .* resource = Topic:\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 to write the topic $2'
  help: 'correct the topic of the client, or {edit add $2 to users.$1.writes | allow it with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = READ .* resource = Topic:\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 to read the topic $2'
  help: 'correct the topic of the client, or {edit add $2 to users.$1.reads | allow it with kafka-acls}'
# Both producers and consumers request topic metadata first.
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = DESCRIBE .* resource = Topic:\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 to access the topic $2'
  help: 'correct the topic of the client, or {edit add $2 to users.$1.reads or users.$1.writes | allow it with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = (\S+) .* resource = (\w+):\w+:(.+) for request
  what: 'A client is not authorized: no ACL allows user $1 the operation $2 on $3 $4'
  help: 'correct the client, or {edit allow it under users.$1.acls | allow it with kafka-acls}'
- sign: ''
  what: A client is not authorized
  help: correct the client, or allow the operation with kafka-acls
kubectl:  # order matters: errors from a busy server can mention timeouts and certificates
- sign: (?i)context .*does not exist|no context exists
  help: name one of kubectl config get-contexts with -Dkafka-k3s.context
- sign: (?i)config file .*permission denied
  help: copy the file as root to one that only you can read, and set KUBECONFIG to it
- sign: (?i)config file
  help: correct or replace the file
- sign: secrets ".*" not found
  help: run mvn kafka-k3s:secrets, which makes it and prints how to apply it
- sign: (?i)secrets .*forbidden
  help: ask for permission to get this Secret
- sign: (?i)forbidden
  help: ask for the role view in this namespace; status also reads saved answers (-Dkafka-k3s.status)
- sign: (?i)unauthorized|must be logged in|getting credentials|asked for the client to provide
  help: 'authenticate again: the credentials of the context are wrong or have expired. K3s renews those
    in /etc/rancher/k3s/k3s.yaml when it starts: copy the file again'
- sign: (?i)localhost:8080|current-context is not set|no configuration has been provided
  help: 'set KUBECONFIG (on a K3s server: /etc/rancher/k3s/k3s.yaml), or name a context with -Dkafka-k3s.context'
- sign: (?i)has expired or is not yet valid
  help: check the clock of this computer; if it is right, restart K3s on the server (systemctl restart
    k3s), which renews its certificates. Running pods do not need the API server
- sign: (?i)certificate is (not )?valid for
  help: connect to a name or address that the certificate has, or add yours to tls-san of K3s
- sign: (?i)x509|certificate
  help: 'download the kubeconfig of the cluster again: its CA does not match'
- sign: (?i)^Error from server|doesn't have a resource type
  help: 'try again in a minute: K3s is starting or overloaded. If this persists, read its log on the server:
    journalctl -u k3s. Running pods do not need the API server'
- sign: (?i)refused|timeout|timed out|deadline|no route|no such host|unreachable|unable to connect|EOF|reset
  help: check that K3s runs on the server (systemctl status k3s), that it is reachable from here, and that
    the context is right (kubectl config current-context). Running pods do not need the API server
- sign: ''
