# Message templates for problems that are detected from the cluster state, grouped by the class that detects them.
# Problems that are detected from an error message are in errors.yaml, which also documents help, steps and the {placeholders}.
#
# error, warning or info: the cause; must be the first key. Use info for problems that resolve by themselves
# happens: the effect, as a predicate that follows one or several pod names
# help, steps: the suggested fix. Commands that delete or restart pods must be passed as values from PodDeletion
# rule: the rule that detects the cause at build time
# traits: properties that the diagnosis acts on (see Trait)
#
# $1 to $9 are replaced with the values that the class passes.

# KafkaProblems
missing voters:
  error: The controller quorum has $1 voters, but $2 missing from the manifests
  happens: cannot elect a quorum leader, because too few voters are left for a majority
  help: keep the PVCs of the removed controllers. Revert the commit that removed them, and deploy the revert
  rule: KK9504
lost disks:
  error: The controller quorum cannot elect a leader, because $1 of $2 controllers have lost their disks
  happens: cannot start until you allow one of the empty disks to be formatted
  help:
  - keep the disk of $3, because it has the only copy of the metadata
  - follow docs/replace-a-disk.md, "If two of three controllers have lost their disks"
offline:
  error: 'These partitions are offline, because they have no leader: $1'
  help: get $2 running again, because the last in-sync replicas of these partitions are stored there
read-only:
  error: 'These partitions reject writes with acks=all, because they have fewer in-sync replicas than min.insync.replicas: $1'
  help: get $2 running and in sync again, because the missing replicas are stored there
growing:
  info: The cluster is scaling up. So far, $1 of $2 controllers are voters, and $3 of $4 partitions still have a single replica
  happens: will be ready after joining the controller quorum
  help: wait until the scale-up is complete. To follow it, run {kubectl} rollout status deployment/$5
replica on a removed node:
  warning: Broker $2 was removed, but it is still assigned replicas of $1
  help: move these replicas to another broker with kafka-reassign-partitions
  rule: KK9505
out of sync:
  info: Broker $1 is still catching up on $2
  help: 'wait until the broker is in sync. If the number of partitions does not fall, read the broker''s log: {kubectl} logs $1'
no majority:
  error: The controller quorum has no majority, because only $1 of $2 controllers can vote
  help:
  - start the stopped controllers again with their existing disks. The quorum forms by itself once a majority is running
  - if the disks of most controllers are lost, follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
no leader:
  error: The controller quorum has no leader, so Kafka cannot elect partition leaders or create topics
  help: 'look for the reason in the logs of the controllers: {kubectl} logs $1'
slow:
  warning: Kafka did not answer the status queries in time, so this report may be incomplete
  help: 'look for the reason in the log of a Kafka pod: {kubectl} logs $1'
overridden setting:
  warning: The broker setting $1 was changed dynamically to "$2", which overrides the value "$3" in the committed manifests
  help:
  - $4
  - to go back to the value in the manifests, run $5

# TopicProblems
missing topic:
  error: The $1 not exist in Kafka, although declared in kafka.yaml. Clients cannot produce to or consume from a missing topic
  help: 'recreating a deleted topic does not bring back its records. To recreate the topic, rerun the topic provisioner: $2'
topic not deleted:
  warning: 'Topic "$1" still exists, although kafka.yaml declares it with "state: absent"'
  help:
  - to keep the topic, remove the declaration from kafka.yaml
  - 'to delete the topic and all its records, first stop any client that recreates it. Then rerun the topic provisioner: $2'
more partitions:
  warning: Topic "$1" has $2 partitions, but kafka.yaml declares $3. The topic provisioner will fail at its next run
  help:
  - keep the extra partitions, because Kafka cannot remove them
  - '{edit set topics.$1.partitions to $2}'
fewer partitions:
  warning: Topic "$1" has only $2 of the $3 partitions that kafka.yaml declares. It was probably deleted and then recreated by a client
  help: 'add the partitions by rerunning the topic provisioner: $4'
more replicas:
  warning: Topic "$1" has $2 replicas, but kafka.yaml declares $3. The topic provisioner will fail at its next run
  help:
  - '{edit set topics.$1.replicationFactor to $2}'
  - if you want fewer replicas, deploy that change first. Then lower replicationFactor in a separate commit
