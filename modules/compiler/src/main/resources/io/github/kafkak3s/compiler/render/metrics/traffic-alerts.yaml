  - name: kafka-traffic
    rules:
      # Rejections come and go while retention frees space.
      - alert: KafkaWritesRejected
        expr: max(max_over_time(kafka_node_writes_rejected{kafka_cluster="@cluster@"}[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "Kafka @cluster@ rejects writes, because its disks are almost full"
          description: Producers retry until their records expire. mvn kafka-k3s:status prints an edit that frees enough space.
      - alert: KafkaPartitionsGivenUp
        expr: >-
          max by (pod) (kafka_node_uncleanable_partitions{kafka_cluster="@cluster@"}) > 0
          or
          max by (pod) (kafka_node_failed_fetch_partitions{kafka_cluster="@cluster@"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} of Kafka @cluster@ has stopped compacting or replicating partitions after an error"
          description: These partitions grow without limit, or stay out of sync. Run mvn kafka-k3s:status.
