#!/bin/bash
# Runs a class with the environment variables that Kafka's script of this name reads.
home=$(dirname "$0")/..
: "${LOG_DIR:=$home/logs}" "${KAFKA_HEAP_OPTS:=-Xmx256M}"
: "${KAFKA_JMX_OPTS:=-Dcom.sun.management.jmxremote -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false}"
: "${KAFKA_JVM_PERFORMANCE_OPTS:=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true}"
[ -z "$JMX_PORT" ] || KAFKA_JMX_OPTS+=" -Dcom.sun.management.jmxremote.port=$JMX_PORT"
[ -z "$KAFKA_LOG4J_OPTS" ] || mkdir -p "$LOG_DIR"
: "${KAFKA_LOG4J_OPTS:=-Dlog4j2.configurationFile=$home/config/tools-log4j2.yaml}"
while :; do case $1 in
  -name) name=$2; shift 2 ;;
  -loggc) : "${KAFKA_GC_LOG_OPTS:=-Xlog:gc*:file=$LOG_DIR/$name-gc.log:time,tags:filecount=10,filesize=100M}"; shift ;;
  *) break ;;
esac; done
for jar in "$home"/libs/*.jar; do CLASSPATH+=${CLASSPATH:+:}$jar; done
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" $KAFKA_HEAP_OPTS $KAFKA_JVM_PERFORMANCE_OPTS $KAFKA_GC_LOG_OPTS $KAFKA_JMX_OPTS \
  "-Dkafka.logs.dir=$LOG_DIR" $KAFKA_LOG4J_OPTS -cp "$CLASSPATH" $KAFKA_OPTS "$@"