topic config:
  warning: The setting $2 of topic "$1" was changed by hand. Its value is "$3", but kafka.yaml declares "$4"
  help:
  - $5
  - to keep the current value, write it into kafka.yaml
  - 'to go back to the value in kafka.yaml, rerun the topic provisioner: $6'
lost records:
  warning: '$1 started with an empty disk. These partitions had no other replica, so their records are lost: $2'
  help:
  - $3
  - restart the consumers of these partitions, because the offsets begin at 0 again
  - raise the replication factor to survive the next loss of a disk
  rule: KK3503

# MoveProblems
moving:
  info: Partitions are being reassigned between brokers, with $1
  help: no action is needed. To wait until the reassignment is done, run the status goal with -Dkafka-k3s.wait=3600
stalled move:
  warning: Replicas still have to move to other brokers, but no reassignment is running ($1)
  help:
  - read the log of the topic provisioner, which starts the reassignments, and fix the error that it reports
  - 'then rerun the topic provisioner: $2'
slow move:
  info: Partitions are being reassigned between brokers, with $1. The current batch has been running for several minutes
  help:
  - wait, because large partitions can take hours. Run the status goal again to see whether the remaining size falls
  - if the size does not fall, raise rebalance.throttle in kafka.yaml above the rate at which clients write
  - also check that $2 can reach the other brokers
move waits for a broker:
  warning: Replicas of $1 cannot move to other brokers while $2 out of sync
  help: bring $3 back in sync. The reassignment then continues by itself
failing mover:
  warning: The topic provisioner cannot reassign some replicas to other brokers ($1)
  help:
  - fix the error shown above. The reassignment is then retried automatically
  - Kafka places no new replicas on a cordoned broker. If only cordoned brokers are left, remove cordoned.log.dirs from
    one of them, or add a broker
no room:
  error: Replicas cannot move, because no broker has enough disk space for $1
  help:
  - add a broker or free disk space. A lower retention also frees space, but deletes the oldest records
  - the smallest replica that has to move needs $2. A reassignment may use only half of a broker's free space, and must leave 10% of
    its disk free
cannot drain:
  warning: $1 cannot be drained, because every other broker already has a replica of $2
  help:
  - before you remove the broker, add another broker or lower the replicationFactor of the topic
  - if you only want to replace the broker's Kubernetes node or disk, the broker does not have to be empty. Wait until no
    partition is moving or under-replicated
too few brokers:
  warning: Too few brokers are left to hold all replicas of $1
  help:
  - add a broker, or lower the replicationFactor of the topic
  - if a commit removed or drained a broker by mistake, revert that commit
  rule: KK9505
removed too early:
  error: 'These partitions are offline, because only a removed broker has their records: $1'
  help: keep the PVCs of the removed broker ($2), because no other broker has these records
  steps:
  - revert the commit that removed the broker, and deploy the revert
  - drain the broker (docs/scaling.md, "Remove brokers")
  - remove the broker when the status goal shows it as "empty, safe to remove"
  rule: KK9505
still registered:
  warning: Kafka still has a registration for the removed $1, which blocks the next upgrade of the metadata version
  help: 'unregister the broker: $2'

# ProcessProblems
cannot join:
  error: Kafka exits, because it cannot join the controller quorum
  help: look for the reason in the logs of the controller pods
corrected Secret:
  info: The pod failed with an earlier version of the TLS Secret. The Secret has since been fixed
  help:
  - you can wait, because Kubernetes restarts the container within five minutes. Recreating the pod is faster
  - $1
killed:
  error: Container "$1" was killed (exit code 137), but not by Kubernetes
  help: 'on node $2, check whether Linux ran out of memory: dmesg | grep -i oom'
  rule: KK7016
exit:
  error: Container "$2" exited with code $3$4
  help: 'look for the reason in the container''s log: {kubectl} logs --previous $1 -c $2'
OOMKilled:
  error: Container "$1" was OOMKilled, because it used more memory than $2
  help:
  - keep the heap at no more than about half of the memory limit
  - '{correct the node pool''s heap size and memory limit | the heap size and the memory limit}'
  rule: KK7010
killed by a probe:
  error: The kubelet kills container "$1", because its $2 probe fails
  help: check why the container does not respond in time. If a broker needs longer to recover its logs, raise
    failureThreshold of the startup probe
  rule: KK7001
