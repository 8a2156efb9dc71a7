  - name: kafka-partial-failures
    rules:
      - alert: KafkaReplicaDamaged
        expr: max by (pod, partition) (kafka_node_damaged_replicas{kafka_cluster="@cluster@"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.pod }} of Kafka @cluster@ has a damaged replica{{ with $labels.partition }} of {{ . }}{{ end }}"
          description: Do not replace a disk yet. mvn kafka-k3s:status names the partitions, and prints the repair command.
      - alert: KafkaDiskNotVerified
        expr: max by (pod) (kafka_node_scrub_age_seconds{kafka_cluster="@cluster@"}) > 21 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disks of {{ $labels.pod }} of Kafka @cluster@ have not been verified for {{ $value | humanizeDuration }}"
          description: Damage can go unnoticed. See mvn kafka-k3s:explain -Dpage=damaged-disks.
      - alert: KafkaPeerUnreachable
        expr: max by (pod) (kafka_node_unreachable_peers{kafka_cluster="@cluster@"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.pod }} of Kafka @cluster@ cannot reach {{ $value }} of its peers"
          description: A node is down, or the pod network is broken. mvn kafka-k3s:status names the node or the link.
      - alert: KafkaClockWrong
        expr: max by (pod) (abs(kafka_node_clock_offset_seconds{kafka_cluster="@cluster@"})) >= 300
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.pod }} of Kafka @cluster@ differs from its peers by {{ $value | humanizeDuration }}"
          description: Enable time synchronization on the pod's node. A broker whose clock is far ahead does not run.
      - alert: KafkaPartitionsBelowMinIsr
        expr: sum(kafka_node_under_min_isr_partitions{kafka_cluster="@cluster@"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions of Kafka @cluster@ have fewer in-sync replicas than min.insync.replicas"
          description: They reject writes with acks=all. mvn kafka-k3s:status names the cause.
