  # Continues the validations of admission-policy.yaml. If claimRef loses its uid, the PVC becomes Lost.
  - expression: |-
      request.operation != 'UPDATE' || request.resource.resource != 'persistentvolumes'
      || oldObject.status.phase != 'Bound' || !oldObject.spec.?claimRef.?uid.hasValue()
      || oldObject.spec.?claimRef.?uid.orValue('') == object.spec.?claimRef.?uid.orValue('')
      || oldObject.metadata.?annotations['kafka-k3s/delete'].orValue('') == 'yes'
    reason: Forbidden
    messageExpression: |-
      'this unbinds a volume of Kafka cluster @cluster@ from its PVC, so its pod could not start again. Use kubectl apply instead of kubectl replace, and do not sync with Replace=true'
      + '. To unbind the volume anyway, first run: kubectl annotate persistentvolume ' + oldObject.metadata.name + ' kafka-k3s/delete=yes'