Kafka starts:
  info: Kafka is starting
  help: wait until Kafka has started. To watch its progress, run {kubectl} logs -f $1
Kafka recovers:
  info: Kafka is starting after an unclean shutdown
  help: wait until the broker has recovered its partitions. To watch its progress, run {kubectl} logs -f $1
probe timeout:
  warning: Kafka is running, but its readiness probe times out
  help: 'check whether the pod''s Kubernetes node is overloaded: kubectl top nodes'
  traits: [PROBE_TIMEOUT]
wrong setting:
  error: $1
  help: '{setting}'
unknown error:
  error: $1
  help: 'look for the cause in the full log: {kubectl} $2'
not probed:
  info: Kafka has started, but the kubelet has not probed it yet
  help: 'wait a few seconds. If the pod stays unready, read its events: {kubectl} describe pod $1'
no longer ready:
  warning: Kafka is running, but its pod is no longer ready
  help: 'look for the reason in the pod''s log: {kubectl} logs $1'
failing probe:
  error: Kafka is running, but the readiness probe of its pod fails
  help: '{correct the spec.patches entry for the probe | the port and command of the probe}'
  rule: KK7020

# PodProblems
stuck in Terminating:
  error: The pod is stuck in Terminating, because its Kubernetes node has not reported that it stopped
  help: check that K3s is running on node $1. Do not delete the pod with --force while Kafka may still be running there
terminating:
  info: Pods are terminating
  help: wait while Kafka hands over the leadership of its partitions
stopped:
  error: The Kubernetes node rejected or stopped the pod$1
  help: 'check the pods and the reserved resources of the node: kubectl describe node $2'
init container:
  info: $1
  help: wait for the init container to finish. To see what it is doing, run {kubectl} logs $2 -c $3

# VolumeProblems
lost claim:
  error: The PVC is in the phase Lost, because its PersistentVolume no longer exists
  help:
  - check whether the files are still on the disk. If they are, recreate the PersistentVolume under its old name
  - if the files are gone, follow docs/replace-a-disk.md
  rule: KK9011
  traits: [REPLACES_DISK]
deleted claim:
  error: The pod's PVC was deleted while it was still in use
  help:
  - if the volume still exists, set its reclaim policy to Retain now (docs/taking-over-disks.md, step 2). Without Retain, the
    records are deleted when the pod stops
  - the pod has to be recreated with a new, empty disk
  - $1
unknown class:
  error: Storage class "$1" does not exist$2
  help: 'install the storage class. To use another class instead, follow these steps:'
  steps: &change-class
  - '{accept KK9506 correct the node pool''s storage.class | correct storageClassName}'
  - $3
  - 'apply the manifests again: {apply}'
  rule: KK1002
no class:
  error: The PVCs have no storageClassName, and the cluster has no default storage class
  steps: *change-class
  rule: KK6001
class of a reserved volume:
  error: PVC $1 is reserved for the existing volume $2, but is not bound to it
  help:
  - keep the PVC, because the volume may hold records
  - 'compare the storage class and the claimRef of the volume with the PVC: kubectl describe pv $2'
failing provisioner:
  error: The storage provisioner of class "$1" cannot create the volume
  help: read the log of the storage provisioner$2
provisioning:
  info: The storage provisioner of class "$1" is creating the volume
  help: if this takes longer than two minutes, read the log of the storage provisioner$2
hanging provisioner:
  error: No PersistentVolume was created, because the storage provisioner $1 does not respond
  help: read the log of the storage provisioner$2
no local-path provisioner:
  error: No PersistentVolume was created, because the storage provisioner $1 does not respond
  help:
  - 'check that the storage provisioner is running: kubectl -n kube-system get deployment local-path-provisioner'
  - K3s does not install local-path-provisioner if the server was started with --disable=local-storage
no provisioner:
  error: No PersistentVolume was created, because the storage provisioner $1 does not respond
  help: 'check that the storage driver is installed and running: kubectl get csidrivers; kubectl get pods -A'

# StaleRevisions
OnDelete:
  warning: $1 does not update its pods, because its updateStrategy is OnDelete
  happens: will keep running the old revision until deleted
  help:
  - $3
  - $2
  rule: KK7008
