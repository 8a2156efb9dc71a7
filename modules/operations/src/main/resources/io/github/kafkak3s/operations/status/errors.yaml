# Known error messages, grouped by the component that produces them. The first matching entry wins, so the most
# specific entries come first.
#
# sign: a regular expression to search for in the message
# when: a further condition for the entry (see ErrorCondition). The entry that follows without one must always be safe
# what: the cause; defaults to the message itself. $1 is the first group of the expression that matched
# help: the suggested fix, as one line or a list of lines. Put a warning first, and a command at the end of its line.
#   Lines that expand to nothing are left out
# steps: lines that follow help as a numbered list
# rule: the rule that detects the cause at build time
# traits: properties that the diagnosis acts on (see Trait)
# passes: whether the error is transient while Kafka starts
#
# Placeholders in braces depend on the cluster and the pod (see ErrorContext and PlaceholderResolver):
#   {kubectl}           the kubectl command with the namespace
#   {apply}             the command that applies the manifests, or that makes Argo CD or Flux apply them
#   {deploy}            a line on how to deploy the manifests if no object shows who manages them
#   {correct A | B}     how to correct field A in kafka.yaml, or field B in third-party manifests
#   {edit A | B}        change A for kafka.yaml, or change B for third-party manifests
#   {accept ID A | B}   like edit, for a change that generate refuses unless the rule ID is accepted
#   {setting}           how to correct a Kafka setting
#   {file PATH}         where a file of the container is on its Kubernetes node
#   {refresh}           a line on when a corrected Secret reaches the pods
#   {backups}           a line that leads to the restore, if the cluster has backups and may have lost its disks
#
# A help text must not spell out a command that deletes or restarts pods. Use these placeholders instead, each as a
# line of its own. PodDeletion checks them for safety:
#   {delete}            deletes the pod
#   {remount}           deletes the pod, so that its volume is mounted again
#   {unready}           deletes an unready pod
#   {restart}           restarts all pods one by one
#   {renew EXPIRY}      the steps after a certificate has expired
#
# Advice that mounts, deletes, replaces or formats something must be listed in docs/data-safety.md and DataSafetyTest.

api server:  # reasons for rejecting pods
- sign: (?s)violates PodSecurity "([^":]+)[^"]*":\ (.*?\)(?=, )|.*)
  what: 'The Pod Security level "$1" of the namespace rejects the pods: $2'
  help:
  - set a less strict Pod Security level for the namespace
  - to keep the level instead, {correct the offending spec.patches entry | the securityContext}
  rule: KK8009
- sign: 'exceeded quota: ([^,]+)'
  what: The pods exceed the ResourceQuota "$1" of the namespace
  help: raise the quota, or stop other pods in the namespace. To see the usage, run {kubectl} describe resourcequota $1
- sign: 'failed quota: ([^:]+):'
  what: The ResourceQuota "$1" of the namespace requires every container to set requests and limits
  help: '{correct the node pool''s resource requests and limits | the requests and limits}'
  rule: KK7009
- sign: being terminated
  what: Namespace "{namespace}" is being deleted, so the API server rejects new objects in it
  help:
  - to keep the records, set the reclaim policy of the PersistentVolumes to Retain now (docs/taking-over-disks.md, step 2)
  - '{backups}'
  - to see what blocks the deletion, run kubectl get namespace {namespace} -o yaml
  - when the namespace is gone, run the status goal again
- sign: pvc (\S+) is being deleted
  what: The pod cannot be created until its old PVC $1 is gone
  help: 'if the PVC stays, check its finalizers and whether a pod still uses it: {kubectl} describe pvc $1'
- sign: failed calling webhook "([^"]+)"
  what: Admission webhook $1 does not respond, so the API server creates no pods
  help: check the pods of the webhook. To find its Service, run kubectl get
    validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml
- sign: '(?s)admission webhook "([^"]+)" denied the request: *(.*)'
  what: 'Admission webhook $1 rejects the pods: $2'
  help: &policy change the pods to comply with the policy, or add an exception for them to the policy
- sign: '(?s)ValidatingAdmissionPolicy ''([^'']+)''.* denied request: *(.*)'
  what: 'ValidatingAdmissionPolicy $1 rejects the pods: $2'
  help: *policy
- sign: usage per (Container|Pod)|limit to request ratio
  what: The LimitRange of the namespace rejects the pods
  steps:
  - 'look up the allowed values: {kubectl} describe limitrange'
  - '{correct the node pool''s resource requests and limits | the requests and limits}'
- sign: ''
  what: The API server rejects the pods

