apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-entrypoint
  namespace: data
data:
  entrypoint.sh: |
    #!/bin/bash
    set -e

    NODE_ID=${HOSTNAME##*-}
    LISTENERS="PLAINTEXT://:9092,CONTROLLER://:9093"
    ADVERTISED_LISTENERS="PLAINTEXT://$HOSTNAME.$SERVICE.$NAMESPACE.svc.cluster.local:9092"

    CONTROLLER_QUORUM_VOTERS=""
    for i in $(seq 0 $((REPLICAS - 1))); do
      CONTROLLER_QUORUM_VOTERS="$CONTROLLER_QUORUM_VOTERS$i@kafka-$i.$SERVICE.$NAMESPACE.svc.cluster.local:9093,"
    done
    CONTROLLER_QUORUM_VOTERS=${CONTROLLER_QUORUM_VOTERS%,}

    mkdir -p "$SHARE_DIR/$NODE_ID"

    sed -e "s+^node.id=.*+node.id=$NODE_ID+" \
      -e "s+^controller.quorum.voters=.*+controller.quorum.voters=$CONTROLLER_QUORUM_VOTERS+" \
      -e "s+^listeners=.*+listeners=$LISTENERS+" \
      -e "s+^advertised.listeners=.*+advertised.listeners=$ADVERTISED_LISTENERS+" \
      -e "s+^log.dirs=.*+log.dirs=$SHARE_DIR/$NODE_ID+" \
      /opt/kafka/config/kraft/server.properties > /tmp/server.properties

    /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /tmp/server.properties
    exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
