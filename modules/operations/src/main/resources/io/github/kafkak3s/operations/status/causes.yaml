# Message templates for problems that are detected from the cluster state, grouped by the class that detects them.
# Problems that are detected from an error message are in errors.yaml, which also documents the {placeholders}.
# {apply} is the command that applies the committed manifests. {class} explains how to correct the storage class.
#
# error, warning or info: the cause; must be the first key. Use info for problems that resolve by themselves
# happens: the effect, as a sentence fragment that follows the pod names
# help: the suggested fix. Commands that delete or restart pods must be passed as values from PodDeletion
# rule: the rule that detects the cause at build time
# traits: properties that the diagnosis acts on (see Trait)
#
# $1 to $9 are replaced with the values that the class passes.

# KafkaProblems
missing voters:
  error: The quorum has $1 voters, but the manifests do not have $2
  happens: cannot elect a leader without a majority
  help: 'revert the commit that removed them, and apply it: their PVCs still exist'
  rule: KK9504
lost disks:
  error: '$1 of $2 controllers have lost their disks: the quorum cannot elect a leader, and waiting does not change
    that'
  happens: have empty disks, and wait for your permission to format one
  help: 'follow docs/replace-a-disk.md, "If two of three controllers have lost their disks". Keep the disk of $3: it has
    the metadata'
offline:
  error: 'Partitions are offline, because they have no leader: $1'
  help: 'bring back the brokers with their last in-sync replicas: $2'
read-only:
  error: 'Partitions reject writes with acks=all, because they have fewer in-sync replicas than min.insync.replicas: $1'
  help: 'bring back the brokers with their replicas: $2'
growing:
  info: 'The cluster is scaling up: $1 of $2 controllers are voters, $3 of $4 partitions have a single replica'
  happens: will be ready after joining the quorum
  help: 'wait until it is done: {kubectl} rollout status deployment/$5'
replica on a removed node:
  warning: $1 have a replica on node $2, which was removed
  help: move it to another broker with kafka-reassign-partitions
  rule: KK9505
out of sync:
  info: $1 is catching up on $2
  help: 'wait. If the number does not fall, read its log: {kubectl} logs $1'
no majority:
  error: 'The controller quorum has no majority: $1 of $2 controllers are ready'
  help: 'bring back one more controller with its disk: the quorum then forms by itself. If the disks of most controllers
    are lost, follow docs/replace-a-disk.md'
  traits: [REPLACES_DISK]
no leader:
  error: The controller quorum has no leader
  help: 'read the logs of the controllers: {kubectl} logs $1'
slow:
  warning: Kafka does not respond in time
  help: 'read the logs of the brokers: {kubectl} logs $1'

# TopicProblems
missing topic:
  error: 'The declared $1 not exist: clients can neither write nor read there'
  help: 'the records of a deleted topic are gone. The next run of the provisioner creates it empty: $2'
topic not deleted:
  warning: Topic $1 exists, but is declared absent
  help: 'stop the clients that create it again, or remove the declaration. To delete it with its records: $2'
more partitions:
  warning: 'Topic $1 has $2 partitions, but kafka.yaml declares $3: the next run of the provisioner fails'
  help: 'Kafka cannot remove partitions, so {edit set topics.$1.partitions to $2}'
fewer partitions:
  warning: Topic $1 has only $2 of the $3 declared partitions
  help: 'it was probably deleted and then created by a client. To add the partitions: $4'
more replicas:
  warning: 'Topic $1 has $2 replicas, but kafka.yaml declares $3: the next run of the provisioner fails'
  help: '{edit set topics.$1.replicationFactor to $2}. To remove replicas, lower it again in a later commit'
topic config:
  warning: 'Topic $1 was changed by hand: $2 is $3, declared is $4'
  help: 'to keep the value, write it into kafka.yaml. To restore the declared value: $5'
lost records:
  warning: '$1 started with an empty disk, and no other broker had these partitions, so their records are lost: $2'
  help: their offsets begin at 0 again, so restart their consumers. Raise the replication factor to survive the next loss
    of a disk
  rule: KK3503

# MoveProblems
moving:
  info: 'Partitions are moving: $1'
  help: wait, or run this goal with -Dkafka-k3s.wait=3600
stalled move:
  warning: 'Replicas are not placed as committed, and no move is running: $1'
  help: 'read the log of the provisioner, correct the cause, and run it again: $2'
no room:
  error: 'The move is stuck: no broker has room for $1'
  help: 'free disk space, lower the retention, or add a broker. The smallest copy needs $2, and a copy may take half of
    the free space, but not the last tenth of a disk. Until then the replicas stay where they are'
