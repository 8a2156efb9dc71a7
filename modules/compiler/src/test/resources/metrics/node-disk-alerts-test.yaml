# Input for "promtool test rules".
rule_files: [rules.yaml]
tests:
  - name: full disks of a node and of a network volume
    interval: 1m
    input_series:
      - &pod0 {series: 'kube_pod_info{namespace="kafka", pod="kafka-0", node="attic"}', values: 1x90}
      - {series: 'kube_pod_info{namespace="kafka", pod="kafka-1", node="cellar"}', values: 1x90}
      - {series: 'kube_pod_info{namespace="kafka", pod="kafka-provision-1", node="attic"}', values: 1x90}
      - &host0 {series: 'node_uname_info{instance="10.0.0.1:9100", nodename="attic"}', values: 1x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/"}', values: 10x90}
      - &size0 {series: 'node_filesystem_size_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/"}', values: 100x90}
      - &mode0 {series: 'node_filesystem_readonly{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/"}', values: 0x90}
      # The full file systems of cellar cannot hold a volume.
      - {series: 'node_uname_info{instance="10.0.0.2:9100", nodename="cellar"}', values: 1x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.2:9100", fstype="xfs", mountpoint="/data"}', values: 40x90}
      - {series: 'node_filesystem_size_bytes{instance="10.0.0.2:9100", fstype="xfs", mountpoint="/data"}', values: 100x90}
      - {series: 'node_filesystem_readonly{instance="10.0.0.2:9100", fstype="xfs", mountpoint="/data"}', values: 0x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/boot"}', values: 1x90}
      - {series: 'node_filesystem_size_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/boot"}', values: 100x90}
      - {series: 'node_filesystem_readonly{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/boot"}', values: 0x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/usr"}', values: 1x90}
      - {series: 'node_filesystem_size_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/usr"}', values: 100x90}
      - {series: 'node_filesystem_readonly{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/usr"}', values: 1x90}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 5x90}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 100x90}
    promql_expr_test:
      - expr: &firing count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Disk|Usage).*"})
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-2"}', value: 1}
  - name: volumes with metrics beside an unrelated disk, a full system disk and a lack of inodes
    interval: 1m
    input_series:
      # The backup disk of attic is full, and its btrfs volume reports no inodes.
      - *pod0
      - *host0
      - *size0
      - *mode0
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/"}', values: 90x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/backup"}', values: 10x90}
      - {series: 'node_filesystem_size_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/backup"}', values: 100x90}
      - {series: 'node_filesystem_readonly{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/backup"}', values: 0x90}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-0"}', values: 90x90}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-0"}', values: 100x90}
      - {series: 'kubelet_volume_stats_inodes_used{namespace="kafka", persistentvolumeclaim="data-kafka-0"}', values: 7x90}
      - {series: 'kubelet_volume_stats_inodes{namespace="kafka", persistentvolumeclaim="data-kafka-0"}', values: 0x90}
      # The system disk of cellar has space, but few inodes.
      - {series: 'kube_pod_info{namespace="kafka", pod="kafka-1", node="cellar"}', values: 1x90}
      - {series: 'node_uname_info{instance="10.0.0.2:9100", nodename="cellar"}', values: 1x90}
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/"}', values: 90x90}
      - {series: 'node_filesystem_size_bytes{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/"}', values: 100x90}
      - {series: 'node_filesystem_files_free{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/"}', values: 5x90}
      - {series: 'node_filesystem_files{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/"}', values: 100x90}
      - {series: 'node_filesystem_readonly{instance="10.0.0.2:9100", fstype="ext4", mountpoint="/"}', values: 0x90}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-1"}', values: 90x90}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-1"}', values: 100x90}
      # The volume of kafka-2 has space, but few inodes.
      - {series: 'kubelet_volume_stats_available_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 90x90}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 100x90}
      - {series: 'kubelet_volume_stats_inodes_used{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 95x90}
      - {series: 'kubelet_volume_stats_inodes{namespace="kafka", persistentvolumeclaim="data-kafka-2"}', values: 100x90}
    promql_expr_test:
      - expr: *firing
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-1"}', value: 1}
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-2"}', value: 1}
  - name: a growing disk, and pods without metrics
    interval: 1m
    input_series:
      - *pod0
      - *host0
      - *size0
      - *mode0
      - {series: 'node_filesystem_avail_bytes{instance="10.0.0.1:9100", fstype="ext4", mountpoint="/"}', values: 60-0.25x90}
    promql_expr_test:
      - expr: *firing
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="KafkaDiskFillingUp", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaUsageNotMonitored"}', value: 1}
  - name: a listener's certificate of one day beside a certificate of years
    interval: 1h
    input_series:
      - {series: 'tlscheck_time_left{kafka_cluster="kafka/kafka", tlscheck_target="kafka-0:9095"}', values: 300000000x23}
      - {series: 'tlscheck_time_left{kafka_cluster="kafka/kafka", tlscheck_target="kafka-0:9097"}', values: 86400-3600x23}
    promql_expr_test:
      - expr: &expires count(max_over_time(ALERTS{alertname="KafkaCertificateExpires", alertstate="firing"}[1d]))
        eval_time: 17h
      - {expr: *expires, eval_time: 20h, exp_samples: [{labels: '{}', value: 1}]}
