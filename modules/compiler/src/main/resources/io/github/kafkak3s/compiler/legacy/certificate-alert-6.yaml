      - alert: KafkaCertificateExpires
        expr: min(tlscheck_time_left{kafka_cluster="@cluster@"}) < 604800
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A certificate that Kafka @cluster@ uses expires in {{ $value | humanizeDuration }}"
          description: >-
            Brokers and controllers use the certificate that they started with. Renew it, then restart the pods
            with another value of restart in kafka.yaml. After the expiry the quorum cannot elect a leader.