node:  # node conditions and taints, and eviction messages
- sign: DiskPressure|disk-pressure
  what: '{nodes DiskPressure} too little free disk space or too few free inodes (DiskPressure)'
  help: &disk-pressure
  - never delete Kafka's files by hand. If they fill the disk, follow docs/replace-a-disk.md, "If a disk is full"
  - free up space until at least 15% of the node's disk is free. Evicted pods then start again within a few minutes
  - 'to see what fills the disk, run this on the node: df -h; df -i; du -xh -d 3 / | sort -h | tail'
  rule: KK6002
- sign: MemoryPressure|memory-pressure
  what: '{nodes MemoryPressure} too little free memory (MemoryPressure)'
  help: &memory-pressure stop other pods or programs on the node, and set memory requests that match the real usage.
    Evicted pods then start again within a few minutes
  rule: KK7016
- sign: PIDPressure|pid-pressure
  what: '{nodes PIDPressure} too many processes (PIDPressure)'
  help: stop some processes on the node. Evicted pods then start again within a few minutes
  rule: KK7016
- sign: EmptyDir|ephemeral local storage usage
  what: The pod was evicted, because it exceeded its limit of ephemeral storage
  help: '{edit raise the limit with a spec.patches entry | raise the sizeLimit of the emptyDir, or the ephemeral-storage limit}'
  rule: KK6017
- sign: 'low on resource: (memory)'
  what: The Kubernetes node evicted the pod, because the node was low on $1
  help: *memory-pressure
  rule: KK7016
- sign: 'low on resource: ([^.]+)'
  what: The Kubernetes node evicted the pod, because the node was low on $1
  help: *disk-pressure
  rule: KK6002

scheduler:
- sign: were unschedulable|node.kubernetes.io/unschedulable
  what: '{cordonedSubject} cordoned (SchedulingDisabled)'
  help: when the maintenance is done, run kubectl uncordon {cordoned}
- sign: node.kubernetes.io/(not-ready|unreachable)
  what: A Kubernetes node that the pods need is down
  help: bring the node back. To see which node is down, run kubectl get nodes
- sign: node.cloudprovider.kubernetes.io/uninitialized
  what: The Kubernetes nodes still have the taint node.cloudprovider.kubernetes.io/uninitialized
  help: check that K3s is running on the servers, because the K3s cloud controller removes this taint
- sign: volume node affinity conflict|PersistentVolume's node affinity
  what: '{Node} holds the pod''s volume, but the pod cannot be scheduled there{other reason}'
  help:
  - 'check the resources, taints and pods of the node: kubectl describe node {node}'
  - if the node is gone for good, follow docs/replace-a-disk.md
  rule: KK6011
  traits: [REPLACES_DISK]