cannot drain:
  warning: '$1 cannot be emptied: every other broker already has a replica of $2'
  help: add a broker or lower replicationFactor before you remove it. To replace only its node or disk, wait until no
    partition is moving or under-replicated
too few brokers:
  warning: Fewer brokers are left than there are replicas of $1
  help: revert the commit that removed or drained a broker, add a broker, or lower replicationFactor
  rule: KK9505
removed too early:
  error: 'Partitions are offline, because only a removed broker has their records: $1'
  help: 'keep the PVCs of $2, and revert the commit that removed it: nothing else brings these records back. Then drain
    the broker, and remove it when this goal shows it as empty'
  rule: KK9505
still registered:
  warning: 'Kafka still has a registration for the removed $1, which blocks the next upgrade of the metadata version'
  help: run $2

# ProcessProblems
cannot join:
  error: 'Kafka exits: it cannot join the quorum'
  help: read the logs of the controllers
corrected Secret:
  info: 'The Secret has been fixed: its files work in a running pod'
  help: wait up to five minutes for the next start, or $1
killed:
  error: Container $1 was killed (exit code 137), but not by Kubernetes
  help: 'check whether the node ran out of memory: dmesg | grep -i oom, on $2'
  rule: KK7016
exit:
  error: Container $2 exits with code $3$4
  help: 'read its log: {kubectl} logs --previous $1 -c $2'
OOMKilled:
  error: 'Container $1 was OOMKilled: it used more memory than $2'
  help: '{correct heap and resources of the node pool | heap and memory limit}: the heap may take about half of the
    limit'
  rule: KK7010
killed by a probe:
  error: 'The kubelet kills container $1: its $2 probe fails'
  help: check why it does not respond in time; if a broker needs longer to recover its logs, raise failureThreshold of
    the startup probe
  rule: KK7001
Kafka starts:
  info: Kafka is starting
  help: 'wait, or follow its log: {kubectl} logs -f $1'
Kafka recovers:
  info: Kafka is starting after an unclean shutdown
  help: 'wait: the broker first recovers its logs. Follow its log with {kubectl} logs -f $1'
probe timeout:
  warning: Kafka runs, but responds too late to its probe
  help: 'check whether its node is busy: kubectl top nodes'
  traits: [PROBE_TIMEOUT]
wrong setting:
  error: $1
  help: '{setting}'
unknown error:
  error: $1
  help: 'read the whole log: {kubectl} $2'
not probed:
  info: Kafka has started, but the kubelet has not probed it yet
  help: 'wait a few seconds, or read the events: {kubectl} describe pod $1'
failing probe:
  error: Kafka runs, but the readiness probe of its pod fails
  help: '{correct the patch of the probe | port and command of the probe}'
  rule: KK7020

# PodProblems
stuck in Terminating:
  error: 'The pod is stuck in Terminating: its node does not report that it stopped'
  help: check K3s on $1. Do not delete the pod with --force while its Kafka may still run
terminating:
  info: Pods are terminating
  help: 'wait: Kafka first hands over the leadership of its partitions'
stopped:
  error: The node rejected or stopped the pod$1
  help: 'check what runs on the node, and what it has reserved: kubectl describe node $2'
init container:
  info: $1
  help: 'wait, or read its log: {kubectl} logs $2 -c $3'

# VolumeProblems
lost claim:
  error: 'The PVC is Lost: its PersistentVolume no longer exists'
  help: follow docs/replace-a-disk.md
  rule: KK9011
  traits: [REPLACES_DISK]
deleted claim:
  error: The PVC was deleted while the pod is using it
  help: if its volume is still there and has records that you need, set it to Retain at once (docs/taking-over-disks.md,
    step 2). For a new pod with an empty disk, $1
unknown class:
  error: Storage class $1 does not exist$2
  help: 'install it, or {class}. Before you apply, delete the objects
    with the wrong class; they hold no data: $3'
  rule: KK1002
no class:
  error: The PVCs have no storageClassName, and the cluster has no default storage class
  help: '{class}. Before you apply, delete the objects without a class;
    they hold no data: $1'
  rule: KK6001
failing provisioner:
  error: The provisioner of storage class $1 fails
  help: read its log$2
provisioning:
  info: The provisioner of storage class $1 is creating the volume
  help: wait; if this takes longer than two minutes, read its log$2
hanging provisioner:
  error: 'No PersistentVolume was provisioned: the provisioner $1 does not respond'
  help: read its log$2
