# level-9.sha256 lists the files that commit 013c8f917 generated.
# Tokens beside passwords on one listener, on a listener of their own, and alone.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders}
spec:
  version: 4.3.1
  nodePools:
    orders: {replicas: 1, storage: {size: 10Gi}}
  tls: {secret: orders-tls}
  authentication: scram-sha-512
  oauth: {issuer: "https://sso.example.org/realms/shop", audience: kafka}
  topics: {orders.placed: {}, orders.audit: {}}
  users:
    shop: {writes: [orders.placed]}
environments:
  beside:
    metadata: {namespace: beside}
    spec: {networkPolicy: {clients: [{namespace: web}]}}
  apart:
    metadata: {namespace: apart}
    spec:
      listeners:
        CLIENT_TLS: {port: 9095, for: clients}
        TOKENS: {port: 9097, for: clients, authentication: oauth}
  alone:
    metadata: {namespace: alone}
    spec:
      authentication: oauth
      oauth:
        issuer: https://dex.example.org
        jwksEndpointUrl: https://dex.example.org/keys
        usernameClaim: name
        certificateAuthority: |
          -----BEGIN CERTIFICATE-----
          MIIBszCCAVmgAwIBAgIUBm9uc2Vuc2Ugb25seQ==
          -----END CERTIFICATE-----
      nodePools:
        orders: null
        brokers: {roles: [broker], replicas: 1, firstNodeId: 1, storage: {size: 10Gi}, jvmOptions: [-Dcom.example=1]}
        controllers: {roles: [controller], replicas: 1, firstNodeId: 0, storage: {size: 10Gi}}