- sign: Insufficient ([a-z0-9./-]+)
  what: No Kubernetes node has enough free $1{sizes $1}
  help:
  - stop other pods, or add a larger Kubernetes node
  - to make Kafka request less instead, {edit lower the node pool's resource requests and heap size | lower the requests}
  rule: KK7016
- sign: Too many pods
  what: The Kubernetes nodes already run their maximum number of pods
  help: stop other pods, add a node, or raise the kubelet's max-pods
- sign: exceed max volume count
  what: The Kubernetes nodes already have their maximum number of volumes attached
  help: add a node, or move other pods that use volumes
- sign: enough free storage
  what: No Kubernetes node has enough free storage for the volumes of the pods
  help: add storage to the nodes, or use another storage class
- sign: available persistent volumes to bind
  what: No PersistentVolume is available for the PVCs
  help:
  - if the pods had volumes with records before, bind the PVCs to those volumes (docs/taking-over-disks.md)
  - for a new cluster, create a PersistentVolume for each PVC, or use a storage class that creates volumes, such as "local-path"
  rule: KK6014
- sign: untolerated taint(?:\(s\))? ?\{?([^}]*)
  what: The pods do not tolerate a taint of the Kubernetes nodes ($1)
  help:
  - remove the taint from the Kubernetes nodes
  - to keep the taint instead, {edit add it to the node pool's tolerations | add it to the tolerations of the pods}
  rule: KK7015
- sign: node affinity/selector
  what: No Kubernetes node matches the nodeSelector or node affinity of the pods
  help: add the required labels to the Kubernetes nodes, or {correct the node pool's nodeSelector | the nodeSelector}
  rule: KK7015
- sign: 0/([0-9]+) nodes.*(?:anti-affinity|topology spread)
  what: Each of the {replicas} pods needs its own Kubernetes node (anti-affinity), but the Kubernetes cluster has only $1
  help:
  - add a Kubernetes node
  - to let pods share a node instead, {edit set "spread" to "preferred" for the node pools | make the anti-affinity preferred}
  rule: KK7006
- sign: free ports
  what: The hostPort of the pods is already in use on the Kubernetes nodes
  help: free the port, or choose another hostPort
  rule: KK5012
- sign: ''
  what: No Kubernetes node can run the pods

kubelet:  # pod events, prefixed with their reason, and container creation errors
- sign: ^(FailedCreatePodSandBox|NetworkNotReady)
  what: '{Node} cannot set up the pod network'
  help: look for the cause on the node with journalctl -u k3s -u k3s-agent. Then restart K3s there
- sign: Multi-Attach|already used by
  what: The volume is still attached to another Kubernetes node
  help:
  - wait until the pod on the other node has stopped
  - if that node has failed, power it off first, because two writers corrupt a volume. Then delete its Node object
  rule: KK6009
# A missing socket or driver says nothing about the disk.
- sign: ^Failed(Mount|AttachVolume|MapVolume).*(\.sock\b|CSI ?[Dd]river|CSINode|helper program)
  what: &mount-failure A volume cannot be mounted on node {node}
  help: &storage-driver 'keep the PVC, and check the pods of the storage driver on that node: kubectl get pods -A
    --field-selector spec.nodeName={node}'
- sign: ^Failed(Mount|AttachVolume|MapVolume).*(does not exist|no such file)|/pvc-.*(no such file|not found|not a directory|permission denied)
  what: The directory of the pod's volume is missing or inaccessible on node {node}
  help:
  - check that the disk is attached and mounted on the node. Do not create an empty directory in its place
  - if the files are gone for good, follow docs/replace-a-disk.md
  rule: KK6011
  traits: [REPLACES_DISK]
- sign: ^Failed(Mount|AttachVolume|MapVolume)
  what: *mount-failure
  help: *storage-driver
- sign: failed to reserve container name
  what: Container "{container}" is still being created. An earlier attempt took too long, which often means a slow disk
  help: wait a few minutes. If this persists, restart K3s on the pod's node
- sign: runAsNonRoot
  what: runAsNonRoot is set, but the image runs as root or as a user without a numeric id
  help: set runAsUser to the numeric id of the image's user
  rule: KK8009
  traits: [OF_POD_TEMPLATE]
- sign: no such file|not found|not a directory|permission denied
  what: Container "{container}" cannot start, because its command or a mounted file does not exist
  help: &command '{correct the image or the container''s spec.patches entry | the command and the volume mounts}'
  rule: KK1014
- sign: ''
  what: Container "{container}" cannot start
  help: *command

registry:  # order matters: the message for an unreachable registry may contain "not found"
- sign: ^FailedToRetrieveImagePullSecret.*\(([^,)]+)
  what: The imagePullSecret for image {image} does not exist
  help: 'create the Secret: {kubectl} create secret docker-registry $1 --docker-server=… --docker-username=… --docker-password=…'
  rule: KK1002
- sign: ^InvalidImageName
  what: '"{image}" is not a valid image name'
  help: &image '{correct spec.image or spec.version | the image}'
  rule: KK1004
- sign: ^ErrImageNeverPull
  what: Image {image} is not on the Kubernetes node, and imagePullPolicy is "Never"
  help: 'import the image into K3s, or set imagePullPolicy to "IfNotPresent"'
- sign: (?i)no space left on device
  what: The Kubernetes node has no disk space left for the image {image}
  help: free disk space on the node, but never delete Kafka's files. To remove unused images, run k3s crictl rmi --prune
- sign: (?i)toomanyrequests|429 Too Many|rate limit
  what: Image {image} cannot be pulled, because the registry's rate limit is reached
  help:
  - wait until the rate limit resets, or authenticate to the registry
  - to avoid the limit, configure a mirror in /etc/rancher/k3s/registries.yaml. The images to mirror are listed in deploy/images.txt
- sign: server gave HTTP response
  what: The registry of image {image} uses plain HTTP, but the Kubernetes node expects HTTPS
  help: in /etc/rancher/k3s/registries.yaml, add a mirror whose endpoint is the registry's http:// address. Then restart K3s
- sign: (?i)x509|certificate
  what: Image {image} cannot be pulled, because the Kubernetes node does not trust the registry's certificate
  help: add the CA of the registry to /etc/rancher/k3s/registries.yaml
- sign: (?i)no such host|i/o timeout|connection refused|network is unreachable|no route to host|TLS handshake timeout|deadline exceeded|connection reset|proxyconnect|server misbehaving|\bEOF\b|\b50[0-4]\b
  what: Image {image} cannot be pulled, because the Kubernetes node cannot reach the registry
  help:
  - check the DNS and the firewall of the node, or configure a mirror in /etc/rancher/k3s/registries.yaml
  - if the node has no internet access, import the images listed in deploy/images.txt into K3s
- sign: (?i)no match for platform|exec format error|no matching manifest
  what: Image {image} does not exist for the CPU architecture of the Kubernetes node
  help: *image
  rule: KK4014
- sign: (?i)manifest unknown|not found|does not exist in|name unknown
  what: Image {image} does not exist in its registry
  help: *image
- sign: (?i)unauthorized|authorization failed|authentication required|access denied|forbidden|denied|insufficient_scope|no basic auth
  what: The registry denies access to image {image}. Either the image does not exist, or it requires credentials
  help: '{credentials}'
- sign: ''
  what: Image {image} cannot be pulled
  help: *image

kafka:  # Kafka, its JVM and start scripts
# Errors of the operating system come first. Their messages name a file, but that file is not damaged.
- sign: No space left on device|Disk quota exceeded
  what: The disk is full
  help: &full
  - never delete Kafka's files by hand
  - follow docs/replace-a-disk.md, "If a disk is full", to free space on node {node}. Lowering the retention, as
    described there, deletes the oldest records
  rule: KK6002
# Kafka memory-maps its index files and cannot extend them on a full disk.
- sign: unsafe memory access operation
  what: The disk is full or has failed
  help: *full
  rule: KK6002
- sign: &read-only (?i)Read-only file system|ReadOnlyFileSystem
  when: DATA_NOT_ON_WRITABLE_VOLUME
  what: Kafka cannot write its data, because its log directory is not on a writable PVC
  help: make sure that a PVC is mounted at the log directory, without readOnly. Any other kind of volume can lose or
    hide the records
  rule: KK6010
- sign: *read-only
  when: PATH_HOLDS_DATA
  what: The data volume has become read-only, which usually follows I/O errors
  help: keep the PVC, because the records are probably intact. Do not mount anything over Kafka's directories
  steps:
  - on node {node}, look for disk errors with dmesg, and check the volume in your storage system
  - repair the storage. If the file system needs fsck, take a snapshot or a copy first
  - '{remount}'
- sign: *read-only
  when: DIRECTORY_HOLDS_NO_DATA
  what: The container cannot write {path}, because its root file system is read-only
  help: '{edit mount an emptyDir at that directory with a spec.patches entry | mount an emptyDir at that directory}'
  rule: KK4012
- sign: *read-only
  what: The container cannot write a file, because a file system is read-only
  help:
  - 'find the path in the log: {kubectl} logs --previous {pod} -c {container}'
  - if the path is on the data volume, check the storage for I/O errors. Keep the PVC, and do not mount anything over it
  - otherwise, configure the program to write to a directory that is already writable
- sign: all log dirs in|[Ii]nput/output error|Structure needs cleaning|Stale file handle|Transport endpoint is not connected
  what: Kafka cannot read or write its disk
  help: keep the PVC for now, because the records may be intact
  steps:
  - on node {node}, look for disk errors with dmesg, and check the volume in your storage system
  - repair the storage. If the file system needs fsck, take a snapshot or a copy first
  - '{remount}'
  - only if the disk cannot be repaired, follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
- sign: AccessDeniedException|Permission denied|Operation not permitted
  what: Kafka has no permission to read or write a file
  help:
  - set an fsGroup that matches the user of the pod
  - if the disk was written by another user id, {accept KK9506 set the node pool's runAsUser to that id | set runAsUser to that id}
  rule: KK6004
- sign: Too many open files
  what: Kafka has reached its limit of open files
  help: raise LimitNOFILE of the K3s service on node {node}, and restart K3s. Keep all of Kafka's files
- sign: &cluster-id Invalid cluster.id in.*Expected (\S+), but read (\S+)|Expected the cluster ID to be (\S+), but.* (\S+)
  when: PEERS_USE_COMMITTED_CLUSTER_ID
  what: The disk belongs to another Kafka cluster. It has the cluster id $2, but the other pods run with $1
  help:
  - do not change the cluster id in the manifests. Check whether the PVC is bound to the wrong volume
  - the records on this disk may be the only copy of the other cluster's data. Copy them if they are still needed
  - to give the pod an empty disk, follow docs/replace-a-disk.md
  rule: KK9502
  traits: [REPLACES_DISK]
- sign: *cluster-id
  what: The disk has the cluster id $2, but the manifests have $1
  help:
  - 'to keep the records on the disk, {accept KK9502 set clusterId to $2 | set the cluster id to $2}'
  - to discard the records and start with an empty disk instead, follow docs/replace-a-disk.md
  rule: KK9502
  traits: [OF_POD_TEMPLATE, REPLACES_DISK]
- sign: (?i)inconsistent_?cluster_?id|doesn't match stored clusterId
  what: The disks belong to different Kafka clusters (INCONSISTENT_CLUSTER_ID)
  steps:
  - compare cluster.id in the meta.properties file of each disk, and find out which id belongs to the records that you need
  - copy each disk that has another id, because it may hold the only copy of some records
  - replace those disks (docs/replace-a-disk.md)
  rule: KK2112
  traits: [REPLACES_DISK]
# With kraft.version 1, a voter is identified by its node id and directory id.
- sign: ReplicaKey\(id=(\d+),.*doesn't match the local key \(OptionalInt\[\1\]
  what: The controller has a new disk, but the quorum still expects its old disk
  help: do not format another disk until this is resolved. Follow docs/replace-a-disk.md, "If the new disk does not become a voter"
- sign: doesn't match the local key|another broker is registered|DuplicateBrokerRegistration|DUPLICATE_BROKER_REGISTRATION
  what: Several Kafka nodes have the same node id
  help: give each pod its own node.id. A pod whose disk holds records must keep the id in that disk's meta.properties
  rule: KK2101
- sign: '[Ss]tored node id \d+ doesn''t match previous node id|Invalid node.id in|Configured node.id .* doesn''t match stored node.id'
  when: POOL_USES_COMMITTED_NODE_IDS
  what: The disk belongs to another Kafka node, although the node ids of the other pods match their disks
  help: keep the disk, and do not change the node ids. Bind the PVC to the volume that has this pod's node id
    (docs/taking-over-disks.md)
  rule: KK9503
- sign: '[Ss]tored node id (\d+) doesn''t match previous node id (\d+)'
  what: The disk has the node id $1, but the manifests give the pod the id $2
  help: 'to keep the records on the disk, {nodeId $1}'
  rule: KK9503
  traits: [EDITS_MANIFESTS, OF_POD_TEMPLATE]
- sign: 'Invalid node.id in.*Expected (\d+), but read (\d+)|Configured node.id `?(\d+)`? doesn''t match stored node.id `?(\d+)'
  what: The disk has the node id $2, but the manifests give the pod the id $1
  help: 'to keep the records on the disk, {nodeId $2}'
  rule: KK9503
  traits: [EDITS_MANIFESTS, OF_POD_TEMPLATE]
# Printed by EmptyDisk, which queries the other controllers before it formats a disk.
- sign: '(\S+ (?:has an empty disk|may format its disk|cannot form a new cluster).*)'
  what: '$1'
  help:
  - check that the PVCs are bound to the right volumes, and start any stopped controller again with its existing disk
  - '{backups}'
  - if the disks of the controllers are lost, follow docs/replace-a-disk.md
# Occurs with Kafka 3.9 and 4.0, and with manifests from older plugin versions.
- sign: has an empty metadata disk
  what: 'The controller''s disk is empty, and the setting "bootstrap: false" in kafka.yaml forbids formatting it'
  help:
  - 'keep "bootstrap: false", and continue only if all other controllers are healthy. Two controllers with empty disks can
    erase the cluster metadata'
  - '{backups}'
  - with Kafka 4.1 or later, run mvn kafka-k3s:generate, commit the result and deploy it. The regenerated manifests format
    the disk as soon as that is safe
  - 'with Kafka 3.9 or 4.0, add "reformat: [{pod}]" to kafka.yaml. Then run mvn kafka-k3s:generate, commit the result and
    deploy it. Remove "reformat" once the pod is ready (docs/replace-a-disk.md)'
- sign: 'has a disk with records of another installation: (\S+)\. '
  what: The disk holds records of another Kafka installation ($1)
  help:
  - to keep these records, follow docs/taking-over-disks.md. If mvn kafka-k3s:generate refuses to change logDir, clusterId or
    firstNodeId, run it with -Dkafka-k3s.accept=KK9502,KK9503,KK9506
  - to discard the records and start with an empty disk instead, follow docs/replace-a-disk.md
  rule: KK0016
- sign: No readable meta.properties|No `?meta.properties`? found|is not formatted
  what: Kafka finds no meta.properties in its log directory
  help:
  - if the pod had records before, do not format the disk. Check that the right volume is mounted, and that log.dirs has not changed
  - if the disk is new, run "kafka-storage format --ignore-formatted" in an init container
  rule: KK3004
# Kafka rebuilds a broker's checkpoint files. The quorum depends on those of the metadata log.
- sign: '(?:Malformed line|entries|version: \d+) in checkpoint file(?: at:)? \[?(/(?!\S*__cluster_metadata)[^\s\]]+/(?:leader-epoch|[a-z-]+-offset)-checkpoint)(?![^\s\]]*/)'
  what: The checkpoint file $1 is damaged, which can happen after a power cut
  help:
  - keep the PVC, because the records are intact
  - remove {file $1}, and no other file. Kafka recreates the checkpoint at its next start, within five minutes
# Without this file, Kafka takes the directory for that of a deleted topic.
- sign: '(?:Malformed line|File ended prematurely|Unrecogni[sz]ed version)[^/]*(/\S+/partition\.metadata)\b'
  what: The file $1, which holds the topic id of a partition, is damaged
  help:
  - do not remove or empty the file, because Kafka would then discard the records of the partition
  - overwrite {file $1} with the partition.metadata of another partition or replica of the same topic
  - 'if no such file exists, write the two lines "version: 0" and "topic_id: <id>" into the damaged file. To find the id, look for the
    topic''s TOPIC_RECORD in the output of kafka-dump-log.sh --cluster-metadata-decoder'
- sign: File ended prematurely|checkpoint file.*__cluster_metadata|node ID not found in
  what: A file on the disk is damaged
  help: do not delete individual files. Replace the whole disk by following docs/replace-a-disk.md
  traits: [REPLACES_DISK]
- sign: 'OutOfMemoryError: Map failed'
  what: Kafka maps more files into memory than its Kubernetes node allows (vm.max_map_count)
  help: on the node, run sysctl -w vm.max_map_count=262144. To keep the value after a reboot, add it to /etc/sysctl.d
- sign: 'OutOfMemoryError: (Java heap space|GC overhead)|OutOfMemoryError$'
  what: Kafka ran out of heap memory
  help: &heap '{correct the node pool''s heap size and memory limit | the heap size and the memory limit}'
  rule: KK7010
- sign: insufficient memory for the Java|Could not reserve enough space|Cannot allocate memory
  what: The JVM cannot allocate its heap, because the memory limit is too low
  help: *heap
  rule: KK7010
- sign: exec format error
  what: The image was built for a different CPU architecture than the Kubernetes node has
  help: use an image for the architecture of the node, or select other nodes with nodeSelector
  rule: KK4014
  traits: [OF_POD_TEMPLATE]
- sign: CLUSTER_ID( is required|\] FAILED)
  what: The image needs a cluster id, but CLUSTER_ID is not set
  help: set CLUSTER_ID. If the disks hold records, use the cluster.id in their meta.properties
  rule: KK4002
  traits: [EDITS_MANIFESTS, OF_POD_TEMPLATE, WRONG_SETTING]
- sign: '(?:^|: )Path (\S+) does not exist'
  what: Kafka's configuration refers to $1, but the pod has no volume there. The pod was created before that mount was added
  help: '{delete}'
- sign: 'JwtValidator .* on configure\(\): (java|org\.jose4j)|initializing the VerificationKeyResolver'
  what: Kafka cannot start, because it needs the signing keys of the OAuth provider, which does not respond
  help: start the OAuth provider whose URL is in sasl.oauthbearer.jwks.endpoint.url. The pods then start by themselves
- sign: Failed to acquire lock
  what: Another Kafka process uses the same log directory
  help: stop the other process, and give each pod its own volume. Do not delete the .lock file, because two processes
    would corrupt the records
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
  help: deploy the newer Kafka release again, because the metadata version cannot be lowered
  rule: KK9511
- sign: lost\+found
  what: log.dirs is the root of a volume, and Kafka mistakes the directory lost+found for a partition
  help:
  - if the volume holds records, keep log.dirs as it is, and remove the empty directory with rmdir lost+found
  - if the volume is new, set log.dirs to a subdirectory of the mount
  rule: KK6003
- sign: 'NotAfter: (.*?)(?: for configuration.*)?$'
  what: The certificate of Kafka expired on $1
  help: '{renew $1}'
  rule: KK5020
- sign: 'NotBefore: (.*?)(?: for configuration.*)?$'
  what: The certificate of Kafka is not valid before $1, so the clock of a Kubernetes node is probably wrong
  help: check and correct the clocks of the Kubernetes nodes
  rule: KK5020
- sign: PKIX path building failed|does not chain with any of the trust anchors
  what: The certificate of Kafka is not signed by the CA in ca.crt
  steps:
  - restore the Secret with the previous CA. If you meant to change the CA, follow docs/rotating-the-ca.md afterwards
  - '{unready}'
- sign: No (?:subject alternative DNS )?name matching (\S+)
  what: The certificate of Kafka does not have the host name $1
  help: issue a new certificate with the host names of all pods (docs/security.md, "Renewal")
- sign: validity check failed|CertificateExpired|CertificateNotYetValid
  what: A certificate has expired, or the clock of a Kubernetes node is wrong
  help: check the clocks of the Kubernetes nodes. If they are right, renew the certificate (docs/security.md, "Renewal")
  rule: KK5020
# A client only receives the TLS alert. Here the client is the status goal, using the broker's files and settings.
- sign: 'CertificateVerify|alert: (decrypt_error|handshake_failure)'
  what: The private key in the Secret does not belong to its certificate
  help:
  - do not restart any pod yet, because Kafka cannot start with a key that does not match its certificate
  - replace the certificate and the key together (docs/security.md, "Renewal")
  - '{refresh}'
  rule: KK5019
- sign: SSL ?[Hh]andshake|SslAuthentication
  what: The Kafka nodes reject each other's certificate
  help: check that the certificate has not expired, has the host names of all pods, and is signed by the CA in
    ca.crt (docs/security.md, "Renewal")
- sign: '[Kk]ey ?[Ss]tore|[Tt]rust ?[Ss]tore|[Pp]rivate key|PEM |[Cc]ertificate'
  help:
  - check the certificate, the key and the password in the Secret that the pod mounts
  - '{secret keys}'
  - '{refresh}'
  rule: KK5019
- sign: SaslAuthentication|Authentication failed|ClusterAuthorization|not authorized
  what: The other Kafka nodes reject this node's credentials
  steps:
  - give all Kafka nodes the same users and passwords
  - '{restart}'
  rule: KK8012
- sign: UnknownHostException|No resolvable bootstrap|DNS resolution failed|Temporary failure in name resolution|Couldn't resolve
  what: Kafka cannot resolve a host name
  help:
  - 'check that CoreDNS is running: kubectl -n kube-system get pods -l k8s-app=kube-dns'
  - 'check that the NetworkPolicies of the namespace allow port 53: {kubectl} describe networkpolicies'
  - if the image is based on Alpine and only names that end in .cluster.local fail, see docs/clients.md
  rule: KK5002
  passes: true
- sign: could not be established|disconnected
  what: Kafka cannot connect to the other Kafka nodes
  help:
  - check that the other Kafka pods are running, and that NetworkPolicies allow traffic between the pods
  - check that firewalls allow UDP port 8472 between the K3s nodes
  rule: KK5014
  passes: true
- sign: timed out before sending the request
  what: Kafka is waiting for an active controller
  help: check that a majority of the controllers is running, so that they can elect a leader
  passes: true
- sign: 'ClassNotFoundException: (\S+)|Class (\S+) could not be found|Could not find or load main class (\S+)'
  what: Kafka does not start, because the class $1{option $1} does not exist
  help: '{setting}'
  rule: KK3009
- sign: JAR manifest missing :\ (\S+)|Could not find agent library (\S+)
  what: Kafka does not start, because the Java agent $1 does not exist
  help: add the agent to the image, or {correct the node pool's jvmOptions | the options of the JVM}
- sign: Unrecognized (VM )?option|Conflicting collector|garbage collectors selected|VM option|-Xlog option|unlock option|thread stack size
  help: '{correct the node pool''s jvmOptions | the options of the JVM}'
- sign: (Invalid|Too small) (maximum|initial) heap|Initial heap size set
  help: *heap
  rule: KK7010
- sign: Invalid value|Missing required configuration|is required
  help: '{setting}'
  rule: KK3009

probe:  # the output of the generated readiness probe
- sign: (\S+) has fallen out of sync on (\d+ of \d+ partitions)
  what: $1 is running, but has fallen out of sync on $2
  help:
  - do not stop another broker until this broker is in sync again
  - 'check the broker''s disk, its CPU and its connection to the other brokers. Also read its log: {kubectl} logs {pod}'
- sign: (\S+) is fenced by the controller
  what: $1 is running, but the controller has fenced it, so it leads no partitions
  help: &controller-connection 'check the pod''s CPU and its connection to the controllers. Also read its log: {kubectl} logs {pod}'
- sign: (\S+) has not caught up with the metadata log
  what: $1 is running, but has not caught up with the metadata log
  help:
  - do not stop another controller until this pod is ready
  - *controller-connection
- sign: (\S+) cannot reach the active controller
  what: $1 is running, but cannot reach the active controller
  help: check that a majority of the controllers is running, and that NetworkPolicies and firewalls allow traffic between the pods

authorizer:  # lines from kafka.authorizer.logger; a certificate principal starts with CN=
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = (\S+) .* resource = (\w+):\w+:(.+) for request.*permissionType=DENY
  what: An ACL denies user "$1" the operation $2 on $3 "$4"
  help:
  - if the client should not send this request, correct the client
  - 'to allow the request, {edit remove the entry with "type: deny" from users.$1.acls | remove the ACL with kafka-acls}'
- sign: Principal = User:(?:CN=)?(.+) is Denied .* resource = Group:\w+:(.+) for request
  what: No ACL allows user "$1" to use the group "$2"
  help:
  - check that the client's group.id is right
  - to grant the access, {edit add "$2" to users.$1.groups | allow the group with kafka-acls}
- sign: Principal = User:(?:CN=)?(.+) is Denied .* resource = TransactionalId:\w+:(.+) for request
  what: No ACL allows user "$1" to use the transactional id "$2"
  help:
  - check that the client's transactional.id is right
  - to grant the access, {edit add "$2" to users.$1.transactions | allow the id with kafka-acls}
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = WRITE .* resource = Topic:\w+:(.+) for request
  what: No ACL allows user "$1" to write to the topic "$2"
  help:
  - check that the client uses the right topic name
  - to grant the access, {edit add "$2" to users.$1.writes | allow the topic with kafka-acls}
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = READ .* resource = Topic:\w+:(.+) for request
  what: No ACL allows user "$1" to read the topic "$2"
  help:
  - check that the client uses the right topic name
  - to grant the access, {edit add "$2" to users.$1.reads | allow the topic with kafka-acls}
# Both producers and consumers request topic metadata first.
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = DESCRIBE .* resource = Topic:\w+:(.+) for request
  what: No ACL allows user "$1" to access the topic "$2"
  help:
  - check that the client uses the right topic name
  - to grant the access, {edit add "$2" to users.$1.reads or users.$1.writes | allow the topic with kafka-acls}
- sign: Principal = User:(?:CN=)?(.+) is Denied operation = (\S+) .* resource = (\w+):\w+:(.+) for request
  what: No ACL allows user "$1" to perform the operation $2 on $3 "$4"
  help:
  - if the client should not send this request, correct the client
  - to allow the request, {edit add the operation to users.$1.acls | allow the operation with kafka-acls}
- sign: ''
  what: A client is not authorized
  help: correct the client, or allow the operation with kafka-acls

kubectl:  # order matters: errors from a busy server can mention timeouts and certificates. Each help is a single line
- sign: (?i)context .*does not exist|no context exists
  help: set -Dkafka-k3s.context to one of the names that kubectl config get-contexts lists
- sign: (?i)config file .*permission denied
  help: copy the kubeconfig file as root, and make the copy readable only by your user. Then set KUBECONFIG to the copy
- sign: (?i)config file
  help: correct or replace the kubeconfig file
- sign: secrets ".*" not found
  help: run mvn kafka-k3s:secrets. It writes the Secret to a file and prints the command that creates it
- sign: (?i)secrets .*forbidden
  help: ask the cluster administrator for permission to read this Secret
- sign: (?i)forbidden
  help: ask the cluster administrator for the role "view" in this namespace. Without that role, the status goal can read
    saved kubectl output (-Dkafka-k3s.status=<directory>)
- sign: (?i)unauthorized|must be logged in|getting credentials|asked for the client to provide
  help: authenticate again, because the credentials of the context are wrong or have expired. If they came from
    /etc/rancher/k3s/k3s.yaml, copy that file again, since K3s renews it at startup
- sign: (?i)localhost:8080|current-context is not set|no configuration has been provided
  help: set KUBECONFIG, or select a context with -Dkafka-k3s.context. On a K3s server, the file is /etc/rancher/k3s/k3s.yaml
- sign: (?i)has expired or is not yet valid
  help: check the clock of this computer. If it is right, restart K3s on the server (systemctl restart k3s), which renews its
    certificates. Running pods keep working while the API server is unavailable
- sign: (?i)certificate is (not )?valid for
  help: connect to a name or address that is in the server's certificate, or add the address that you use to the K3s option tls-san
- sign: (?i)x509|certificate
  help: download the kubeconfig of the cluster again, because its CA does not match the server's certificate
- sign: (?i)^Error from server|doesn't have a resource type
  help: try again in a minute, because K3s is starting or overloaded. If this persists, read its log on the server
    (journalctl -u k3s). Running pods keep working while the API server is unavailable
- sign: (?i)refused|timeout|timed out|deadline|no route|no such host|unreachable|unable to connect|EOF|reset
  help: check that K3s is running on the server (systemctl status k3s) and that you can reach it from here. Also check the
    context (kubectl config current-context). Running pods keep working while the API server is unavailable
- sign: ''