partition:
  warning: $1 does not update all its pods, because updateStrategy.rollingUpdate.partition is set
  happens: will keep the old revision, even if deleted
  help: when all pods are ready, set updateStrategy.rollingUpdate.partition to 0
  rule: KK7017
old revision:
  error: A pod is failing on the old revision of its StatefulSet, and the rolling update has not replaced it
  happens: did not get the updated pod template
  help: $1
rolling update:
  info: A rolling update is in progress
  happens: will be replaced
  help: &wait-for-rollout no action is needed. To wait until the rollout is done, run the status goal with -Dkafka-k3s.wait=600

# RestarterProblems
update waits:
  warning: The rolling update is waiting for $1
  happens: will be restarted when all other pods are ready
  help:
  - make $2 ready again. The update then continues by itself
  - to restart a pod anyway, at the risk of an outage, follow docs/rolling-updates.md, "Force an update"
update in progress:
  info: A rolling update is in progress, and is waiting for $1
  happens: will be restarted when all other pods are ready
  help: *wait-for-rollout
no restarter:
  warning: The restarter Deployment, which performs rolling updates, does not exist. Changes to the manifests therefore do
    not reach the Kafka pods
  happens: will keep the old revision
  help: 'apply the manifests again to create Deployment $1: {apply}'
failing restarter:
  warning: The restarter pod, which performs rolling updates, is not running. Changes to the manifests therefore do not reach
    the Kafka pods
  happens: will keep the old revision
  help: $1
stuck restarter:
  warning: All Kafka pods are ready, but the restarter, which performs rolling updates, $1
  happens: will keep the old revision
  help:
  - 'read the restarter''s log: {kubectl} logs deployment/$2'
  - check that NetworkPolicies let the restarter reach the Kubernetes API server, and that its Role and RoleBinding exist
  - check that no other PodDisruptionBudget selects the Kafka pods

# SchedulingProblems
no scheduler:
  error: No Kubernetes scheduler has tried to schedule the pods
  help: check that K3s is running on the servers, and that spec.schedulerName of the pod is correct
scheduling gate:
  error: A scheduling gate blocks the pods
  help: remove spec.schedulingGates from the pod, or check the Kubernetes controller that set the gate
new pod:
  info: The pod is waiting for the scheduler
  help: wait a few seconds

# StartProblems
waits for a volume:
  error: The pod is waiting for a volume, probably because a Secret is missing. It needs $1
  help:
  - '{backups}'
  - create the Secrets that are missing. To see which ones exist, run {kubectl} get secret $2
  rule: KK1002
pod starts:
  info: The pod is starting. Kubernetes is preparing its volumes, network and images
  help: wait until the pod has started. To see its progress, run {kubectl} describe pod $1

# NodeProblems
silent K3s:
  warning: K3s on node $1 does not respond, but Kafka is still running there
  happens: cannot be stopped or replaced
  help: restart K3s on that node. Run systemctl restart k3s-agent on an agent node, or systemctl restart k3s on a server node
removed node:
  error: Node $1 was removed from the Kubernetes cluster, so the volumes on it are unavailable
  happens: cannot move to another node without those volumes
  help:
  - add the node to the Kubernetes cluster again under the same name
  - if the node is gone for good, follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
renamed node:
  error: Node "$1" was renamed to "$2", but the volumes on it are bound to the old name
  happens: cannot run until the node has its old name again
  help: keep the PVCs, because the records are intact (docs/kubernetes-nodes.md, "A node was renamed")
  steps:
  - 'on that node, set "node-name: $1" in /etc/rancher/k3s/config.yaml, or pass that name in --node-name or K3S_NODE_NAME'
  - restart K3s on that node
  - 'remove the Node object with the new name: kubectl delete node $2'
unreachable node:
  warning: $1 not respond to the API server
  happens: may be down
  help:
  - check that each node named above has power and network. Kubernetes needs up to a minute to report a failed node
  - if a node is running, allow connections from the K3s servers to its port 10250
node down:
  error: $1 down
  happens: cannot run until $4 back
  help:
  - bring $2 back online. The pods then start by themselves$3
  - if a node is gone for good, follow docs/replace-a-disk.md
  traits: [REPLACES_DISK]
