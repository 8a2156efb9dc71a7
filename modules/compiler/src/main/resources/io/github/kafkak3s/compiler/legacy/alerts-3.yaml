groups:
  - name: kafka
    rules:
      - alert: KafkaUnwatched
        expr: absent(kafka_brokers{kafka_cluster="@cluster@"})
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Nothing is known of Kafka @cluster@
          description: >-
            No broker answers, or its exporter is gone; until it is back no other alert of this cluster
            comes. See which it is by mvn kafka-k3s:status.
      - alert: KafkaPartitionWithoutLeader
        expr: >-
          count(
          max by (topic, partition) (kafka_partition_replicas{kafka_cluster="@cluster@"})
          unless
          max by (topic, partition) (kafka_partition_current_offset{kafka_cluster="@cluster@"}))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions of Kafka @cluster@ have no leader"
          description: >-
            Nobody can write or read them until a broker with a complete copy runs again. Find the brokers
            that are down and why by mvn kafka-k3s:status; delete none of their disks.
      - alert: KafkaBrokerMissing
        expr: max(max_over_time(kafka_brokers{kafka_cluster="@cluster@"}[10m])) < @brokers@
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} of @brokers@ brokers of Kafka @cluster@ are there"
          description: >-
            The next failure may stop writes. mvn kafka-k3s:status says which broker is missing, and why.
      - alert: KafkaPartitionsLackCopies
        expr: >-
          count(
          max by (topic, partition) (max_over_time(kafka_partition_replicas_in_sync{kafka_cluster="@cluster@"}[10m]))
          <
          max by (topic, partition) (kafka_partition_replicas{kafka_cluster="@cluster@"}))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions of Kafka @cluster@ lack copies"
          description: >-
            The next failure may stop writes to them, or lose what has no other copy. If every broker is there,
            one copies too slowly: look at its disk and network, and into its log, by mvn kafka-k3s:status.
      - alert: KafkaGroupFallsBehind
        expr: >-
          count by (group, topic) (
          (max by (group, topic, partition) (kafka_consumer_group_offset{kafka_cluster="@cluster@"}) >= 0) + 1
          < on (topic, partition) group_left
          max by (topic, partition) (kafka_partition_current_offset{kafka_cluster="@cluster@"} offset 15m))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} falls behind in {{ $labels.topic }} of Kafka @cluster@"
          description: >-
            Records wait for more than 15 minutes in {{ $value }} partitions, and are lost to the group once
            retention deletes them. See whether its consumers run and what they log; add some if all are busy.
            If nobody reads as this group any more, delete it.
