  # The kubelet reports the usage of most volumes, including the local-path volumes of K3s since April 2024. A pod without
  # such metrics gets the fullest writable file system of its node. The others add only the disks on which the kubelet evicts.
  - name: kafka-disks
    rules:
      - record: kafka_pod:disk_used:ratio
        expr: >-
          max by (pod) (label_replace(
          1 - kubelet_volume_stats_available_bytes{namespace="@namespace@", persistentvolumeclaim=~"@pvcs@"} / kubelet_volume_stats_capacity_bytes
          or label_replace(kubelet_volume_stats_inodes_used{namespace="@namespace@", persistentvolumeclaim=~"@pvcs@"}
          / (kubelet_volume_stats_inodes > 0), "unit", "inodes", "", ""),
          "pod", "$1", "persistentvolumeclaim", "@pvcs@"))
        labels: {source: volume}
      - record: kafka_host:disk_used:ratio
        expr: >-
          max by (node, mountpoint) (
          ((1 - node_filesystem_avail_bytes / node_filesystem_size_bytes
          or label_replace(1 - node_filesystem_files_free / (node_filesystem_files > 0), "unit", "inodes", "", ""))
          and ignoring (unit) node_filesystem_readonly{fstype=~"ext.|xfs|btrfs|zfs|f2fs", mountpoint!~"/boot.*"} == 0)
          * on (instance) group_left (node)
          max by (instance, node) (label_replace(node_uname_info, "node", "$1", "nodename", "(.+)")))
        labels: {source: node}
      - record: kafka_pod:disk_used:ratio
        expr: >-
          max by (pod, node) (kube_pod_info{namespace="@namespace@", pod=~"@pods@"})
          * on (node) group_left () max by (node) (kafka_host:disk_used:ratio{kafka_cluster="@cluster@"})
          unless on (pod) kafka_pod:disk_used:ratio{kafka_cluster="@cluster@", source="volume"}
          or max by (pod, node) (kube_pod_info{namespace="@namespace@", pod=~"@pods@"})
          * on (node) group_left () max by (node) (kafka_host:disk_used:ratio{kafka_cluster="@cluster@",
          mountpoint=~"/|/var|/var/lib|/var/lib/kubelet|/var/lib/rancher(/k3s)?"})
        labels: {source: node}
      - alert: KafkaDiskAlmostFull
        expr: max by (pod) (kafka_pod:disk_used:ratio{kafka_cluster="@cluster@"}) >= 0.85
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A volume of {{ $labels.pod }} of Kafka @cluster@, or a disk of its node, is {{ $value | humanizePercentage }} full"
          description: Kafka stops when no space or no inode is left. mvn kafka-k3s:status names the largest topic and the remedy.
      - alert: KafkaDiskFillingUp
        expr: >-
          max by (pod) (kafka_pod:disk_used:ratio{kafka_cluster="@cluster@"} > 0.5
          and predict_linear(kafka_pod:disk_used:ratio{kafka_cluster="@cluster@"}[1h], 14400) > 1)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "At its current growth, a volume of {{ $labels.pod }} of Kafka @cluster@, or a disk of its node, is full within four hours"
          description: Check that the retention limits fit the disk. mvn kafka-k3s:status names the largest topic.
      - alert: KafkaUsageNotMonitored
        expr: (count(count by (pod) (kafka_pod:disk_used:ratio{kafka_cluster="@cluster@"})) or vector(0)) < @nodes@
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Prometheus lacks the disk metrics of some pods of Kafka @cluster@"
          description: Check that Prometheus scrapes node-exporter and kube-state-metrics, and that each Kubernetes node is named after its host.