node not ready:
  error: $1 not ready
  happens: cannot run until $4 ready again
  help: look for the cause on $2 with journalctl -u k3s -u k3s-agent. Then restart K3s, or reboot the node$3

# BusyNodeProblems
CPU limit:
  warning: The CPU limit of the pods is too low for Kafka
  happens: cannot respond in time
  help:
  - '{edit remove or raise the node pool''s resources.limits.cpu | remove or raise limits.cpu}'
  - Kafka does not need a CPU limit
busy nodes:
  warning: Kafka gets too little CPU time on $1
  happens: cannot respond in time
  help: stop or move other workloads that use much CPU. To find them, run "top" on the node, or run kubectl top pods -A --sort-by=cpu

# NetworkProblems
no endpoints:
  error: Service $1 has no endpoints, because its selector matches no Kafka pod
  help:
  - 'apply the manifests again: {apply}'
  - 'if the selector has a label that is not in the manifests, remove that label: {kubectl} edit service $1'
no external IP:
  error: LoadBalancer Service $1 has no external IP
  help:
  - 'check whether another Service uses the same port: kubectl get services -A'
  - 'check whether the pods named svclb-$1 are Pending: kubectl -n kube-system get pods'
  rule: KK5009
blocked host network:
  warning: NetworkPolicy "$1" does not admit pods that use the host network
  happens: can connect only to brokers on the same Kubernetes node
  help: remove hostNetwork from the client, or allow the addresses of the Kubernetes nodes (docs/network-policies.md,
    "Clients on the host network")
  rule: KK5014
blocked:
  error: NetworkPolicy "$1" blocks $2
  help: add an $3 rule that allows this traffic. To see the current rules, run {kubectl} describe networkpolicy $1
  rule: KK5014
unreachable:
  error: Connections from other Kafka pods to $1 fail, although Kubernetes reports that Kafka is running
  happens: cannot replicate records or elect a quorum leader over these connections
  steps:
  - check that $2 power and network. Kubernetes needs up to a minute to report a failed node
  - check that NetworkPolicies allow traffic to $1. The connection errors in the Kafka logs show the port
  - check that firewalls allow UDP port 8472 between the K3s nodes
  rule: KK5014

