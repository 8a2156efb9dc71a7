      - alert: KafkaCertificateExpires
        expr: min(tlscheck_time_left{kafka_cluster="@cluster@"}) < 1209600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A certificate that Kafka @cluster@ uses expires in {{ $value | humanizeDuration }}"
          description: >-
            Kafka uses the certificate that it started with. Renew it if necessary, and then change the value
            of restart in kafka.yaml. After the expiry the quorum cannot elect a leader.