no local-path provisioner:
  error: 'No PersistentVolume was provisioned: the provisioner $1 does not respond'
  help: 'check its pod: kubectl -n kube-system get deployment local-path-provisioner; K3s has none with
    --disable=local-storage'
no provisioner:
  error: 'No PersistentVolume was provisioned: the provisioner $1 does not respond'
  help: 'check that it is installed, and its pods: kubectl get csidrivers; kubectl get pods -A'

# StaleRevisions
OnDelete:
  warning: 'The rolling update does not reach all pods: the updateStrategy of $1 is OnDelete'
  happens: must be deleted one by one to be updated
  help: $2
  rule: KK7008
partition:
  warning: 'The rolling update does not reach all pods: the updateStrategy of $1 has a partition'
  happens: will keep the old revision, even if deleted
  help: set updateStrategy.rollingUpdate.partition to 0 when all pods are ready
  rule: KK7017
old revision:
  error: The rolling update has not reached a pod that fails with the old revision
  happens: did not get the new revision
  help: $1
rolling update:
  info: A rolling update is in progress
  happens: will be replaced
  help: wait, or run this goal with -Dkafka-k3s.wait=600

# SchedulingProblems
no scheduler:
  error: No scheduler handles the pods
  help: check K3s on the servers, and spec.schedulerName of the pod
scheduling gate:
  error: A scheduling gate blocks the pods
  help: remove spec.schedulingGates of the pod, or check the controller that set it
new pod:
  info: The pod waits for the scheduler
  help: wait a few seconds

# StartProblems
waits for a volume:
  error: 'The pod waits for a volume, probably because of a missing object: $1'
  help: run {kubectl} get secret $2, and create the missing Secrets
  rule: KK1002
pod starts:
  info: 'The pod is starting: volumes, network and images are being prepared'
  help: 'wait, or read the events: {kubectl} describe pod $1'

# NodeProblems
silent K3s:
  warning: K3s on node $1 does not respond, but Kafka still runs there
  happens: cannot be stopped or replaced
  help: 'restart K3s on the node: systemctl restart k3s-agent (on a server: k3s)'
removed node:
  error: Node $1 was removed from the cluster, and the volumes on it are unavailable
  happens: cannot run on another node
  help: add it to the cluster again, or follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
renamed node:
  error: Node $1 is now called $2, but the volumes on it are bound to the old name
  happens: cannot run until the node has its old name again
  help: 'keep the PVCs: the records are intact. On that machine, set node-name: $1 in /etc/rancher/k3s/config.yaml (or
    --node-name, or K3S_NODE_NAME), restart K3s, and run kubectl delete node $2
    (docs/kubernetes-nodes.md, "A node was renamed")'
unreachable node:
  warning: $1 not respond to the API server
  happens: may be down
  help: 'run this goal again: Kubernetes reports a failed node within a minute. If the node runs, open its port 10250
    for the K3s servers'
node down:
  error: $1 down
  happens: cannot run until $4 back
  help: 'bring $2 back: its pods then start by themselves. If it never returns, follow docs/replace-a-disk.md$3'
  traits: [REPLACES_DISK]
node not ready:
  error: $1 not ready
  happens: cannot run until $4 back
  help: read the log of K3s there (journalctl -u k3s -u k3s-agent), and restart K3s or the node$3

# BusyNodeProblems
CPU limit:
  warning: The CPU limit of the pods is too low for Kafka
  happens: cannot respond in time
  help: '{correct resources.limits.cpu of the node pool | limits.cpu}. Kafka needs no CPU limit'
busy nodes:
  warning: Kafka gets too little CPU time on $1
  happens: cannot respond in time
  help: 'stop or move other workloads on the node: kubectl top pods -A --sort-by=cpu, and top on the node'

# NetworkProblems
no endpoints:
  error: 'Service $1 has no endpoints: its selector matches no Kafka pod'
  help: run {apply}; if the selector has a label that is not committed, remove it with {kubectl} edit service $1
no external IP:
  error: LoadBalancer Service $1 has no external IP
  help: look for another Service with the same port (kubectl get services -A), and for pods svclb-$1 that are Pending
    (kubectl -n kube-system get pods)
  rule: KK5009
blocked host network:
  warning: NetworkPolicy $1 does not admit pods that use the host network
  happens: can connect only to brokers on the same Kubernetes node
  help: remove hostNetwork from the client, or allow the addresses of the Kubernetes nodes (docs/network-policies.md,
    "Clients on the host network")
  rule: KK5014
