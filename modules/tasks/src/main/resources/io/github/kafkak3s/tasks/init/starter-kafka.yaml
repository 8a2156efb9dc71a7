# yaml-language-server: $schema=@schema@
#
# One Kafka cluster. `mvn kafka-k3s:generate` compiles this file into the manifests below deploy/.
# Commit both; Argo CD, Flux or kubectl apply the manifests.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  # Also the namespace, and the beginning of all names. For another one, delete this file and run
  # mvn kafka-k3s:init -Dkafka-k3s.name=…
  name: @name@
spec:
  version: 4.3.1

  # The random id of this cluster, which is written on every disk. Never change it.
  clusterId: @clusterId@

  nodePools:
    @name@:               # a pool with the cluster's name adds nothing to the names of its pods: @name@-0, …
      # Each pod is broker and controller. No two run on the same K3s node, so three replicas need three K3s nodes.
      # With a single K3s node: replicas: 1.
      replicas: 3
      storage:
        size: 10Gi        # per pod; storage class local-path, whose volumes cannot be enlarged
      # The defaults; the heap is half of the memory limit.
      # resources:
      #   requests: {cpu: 500m, memory: 1Gi}
      #   limits: {memory: 1Gi}

  # The plugin's agent runs inside Kafka's JVM, and guards against damaged, hung and full disks. With false, the pods run
  # unmodified Kafka, and some failures need manual steps (mvn kafka-k3s:explain -Dpage=agent).
  agent: @agent@
  # A change restarts one pod at a time, and waits while another pod is not ready. For this, a small pod may evict and delete the
  # Kafka pods through the Kubernetes API. A cluster with a single pod gets a restarter only with backups, to delete stuck Jobs.
  restarter: true

  # The API server rejects what would stop the cluster or delete its records: fewer pods after git revert, kubectl scale, the
  # deletion of the Namespace or of claims. Applying it takes the right to create cluster-scoped objects, and Kubernetes 1.30.
  # Without them, remove this line.
  validatingAdmissionPolicy: true

  # The cluster is open: every client that can connect has full access. To restrict access, set tls and authentication
  # (mvn kafka-k3s:explain -Dpage=security).
  # With authentication, this file is the complete list of users: any other user loses its password, ACLs and quotas.
  provisioner: {undeclaredUsers: revoke}

  # Kafka's own options, checked against the release above. Replication factors are derived from the number of brokers, and
  # log.retention.bytes from the disk size: records are deleted after 168 hours, or earlier if a partition exceeds that size.
  # Every write is synced to disk, so that it survives a power cut. With many active partitions, that can multiply the latency
  # (mvn kafka-k3s:explain -Dpage=sizing).
  # config:
  #   log.flush.interval.messages: 1    # the default, which syncs every write
  #   num.partitions: 3
  #   log.retention.hours: 72

  # Topics are not created automatically, unless config has auto.create.topics.enable: true. A Deployment creates the
  # ones declared here.
  # topics:
  #   orders.placed: {partitions: 3}
