  # These metrics come from the agent in each Kafka pod. The status goal has the same threshold of 85%.
  - name: kafka-usage
    rules:
      - alert: KafkaHeapAlmostFull
        expr: max by (pod) (kafka_node_heap_used_bytes{kafka_cluster="@cluster@"} / kafka_node_heap_size_bytes{kafka_cluster="@cluster@"}) >= 0.85
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The heap of {{ $labels.pod }} of Kafka @cluster@ is {{ $value | humanizePercentage }} full after garbage collection"
          description: Kafka may run out of memory. mvn kafka-k3s:status shows its connections and producer ids.
      - alert: KafkaDiskAlmostFull
        expr: max by (pod) (kafka_node_disk_used_bytes{kafka_cluster="@cluster@"} / kafka_node_disk_size_bytes{kafka_cluster="@cluster@"}) >= 0.85
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.pod }} of Kafka @cluster@ is {{ $value | humanizePercentage }} full"
          description: @fullDisk@ mvn kafka-k3s:status names the largest topic and the remedy.
      - alert: KafkaDiskFillingUp
        expr: >-
          max by (pod) (kafka_node_disk_used_bytes{kafka_cluster="@cluster@"} / kafka_node_disk_size_bytes{kafka_cluster="@cluster@"}) > 0.5
          and on (pod)
          predict_linear(kafka_node_disk_used_bytes{kafka_cluster="@cluster@"}[1h], 14400) > kafka_node_disk_size_bytes{kafka_cluster="@cluster@"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "At its current growth, the disk of {{ $labels.pod }} of Kafka @cluster@ is full within four hours"
          description: Check that the retention limits fit the disk. mvn kafka-k3s:explain -Dpage=replace-a-disk shows how to find the largest topic.
      - alert: KafkaUsageNotMonitored
        expr: absent(kafka_node_disk_used_bytes{kafka_cluster="@cluster@"})
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Prometheus has no heap and disk metrics of Kafka @cluster@"
          description: Check that Prometheus selects the cluster's PodMonitor, and that metrics.clients allows its namespace.