# FinalizerProblems
finalizer:
  error: $1 $2 is stuck in Terminating, because the finalizer $3 has not been removed
  happens: cannot restart until the finalizer is removed
  help:
  - $4
  - repair the Kubernetes controller that is responsible for removing the finalizer
  - 'if that is not possible, remove the finalizer yourself: {kubectl} patch $5 $2 -p
    ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["$3"]}}'''

# MissingPodProblems
scaled to 0:
  error: $1 is scaled to 0 replicas$2
  help: 'apply the manifests again: {apply}'
too few pods:
  warning: $1 $2 is missing pods ($3 of $4 exist)
  help: 'if the pods stay missing, look for the reason in the events: {kubectl} describe $1 $2'

# MissingObjectProblems
exists by now:
  info: $1 "$2" was missing, but exists now
  help: no action is needed. Kubernetes tries again within two minutes
not base64:
  error: $1 "$2" does not exist, because the API server rejects data that is not base64
  help: in $3, rename the field "data" to "stringData". Then apply the file
  rule: KK1001
not applied:
  error: $1 "$2" does not exist
  help: 'create it from $3 by applying the manifests again: {apply}'
  rule: KK1002
not created:
  error: $1 "$2" does not exist
  help: 'find out why $3 "$4" has not created the $1: {kubectl} describe $3 $4'
  rule: KK1002
missing certificate:
  error: $1 "$2" does not exist
  help:
  - '{backups}'
  - 'create the Secret with the certificate of its listener: {kubectl} create secret tls $2 --cert=tls.crt --key=tls.key'
  rule: KK1002
missing Secret:
  error: $1 "$2" does not exist
  help:
  - '{backups}'
  - if the Secret existed before, recreate it from your saved copy
  - for a new cluster or user, run mvn kafka-k3s:secrets. It writes the Secret to a file and prints the command that creates it
  - the pods start by themselves within two minutes after the Secret is created
  rule: KK1002
missing object:
  error: $1 "$2" does not exist
  help: create $1 "$2", or remove the reference to it from the pod template
  rule: KK1002
missing PVC:
  error: $1 "$2" does not exist
  help:
  - if the old volume still exists, bind the PVC to it (docs/taking-over-disks.md). A new PVC would otherwise get an empty disk
  - if there is no old volume, create the PVC
  rule: KK1002
missing key:
  error: $2 $3 has no key "$1"
  help: add the key "$1", or correct the key name that the pod refers to
  rule: KK8018

# ProvisionProblems
provisioning fails:
  error: The topic provisioner cannot apply the declared topics and users$1
  happens: will keep retrying
  help: fix the error shown above. To read the pod's full log, run {kubectl} logs deployment/$2 -c $3
failed Job:
  error: Job $1 failed$2
  help: 'fix the error that made the Job fail. Then run the Job again: $3'
retrying Job:
  warning: 'Job $1 is retrying after this error: $2'
  help: 'look for details in the Job''s log: {kubectl} logs job/$1'
reverted Job:
  error: Job $1 did not run again after a commit was reverted. Kafka still has the topics and users of the reverted commit,
    which Job $2 applied
  help: 'run the Job again: $3'

# CoreDnsPods
no CoreDNS:
  error: CoreDNS has no pod. Host names do not resolve, so clients cannot connect to Kafka
  help:
  - 'start CoreDNS: kubectl -n kube-system scale deployment coredns --replicas=2'
  - if that Deployment does not exist, restart K3s on a server node. K3s then recreates the Deployment
CoreDNS not ready:
  error: CoreDNS is not ready. Host names do not resolve, so clients cannot connect to Kafka
  help: 'check the CoreDNS pods: kubectl -n kube-system get pods -l k8s-app=kube-dns'
CoreDNS down:
  error: CoreDNS is down, because it ran only on $1. Host names do not resolve, so clients cannot connect to Kafka
  help:
  - wait until Kubernetes replaces the CoreDNS pod. That happens five minutes after the node failed
  - 'to survive the next failure, run two replicas: kubectl -n kube-system scale deployment coredns --replicas=2'

# DriftProblems
rejected manifests:
  warning: The API server rejects the committed manifests, because they $1
  help:
  - check that this checkout is up to date (git pull)
  - if the rejected manifests come from a git revert, undo that revert
  - $2
  rule: KK9505
immutable field:
  warning: The committed manifests change an immutable field. $1
  help:
  - revert the change in Git, or recreate the StatefulSet
  - if you recreate the StatefulSet, its pods keep running, and existing PVCs keep their size and class
  - 'to recreate it, run {kubectl} delete statefulset $2 --cascade=orphan; {apply}'
  rule: KK9501
other volumes:
  warning: The committed manifests no longer have a volume that the pods use. $1
  help: revert the change in Git. Do not recreate the StatefulSet, because its pods would restart without the records on
    that volume
  rule: KK9506
more Kafka nodes:
  warning: The cluster has more Kafka nodes than the committed manifests. $1
  help:
  - do not apply these manifests yet, because that would stop $2. You could lose the only copy of some records, or a voter
    that the controller quorum needs
  - check that this checkout is up to date (git pull)
  - to remove a broker, drain it first (docs/scaling.md, "Remove brokers")
  rule: KK9505
changed by hand:
  warning: The cluster was changed by hand. $1
  help:
  - $2
  - to keep the change, {edit make the same change | make the same change in the manifests}
  - to undo the change, run {apply}
drift:
  warning: The cluster differs from the committed manifests. $1
  help:
  - $2
  - 'check that this checkout is up to date (git pull). Then apply the manifests: {apply}'
drift with GitOps:
  warning: The cluster differs from the committed manifests. $1
  help:
  - $2
  - check that this checkout is up to date (git pull) and pushed
  - $3
other ConfigMap:
  error: $1 in the cluster differs from the committed version
  happens: may fail to start after a restart
  help:
  - $2
  - 'before you restart any pod, apply the manifests again: {apply}'
  - $3

# CaProblems
changed CA:
  warning: The CA of Kafka changed on $1. Clients that trust only the previous CA cannot open connections
  help:
  - give the new CA to each client and restart the client, even if it is still connected
  - follow docs/cert-manager.md, "Recover from a changed CA". This warning is shown until $2
  rule: KK5020
short-lived CA:
  warning: The CA $1 expires on $2. Clients cannot connect once it has expired, or once cert-manager has renewed it with a new key
  help: 'in the cert-manager Certificate that defines the CA, set duration to "87600h" (ten years) and privateKey.rotationPolicy to "Never" (docs/cert-manager.md,
    "Extend a short-lived CA")'
  rule: KK5020

# IssuanceProblems
no cert-manager:
  error: cert-manager is not installed, so Certificate $1 cannot be created
  steps:
  - install cert-manager and create the issuer (docs/cert-manager.md, "Create a CA")
  - 'apply the manifests again: {apply}'
  rule: KK1002
cert-manager down:
  error: cert-manager has not processed Certificate $1
  help: 'check that cert-manager is running: kubectl get pods --all-namespaces -l app.kubernetes.io/name=cert-manager'
  rule: KK1002
missing issuer:
  error: $1 $2 does not exist, so Certificate $3 is not issued
  help:
  - create the issuer (docs/cert-manager.md, "Create a CA"), or correct its name and kind in the Certificate
  - to list the existing issuers, run {kubectl} get issuers,clusterissuers
  rule: KK1002
issuer not ready:
  error: $1 $2 is not ready, so Certificate $3 is not issued
  help:
  - 'look up the issuer''s error: {kubectl} describe $1 $2'
  - fix that error. Then cert-manager issues the certificate by itself
  rule: KK1002
request not approved:
  error: CertificateRequest $1 is not approved, so Certificate $2 is not issued
  help:
  - allow the request in the approval policy of cert-manager
  - 'if the request was already denied, make a new request: cmctl renew -n {namespace} $2'
  rule: KK1002
request failed:
  error: The issuer rejects CertificateRequest $1, so Certificate $2 is not issued
  help:
  - change the issuer so that it accepts the request (docs/cert-manager.md, "Other issuers")
  - it can take cert-manager an hour or more to retry. To retry now, run cmctl renew -n {namespace} $2
  rule: KK1002
request pending:
  error: The issuer has not signed CertificateRequest $1, so Certificate $2 is not issued
  help: 'check that the issuer exists and that its controller is running: {kubectl} describe certificaterequest $1'
  rule: KK1002

# CertificateProblems
refused certificate:
  error: 'Kafka refuses the certificate in Secret $1: $2'
  happens: will keep using the previous certificate, which $3
  help:
  - do not delete any pod yet, because a new pod cannot fall back to the previous certificate
  - correct the Secret (docs/security.md, "Renewal")
  - '{refresh}'
  rule: KK5020
older certificate:
  warning: Kafka uses an older certificate than the certificate in its Secret
  happens: cannot use the renewed certificate without a restart
  help:
  - restart the pods before the older certificate expires
  - '{restart}'
  rule: KK5020
expiring certificate:
  warning: The certificate of Kafka expires on $1
  steps:
  - renew the certificate (docs/security.md, "Renewal")
  - '{restart}'
  rule: KK5020
expired certificate:
  error: The certificate of Kafka expired on $1
  help: $2
  rule: KK5020
expiring in pods:
  warning: Kafka still uses an old certificate that expires around $1
  happens: must be restarted to load $2, which was renewed on $3
  help: '{restart}'
  rule: KK5020
expired in pods:
  error: Kafka still uses an old certificate that expired around $1
  happens: must be restarted to load $2, which was renewed on $3
  help: $4
  rule: KK5020

# ClusterUnreachableException
API server timeout:
  error: '{message}'
  help: check that K3s is running on the server (systemctl status k3s) and that you can reach it from here. Also check the
    context (kubectl config current-context). Running pods keep working while the API server is unavailable
no kubectl:
  error: '{message}'
  help: install kubectl. Without kubectl, the status goal can only read saved kubectl output (-Dkafka-k3s.status=<directory>)

# Diagnosis
not yet provisioned:
  info: The topic provisioner has not yet applied the topics of kafka.yaml to the cluster
  help: *wait-for-rollout
outage:
  error: 'Outage: $1'
  help: follow the help for the first problem above. To wait until the pods are ready, run the status goal with -Dkafka-k3s.wait=600
not deployed:
  error: $1 is not deployed in $2
  help:
  - '{backups}'
  - if Kafka runs in another Kubernetes cluster, select its kubectl context with -Dkafka-k3s.context=<name>
  - '{deploy}'
