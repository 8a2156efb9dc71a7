apiVersion: isindir.github.com/v1alpha3
kind: SopsSecret
metadata: {name: encrypted, namespace: kafka}
spec:
  secretTemplates:
    - name: kafka-tls
      stringData: {tls.crt: "ENC[AES256_GCM,data:]", tls.key: "ENC[AES256_GCM,data:]", ca.crt: "ENC[AES256_GCM,data:]"}
