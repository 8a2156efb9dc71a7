# The controller of cert-manager makes the Secret events-tls of it; no key is in Git.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: events
  namespace: streaming
spec:
  secretName: events-tls
  commonName: kafka-broker
  subject:
    organizations:
    - Example
  privateKey:
    encoding: PKCS8
  usages:
  - server auth
  - client auth
  dnsNames:
  - "*.events-peers.streaming.svc.cluster.local"
  - events-bootstrap.streaming.svc.cluster.local
  issuerRef:
    name: internal-ca
    kind: ClusterIssuer
