  # A local-path volume is a directory of its Kubernetes node, and has no kubelet volume stats. So the first rule takes
  # the fullest writable file system of the pod's node from node-exporter. The second rule covers other volumes.
  - name: kafka-disks
    rules:
      - record: kafka_pod:disk_used:ratio
        expr: >-
          max by (pod, node) (kube_pod_info{namespace="@namespace@", pod=~"@pods@"})
          * on (node) group_left () max by (node) (
          (1 - node_filesystem_avail_bytes{fstype=~"ext.|xfs|btrfs|zfs|f2fs", mountpoint!~"/boot.*"} / node_filesystem_size_bytes
          and node_filesystem_readonly == 0)
          * on (instance) group_left (node)
          max by (instance, node) (label_replace(node_uname_info, "node", "$1", "nodename", "(.+)")))
        labels: {source: node}
      - record: kafka_pod:disk_used:ratio
        expr: >-
          max by (pod) (label_replace(
          1 - kubelet_volume_stats_available_bytes{namespace="@namespace@", persistentvolumeclaim=~"@pvcs@"} / kubelet_volume_stats_capacity_bytes,
          "pod", "$1", "persistentvolumeclaim", "@pvcs@"))
        labels: {source: volume}
      - alert: KafkaDiskAlmostFull
        expr: max by (pod) (kafka_pod:disk_used:ratio{kafka_cluster="@cluster@"}) >= 0.85
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A volume of {{ $labels.pod }} of Kafka @cluster@, or a disk of its node, is {{ $value | humanizePercentage }} full"
          description: Kafka stops when no space is left. mvn kafka-k3s:status names the largest topic and the remedy.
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
