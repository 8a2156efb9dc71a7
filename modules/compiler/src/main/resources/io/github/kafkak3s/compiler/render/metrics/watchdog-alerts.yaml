  # The status goal has the same thresholds. The agent of a hung broker stops after about two minutes.
  - name: kafka-watchdogs
    rules:
      - alert: KafkaDiskHung
        expr: max by (pod) (max_over_time(kafka_node_disk_wait_seconds{kafka_cluster="@cluster@"}[15m])) >= 10
        labels: {severity: critical}
        annotations:
          summary: "In the last 15 minutes, the disk of {{ $labels.pod }} of Kafka @cluster@ did not respond for {{ $value | humanizeDuration }}"
          description: A broker gives up its partitions if the other brokers can take over. mvn kafka-k3s:status names the node.
      - alert: KafkaDiskSlow
        expr: max by (pod) (kafka_node_disk_sync_seconds{kafka_cluster="@cluster@"}) >= 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.pod }} of Kafka @cluster@ takes {{ $value | humanizeDuration }} to sync a write"
          description: Writes wait for this disk. Check its health, and what else uses it.
      - alert: KafkaProducerIdsExpireEarly
        expr: min by (pod) (kafka_node_producer_id_expiration_seconds{kafka_cluster="@cluster@"})
        labels: {severity: warning}
        annotations:
          summary: "To protect its heap, {{ $labels.pod }} of Kafka @cluster@ forgets the producers of a topic after {{ $value | humanizeDuration }}"
          description: A retry in that topic can duplicate or lose a record. mvn kafka-k3s:status names the topic.
