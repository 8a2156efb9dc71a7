groups:
  - name: kafka
    rules:
      - alert: KafkaUnwatched
        expr: absent(kafka_brokers{kafka_cluster="@cluster@"})
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Kafka @cluster@ has no metrics
          description: >-
            No broker responds, or the exporter is not running. No other alert of this cluster can fire until
            then. Find the cause with mvn kafka-k3s:status.
      - alert: KafkaPartitionWithoutLeader
        expr: >-
          count(
          max by (topic, partition) (kafka_partition_replicas{kafka_cluster="@cluster@"})
          unless
          max by (topic, partition) (kafka_partition_current_offset{kafka_cluster="@cluster@"}))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions of Kafka @cluster@ are offline"
          description: >-
            They have no leader, and cannot be written or read until a broker with an in-sync replica runs
            again. Find the cause with mvn kafka-k3s:status, and do not delete the disks of these brokers.
      - alert: KafkaBrokerMissing
        expr: max(max_over_time(kafka_brokers{kafka_cluster="@cluster@"}[10m])) < @brokers@
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} of @brokers@ brokers of Kafka @cluster@ are running"
          description: >-
            The next failure may stop writes. Find the missing broker and the cause with mvn kafka-k3s:status.
      - alert: KafkaPartitionsLackCopies
        expr: >-
          count(
          max by (topic, partition) (max_over_time(kafka_partition_replicas_in_sync{kafka_cluster="@cluster@"}[10m]))
          <
          max by (topic, partition) (kafka_partition_replicas{kafka_cluster="@cluster@"}))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions of Kafka @cluster@ are under-replicated"
          description: >-
            The next failure may stop writes to them, or lose records without another replica. If every broker
            is running, one replicates too slowly: check its disk, network and log with mvn kafka-k3s:status.
      - alert: KafkaGroupFallsBehind
        expr: >-
          count by (group, topic) (
          (max by (group, topic, partition) (kafka_consumer_group_offset{kafka_cluster="@cluster@"}) >= 0) + 1
          < on (topic, partition) group_left
          max by (topic, partition) (kafka_partition_current_offset{kafka_cluster="@cluster@"} offset 15m))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Consumer group {{ $labels.group }} has lag in {{ $labels.topic }} of Kafka @cluster@"
          description: >-
            The lag in {{ $value }} partitions is older than 15 minutes. The group loses records that retention
            deletes. Check that its consumers are running, and their logs; add some if all are busy. Delete the
            group if it is not used any more.