blocked:
  error: NetworkPolicy $1 blocks $2
  help: allow this $3 there; {kubectl} describe networkpolicy $1 shows its rules
  rule: KK5014
unreachable:
  error: Kafka runs in $1, but other Kafka nodes cannot connect there
  happens: cannot replicate or vote
  help: check that NetworkPolicies and firewalls allow traffic to $1, also between the K3s nodes (UDP 8472); the logs of
    the other pods show the port
  rule: KK5014

# FinalizerProblems
finalizer:
  error: '$1 $2 is stuck in Terminating: the finalizer $3 holds it'
  happens: has stopped, and restarts when the finalizer is removed
  help: 'repair the program that should remove the finalizer, or remove it yourself$4: {kubectl} patch $5 $2 -p
    ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["$3"]}}'''

# MissingPodProblems
scaled to 0:
  error: $1 is scaled to 0 replicas$2
  help: run {apply}
too few pods:
  warning: $1 $2 has $3 of $4 pods
  help: 'read its events if this persists: {kubectl} describe $1 $2'

# MissingObjectProblems
exists by now:
  info: $1 $2 was missing, but exists now
  help: 'wait: Kubernetes tries again within two minutes'
not base64:
  error: $1 $2 does not exist
  help: 'write data as stringData in $3 and apply it: the API server rejects data that is not base64'
  rule: KK1001
not applied:
  error: $1 $2 does not exist
  help: 'apply $3: {apply}'
  rule: KK1002
not created:
  error: $1 $2 does not exist
  help: 'check why $3 $4 does not create it: {kubectl} describe $3 $4'
  rule: KK1002
missing certificate:
  error: $1 $2 does not exist
  help: 'create it with the certificate of its listener: {kubectl} create secret tls $2 --cert=tls.crt --key=tls.key'
  rule: KK1002
missing Secret:
  error: $1 $2 does not exist
  help: create it; mvn kafka-k3s:secrets writes the Secrets of tls and users. The pods then start by themselves within
    two minutes
  rule: KK1002
missing object:
  error: $1 $2 does not exist
  help: create it, or remove the reference to it
  rule: KK1002
missing key:
  error: $2 $3 has no key $1
  help: add the key, or correct the reference to it
  rule: KK8018

# ProvisionProblems
provisioning fails:
  error: Topics and users are not as committed$1
  happens: retries by itself
  help: correct the cause; the whole log is in {kubectl} logs deployment/$2 -c $3
failed Job:
  error: Job $1 failed$2
  help: 'correct the cause, delete the Job and apply it again: {kubectl} delete job $1; {apply}'
retrying Job:
  warning: 'Job $1 is retrying: $2'
  help: 'read the log: {kubectl} logs job/$1'
reverted Job:
  error: 'Job $1 did not run again after the revert: topics and users still match Job $2'
  help: 'delete the Job and apply it again: {kubectl} delete job $1; {apply}'

# CoreDnsPods
no CoreDNS:
  error: 'CoreDNS has no pod: host names do not resolve, so clients cannot connect to Kafka'
  help: run kubectl -n kube-system scale deployment coredns --replicas=2. If there is no such deployment, restart K3s on
    a server, which creates it
CoreDNS not ready:
  error: 'CoreDNS is not ready: host names do not resolve, so clients cannot connect to Kafka'
  help: 'check its pods: kubectl -n kube-system get pods -l k8s-app=kube-dns'
CoreDNS down:
  error: 'CoreDNS ran only on $1: host names do not resolve, so clients cannot connect to Kafka'
  help: 'wait: Kubernetes replaces the pod 5 minutes after the failure of its node. To survive the next failure, run two
    replicas: kubectl -n kube-system scale deployment coredns --replicas=2'

# DriftProblems
rejected manifests:
  warning: 'The API server rejects the committed manifests: they $1'
  help: check that this checkout is up to date (git pull). If a commit was reverted, revert the revert; $2
    (docs/protection.md)
  rule: KK9505
immutable field:
  warning: 'kubectl apply cannot change an immutable field: $1'
  help: 'revert the change in Git; or delete the StatefulSet without its pods, and apply it again: {kubectl} delete
    statefulset $2 --cascade=orphan; {apply}. Existing PVCs keep their size and class'
  rule: KK9501
changed by hand:
  warning: 'The cluster was changed by hand: $1'
  help: undo it with {apply}; to keep it, write it into $2
drift:
  warning: 'The cluster differs from the committed manifests: $1'
  help: run {apply}; Argo CD and Flux do so after a push, unless they are suspended
drift with GitOps:
  warning: 'The cluster differs from the committed manifests: $1'
  help: check that this checkout is up to date (git pull), and $2
other ConfigMap:
  error: $1 in the cluster differs from the committed version
  happens: may not start with it after a restart
  help: 'apply it again before you restart any pod: $2'

# CaProblems
changed CA:
  warning: 'The CA of Kafka changed on $1: clients that trust only the previous CA cannot open connections'
  help: give the new CA to each client and restart it, even if it is still connected (docs/cert-manager.md,
    "Recover from a changed CA"). This warning ends on $2
  rule: KK5020
short-lived CA:
  warning: 'The CA $1 expires on $2: clients cannot connect once it has expired, or cert-manager has renewed it with a new key'
  help: 'in the Certificate of the CA, set duration: 87600h and privateKey.rotationPolicy: Never (docs/cert-manager.md,
    "Extend a short-lived CA")'
  rule: KK5020

# IssuanceProblems
no cert-manager:
  error: cert-manager is not installed, so Certificate $1 cannot be created
  help: 'install cert-manager and create the issuer (docs/cert-manager.md, "Create a CA"), then apply the manifests again: {apply}'
  rule: KK1002
cert-manager down:
  error: cert-manager does not process Certificate $1
  help: 'check that its controller runs: kubectl get pods --all-namespaces -l app.kubernetes.io/name=cert-manager'
  rule: KK1002
missing issuer:
  error: $1 $2 does not exist, so Certificate $3 is not issued
  help: 'create it (docs/cert-manager.md, "Create a CA"), or correct the name and kind of the issuer: {kubectl} get issuers,clusterissuers'
  rule: KK1002
issuer not ready:
  error: $1 $2 is not ready, so Certificate $3 is not issued
  help: 'correct the issuer; cert-manager then continues by itself: {kubectl} describe $1 $2'
  rule: KK1002
request not approved:
  error: CertificateRequest $1 is not approved, so Certificate $2 is not issued
  help: allow the request in the approval policy of cert-manager. If it was denied, then run cmctl renew -n {namespace} $2
  rule: KK1002
request failed:
  error: The issuer rejects CertificateRequest $1, so Certificate $2 is not issued
  help: 'correct the issuer (docs/cert-manager.md, "Other issuers"). cert-manager waits an hour or more before it retries; to retry
    now: cmctl renew -n {namespace} $2'
  rule: KK1002
request pending:
  error: The issuer has not signed CertificateRequest $1, so Certificate $2 is not issued
  help: 'check that the issuer exists and that its controller runs: {kubectl} describe certificaterequest $1'
  rule: KK1002

# CertificateProblems
refused certificate:
  error: 'Kafka refuses the certificate in Secret $1: $2'
  happens: must keep the previous certificate, which $3
  help: 'correct the Secret (docs/security.md, "Renewal"), and do not delete any pod until then: a new pod
    has no previous certificate. {refresh}'
  rule: KK5020
older certificate:
  warning: Kafka uses an older certificate than the one in its Secret
  happens: started before it was renewed
  help: 'restart the pods before the older one expires: {restart}'
  rule: KK5020
expiring certificate:
  warning: The certificate of Kafka expires on $1
  help: renew it (docs/security.md, "Renewal"), then {restart}
  rule: KK5020
expired certificate:
  error: The certificate of Kafka expired on $1
  help: $2 (docs/security.md, "Renewal")
  rule: KK5020
expiring in pods:
  warning: Kafka uses a certificate that expires around $1
  happens: started before $2 was renewed on $3
  help: 'restart the pods: {restart}'
  rule: KK5020
expired in pods:
  error: Kafka uses a certificate that expired around $1
  happens: started before $2 was renewed on $3
  help: $4
  rule: KK5020

# ClusterUnreachableException
API server timeout:
  error: '{message}'
  help: check that K3s runs on the server (systemctl status k3s), that it is reachable from here, and that the context is
    right (kubectl config current-context). Running pods do not need the API server
no kubectl:
  error: '{message}'
  help: install kubectl; status also reads saved answers (-Dkafka-k3s.status)

# Diagnosis
not yet provisioned:
  info: The provisioner has not yet applied the committed topics
  help: wait, or run this goal with -Dkafka-k3s.wait=600
outage:
  error: 'Outage: $1'
  help: follow the first help above; -Dkafka-k3s.wait=600 waits until the pods are ready
not deployed:
  error: $1 is not deployed in $2
  help: run {apply}; if you did, name the right cluster with -Dkafka-k3s.context
