failurePolicy: Fail
matchConstraints:
  matchPolicy: Equivalent
  namespaceSelector:
    matchLabels: {kubernetes.io/metadata.name: '@namespace@'}
  resourceRules:
    - operations: [UPDATE]
      apiGroups: ['', apps, networking.k8s.io, policy]
      apiVersions: ['*']
      resources: [configmaps, deployments, networkpolicies, poddisruptionbudgets, serviceaccounts, services, statefulsets, statefulsets/scale]
      scope: '*'
    - operations: [DELETE]
      apiGroups: ['', apps]
      apiVersions: ['*']
      resources: [configmaps, namespaces, persistentvolumeclaims, persistentvolumes, services, statefulsets]
      scope: '*'
matchConditions:
  - name: is-of-this-cluster
    expression: |-
      request.resource.resource == 'namespaces'
      || request.resource.resource == 'persistentvolumeclaims' && oldObject.metadata.name.matches('@claims@')
      || request.resource.resource == 'persistentvolumes' && oldObject.spec.?claimRef.namespace.orValue('') == '@namespace@'
        && oldObject.spec.claimRef.name.matches('@claims@')
      || request.?subResource.orValue('') == 'scale'
        && (oldObject.?status.selector.orValue('') + ',').contains('kafka-k3s/cluster=@cluster@,')
      || oldObject.metadata.?labels['kafka-k3s/cluster'].orValue('') == '@cluster@'
        && (request.operation == 'UPDATE' || request.resource.resource in ['persistentvolumeclaims', 'statefulsets']
          || request.resource.resource == 'configmaps' && oldObject.metadata.name.endsWith('-config')
          || request.resource.resource == 'services' && oldObject.metadata.name in [@services@])
variables:
  - name: podsBefore
    expression: oldObject.metadata.?annotations['kafka-k3s/pods'].orValue('').split(' ').filter(pod, pod != '')
  - name: brokersBefore
    expression: oldObject.metadata.?annotations['kafka-k3s/brokers'].orValue('').split(' ').filter(pod, pod != '')
  - name: controllersBefore
    expression: oldObject.metadata.?annotations['kafka-k3s/controllers'].orValue('').split(' ')
  - name: drainingBefore
    expression: oldObject.metadata.?annotations['kafka-k3s/draining'].orValue('').split(' ')
  - name: pods
    expression: object.metadata.?annotations['kafka-k3s/pods'].orValue('').split(' ')
  - name: brokers
    expression: "object.metadata.?annotations['kafka-k3s/brokers'].hasValue() ? object.metadata.annotations['kafka-k3s/brokers'].split(' ') : variables.pods"
  - name: removed
    expression: |-
      request.operation == 'DELETE'
      ? variables.podsBefore.filter(pod, oldObject.metadata.name
        == pod.substring(0, pod.lastIndexOf('-')) + (request.resource.resource == 'configmaps' ? '-config' : ''))
      : variables.podsBefore.filter(pod, !(pod in variables.pods))
  - name: undrained
    expression: |-
      variables.brokersBefore.filter(pod, !(pod in variables.drainingBefore)
        && (pod in variables.removed || request.operation != 'DELETE' && !(pod in variables.brokers)))
  - name: acceptedBefore
    expression: oldObject.metadata.?annotations['kafka-k3s/accepted'].orValue('')
  - name: acceptedHere
    expression: "''"
  - name: accepted
    expression: "request.operation == 'DELETE' ? variables.acceptedHere : object.metadata.?annotations['kafka-k3s/accepted'].orValue('')"
  - name: newlyAccepted
    expression: "variables.accepted.startsWith(variables.acceptedBefore) ? variables.accepted.substring(variables.acceptedBefore.size()) : ''"
  - name: mayRemove
    expression: |-
      variables.newlyAccepted.contains('KK9505')
      || variables.undrained.size() == 0
        && (variables.newlyAccepted.contains('KK9504')
          || variables.removed.all(pod, pod in variables.drainingBefore && !(pod in variables.controllersBefore)))
  - name: isRemoved
    expression: |-
      request.resource.resource in ['configmaps', 'statefulsets'] && !(oldObject.metadata.name in [@pools@])
      && variables.mayRemove && (variables.removed.size() > 0 || variables.newlyAccepted.matches('KK950[45]'))
  - name: kind
    expression: request.resource.resource.substring(0, request.resource.resource.size() - 1)
  - name: replicas
    expression: object.spec.?replicas.orValue(0)
validations:
  - expression: request.operation == 'DELETE' || variables.mayRemove
    reason: Forbidden
    messageExpression: |-
      variables.pods == ['']
      ? 'these manifests are older than the admission policy of Kafka cluster @cluster@. If a commit was reverted, revert the revert; to remove the policy, see mvn kafka-k3s:explain -Dpage=protection'
      : (variables.undrained.size() > 0
        ? 'this removes brokers from Kafka cluster @cluster@ before their drain was deployed (' + variables.undrained.join(', ') + '). Keep them, deploy them under drain, and remove them once they are empty'
        : 'this removes pods from Kafka cluster @cluster@ that may be quorum voters or hold replicas (' + variables.removed.join(', ') + ')')
      + '. If a commit was reverted, revert the revert. See mvn kafka-k3s:explain -Drule=KK9505'
  - expression: |-
      request.operation == 'DELETE' || request.resource.resource != 'statefulsets'
      || (request.?subResource.orValue('') == 'scale'
        ? variables.replicas == oldObject.spec.?replicas.orValue(0)
        : variables.pods == ['']
          || !((object.metadata.name + '-' + string(variables.replicas)) in variables.pods)
            && (variables.replicas == 0 || (object.metadata.name + '-' + string(variables.replicas - 1)) in variables.pods)
          || variables.replicas == 0 && object.metadata.?annotations['kafka-k3s/stopped-replicas'].hasValue())
    reason: Forbidden
    message: 'scaling by hand would remove replicas and voters from Kafka cluster @cluster@, or add pods that have no configuration. Change replicas in kafka.yaml, or set stopped: true there, and run mvn kafka-k3s:generate'
  - expression: |-
      request.operation != 'DELETE'
      || oldObject.metadata.?annotations['kafka-k3s/delete'].orValue('') == 'yes'
      || has(oldObject.metadata.deletionTimestamp)
      || dyn(namespaceObject) != null && has(namespaceObject.metadata.deletionTimestamp)
      || request.resource.resource == 'statefulsets' && request.?options.propagationPolicy.orValue('') == 'Orphan'
      || request.resource.resource == 'persistentvolumes' && oldObject.status.phase != 'Bound'
      || variables.isRemoved
    reason: Forbidden
    messageExpression: |-
      (request.resource.resource == 'statefulsets' ? 'this stops Kafka cluster @cluster@; --cascade=orphan keeps its pods running'
      : request.resource.resource in ['configmaps', 'services'] ? 'Kafka cluster @cluster@ does not run without this'
      : 'this deletes records of Kafka cluster @cluster@')
      + '. If that is meant, first run: kubectl ' + (request.resource.resource in ['namespaces', 'persistentvolumes'] ? '' : '-n @namespace@ ')
      + 'annotate ' + variables.kind + ' ' + oldObject.metadata.name + ' kafka-k3s/delete=yes'
