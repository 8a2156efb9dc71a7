      - alert: KafkaThreadsDead
        expr: >-
          max by (pod) (kafka_node_dead_cleaner_threads{kafka_cluster="@cluster@"}) > 0
          or
          max by (pod) (kafka_node_dead_fetcher_threads{kafka_cluster="@cluster@"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A log cleaner or replica fetcher thread has died in {{ $labels.pod }} of Kafka @cluster@"
          description: Compacted topics grow without limit, or replicas stay out of sync. Run mvn kafka-k3s:status.
