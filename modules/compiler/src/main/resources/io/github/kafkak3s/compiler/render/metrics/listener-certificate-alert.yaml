      # cert-manager renews when a third is left. The metric does not tell the lifetime, but its past does.
      # Listeners can have certificates of different lifetimes, so each address is compared with its own past.
      - alert: KafkaCertificateExpires
        expr: >-
          min(min by (tlscheck_target) (tlscheck_time_left{kafka_cluster="@cluster@"}) < 604800
          < max by (tlscheck_target) (max_over_time(tlscheck_time_left{kafka_cluster="@cluster@"}[30d])) / 4)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A certificate that Kafka @cluster@ uses expires in {{ $value | humanizeDuration }}"
          description: >-
            Its renewal is overdue, or Kafka has not loaded the new certificate. mvn kafka-k3s:status shows which.
            After the expiry, clients cannot connect, and the quorum may be unable to elect a leader.
