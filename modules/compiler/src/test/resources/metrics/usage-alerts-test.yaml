rule_files: [rules.yaml]
tests:
  - name: a heap that stays full fires, and a peak does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_heap_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 40x5 90x20}
      - {series: 'kafka_node_heap_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 100x90}
      - {series: 'kafka_node_heap_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 40x9 90x3 40x20}
      - {series: 'kafka_node_heap_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 100x90}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 8m
        exp_samples: []
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="KafkaHeapAlmostFull", pod="kafka-0"}', value: 1}
  - name: a growing disk fires early, and a disk at its retention limit does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_disk_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 20+1x80}
      - {series: 'kafka_node_disk_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 100x90}
      - {series: 'kafka_node_disk_used_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 80x90}
      - {series: 'kafka_node_disk_size_bytes{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 100x90}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="KafkaDiskFillingUp", pod="kafka-0"}', value: 1}
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 68m
        exp_samples:
          - {labels: '{alertname="KafkaDiskFillingUp", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaDiskAlmostFull", pod="kafka-0"}', value: 1}
  - name: missing metrics fire
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Heap|Disk|Usage).*"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="KafkaUsageNotMonitored"}', value: 1}
  - name: a hung disk keeps firing after its agent has stopped, and one slow write does not fire
    interval: 1m
    input_series:
      - {series: 'kafka_node_disk_wait_seconds{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 0 0 45 stale}
      - {series: 'kafka_node_disk_wait_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 0 4 0x20}
      - {series: 'kafka_node_disk_sync_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 0 4 0x20}
      - {series: 'kafka_node_disk_sync_seconds{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 2x20}
      - {series: 'kafka_node_producer_id_expiration_seconds{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 1350x20}
    promql_expr_test:
      - expr: count by (alertname, pod) (ALERTS{alertstate="firing", alertname=~"Kafka(Disk|Producer).*"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="KafkaDiskHung", pod="kafka-0"}', value: 1}
          - {labels: '{alertname="KafkaDiskSlow", pod="kafka-2"}', value: 1}
          - {labels: '{alertname="KafkaProducerIdsExpireEarly", pod="kafka-2"}', value: 1}
  - name: partial failures fire
    interval: 1m
    input_series:
      - {series: 'kafka_node_damaged_replicas{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 1x70}
      - {series: 'kafka_node_scrub_age_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 2000000x70}
      - {series: 'kafka_node_unreachable_peers{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 2x70}
      - {series: 'kafka_node_clock_offset_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: -600x70}
      - {series: 'kafka_node_under_min_isr_partitions{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 3x70}
    promql_expr_test:
      - expr: count by (alertname, pod) (max_over_time(ALERTS{alertstate="firing", alertname=~"Kafka(Replica|Disk|Peer|Clock|PartitionsBelow).*"}[70m]))
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="KafkaReplicaDamaged", pod="kafka-1"}', value: 1}
          - {labels: '{alertname="KafkaDiskNotVerified", pod="kafka-1"}', value: 1}
          - {labels: '{alertname="KafkaPeerUnreachable", pod="kafka-1"}', value: 1}
          - {labels: '{alertname="KafkaClockWrong", pod="kafka-1"}', value: 1}
          - {labels: '{alertname="KafkaPartitionsBelowMinIsr"}', value: 1}
  - name: a rolling update, a weekly verification and a clock that differs by a minute do not fire
    interval: 1m
    input_series:
      - {series: 'kafka_node_damaged_replicas{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0x70}
      - {series: 'kafka_node_scrub_age_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 1200000x70}
      - {series: 'kafka_node_unreachable_peers{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 1 1 0 1 1 0x64}
      - {series: 'kafka_node_clock_offset_seconds{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 60x70}
      - {series: 'kafka_node_under_min_isr_partitions{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0 3 0x68}
    promql_expr_test:
      - expr: count by (alertname, pod) (max_over_time(ALERTS{alertstate="firing", alertname=~"Kafka(Replica|Disk|Peer|Clock|PartitionsBelow).*"}[70m]))
        eval_time: 70m
        exp_samples: []
  - name: a part of the agent that keeps failing fires, and a short failure does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_agent_failures{kafka_cluster="kafka/kafka", pod="kafka-0", part="scrubber"}', values: 1x30}
      - {series: 'kafka_node_agent_failures{kafka_cluster="kafka/kafka", pod="kafka-0", part="replica-report"}', values: 1x8 stale}
      - {series: 'kafka_node_agent_failures{kafka_cluster="kafka/other", pod="other-0", part="scrubber"}', values: 1x30}
    promql_expr_test:
      - expr: count by (pod, part, severity) (max_over_time(ALERTS{alertstate="firing", alertname="KafkaAgentFailing"}[30m]))
        eval_time: 30m
        exp_samples:
          - {labels: '{pod="kafka-0", part="scrubber", severity="warning"}', value: 1}
  - name: rejected writes fire at once, and stay firing through a short pause
    interval: 1m
    input_series:
      - {series: 'kafka_node_writes_rejected{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 0x4 1 0 0 1 0x20}
      - {series: 'kafka_node_writes_rejected{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0x4 1 0 0 1 0x20}
      - {series: 'kafka_node_writes_rejected{kafka_cluster="other/kafka", pod="kafka-0"}', values: 1x30}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertstate="firing", alertname="KafkaWritesRejected"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertstate="firing", alertname="KafkaWritesRejected"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
      - expr: count by (severity) (ALERTS{alertstate="firing", alertname="KafkaWritesRejected"})
        eval_time: 7m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
      - expr: count by (severity) (ALERTS{alertstate="firing", alertname="KafkaWritesRejected"})
        eval_time: 15m
        exp_samples: []
  - name: partitions that stay given up fire, and a brief failure does not
    interval: 1m
    input_series:
      - {series: 'kafka_node_uncleanable_partitions{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 2x20}
      - {series: 'kafka_node_uncleanable_partitions{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0x20}
      - {series: 'kafka_node_failed_fetch_partitions{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 1x20}
      - {series: 'kafka_node_failed_fetch_partitions{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 0x8 1x4 0x8}
    promql_expr_test:
      - expr: count by (pod) (ALERTS{alertstate="firing", alertname="KafkaPartitionsGivenUp"})
        eval_time: 12m
        exp_samples:
          - {labels: '{pod="kafka-0"}', value: 1}
          - {labels: '{pod="kafka-1"}', value: 1}
  - name: dead threads fire
    interval: 1m
    input_series:
      - {series: 'kafka_node_dead_cleaner_threads{kafka_cluster="kafka/kafka", pod="kafka-0"}', values: 1x20}
      - {series: 'kafka_node_dead_cleaner_threads{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 0x20}
      - {series: 'kafka_node_dead_fetcher_threads{kafka_cluster="kafka/kafka", pod="kafka-1"}', values: 1x20}
      - {series: 'kafka_node_dead_cleaner_threads{kafka_cluster="kafka/kafka", pod="kafka-2"}', values: 0x20}
    promql_expr_test:
      - expr: count by (pod) (ALERTS{alertstate="firing", alertname="KafkaThreadsDead"})
        eval_time: 12m
        exp_samples:
          - {labels: '{pod="kafka-0"}', value: 1}
          - {labels: '{pod="kafka-1"}', value: 1}
