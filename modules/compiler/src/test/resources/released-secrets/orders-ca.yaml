# TEST DATA: a throwaway key that protects nothing. See README.md.
apiVersion: v1
kind: Secret
metadata:
  name: orders-ca
  namespace: shop
  labels:
    kafka-k3s/cluster: orders
type: kubernetes.io/tls
stringData:
  tls.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBizCCATGgAwIBAgIQDeQ4fFnmFmKkth19PHPjnDAKBggqhkjOPQQDAjAUMRIw
    EAYDVQQDEwlvcmRlcnMgQ0EwIBcNMjYxMjI2MDM0MDQ0WhgPMjA1NjEyMTgwNDQw
    NDRaMBQxEjAQBgNVBAMTCW9yZGVycyBDQTBZMBMGByqGSM49AgEGCCqGSM49AwEH
    A0IABIywxyfBDBa1x8ShOLTzf8RQFBzl+T493MzShqqlsIWR5xpUvrI04gw+ZsE9
    NidlLbjxjZLuoD3W6ohNlvoOGyCjYzBhMA8GA1UdEwEB/wQFMAMBAf8wDgYDVR0P
    AQH/BAQDAgEGMB0GA1UdDgQWBBRI3t3ObNAwdu9nBjVEm1KdhpFteDAfBgNVHSME
    GDAWgBRI3t3ObNAwdu9nBjVEm1KdhpFteDAKBggqhkjOPQQDAgNIADBFAiAyYiLY
    k6g5pL8O1CkcizF8W23JI00up3JAdH3HJ8woVAIhANhiajrd1+ZlQa2lBfqqQXmA
    ftczTybUGJhuNNCbicT2
    -----END CERTIFICATE-----
  tls.key: |
    -----BEGIN PRIVATE KEY-----
    MEECAQAwEwYHKoZIzj0CAQYIKoZIzj0DAQcEJzAlAgEBBCCgPgA4767O5flcMieq
    SFB6+rHjfIt+1fVTYy1LydhlSA==
    -----END PRIVATE KEY-----
