      # cert-manager renews when a third is left. The metric does not tell the lifetime, but its past does.
      # Each exporter pod has its own series, so both sides are aggregated.
      - alert: KafkaCertificateExpires
        expr: >-
          min(tlscheck_time_left{kafka_cluster="@cluster@"}) < 604800
          < max(max_over_time(tlscheck_time_left{kafka_cluster="@cluster@"}[30d])) / 4
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A certificate that Kafka @cluster@ uses expires in {{ $value | humanizeDuration }}"
          description: >-
            Its renewal is overdue, or Kafka has refused the new one: mvn kafka-k3s:status says which. No pod
            needs a restart. After the expiry the quorum cannot elect a leader.
