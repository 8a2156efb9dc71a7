apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {secret: kafka-tls}
environments:
  no-provider:
    spec: {authentication: oauth}
  unknown-keys:
    spec: {authentication: oauth, oauth: {issuer: "https://dex.example.org", audience: kafka}}
  certificates:
    spec: {authentication: mutual-tls, oauth: {issuer: "https://x.okta.com/oauth2/default", audience: "api://default"}}
  no-authentication:
    spec: {oauth: {issuer: "https://x.okta.com/oauth2/default", audience: "api://default"}}
  exporter:
    spec: {authentication: oauth, metrics: {}, oauth: {issuer: "https://x.okta.com/oauth2/default", audience: "api://default"}}
  listeners:
    spec:
      authentication: scram-sha-512
      oauth: {issuer: "https://x.okta.com/oauth2/default", audience: "api://default"}
      listeners:
        PEERS: {port: 9094, for: brokers, authentication: oauth}
        OPEN: {port: 9099, for: clients, tls: false, authentication: oauth}
