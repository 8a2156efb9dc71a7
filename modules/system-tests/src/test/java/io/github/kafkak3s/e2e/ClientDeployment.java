package io.github.kafkak3s.e2e;

import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Deployment that runs {@link ClientProgram} and mounts a user's Secret as described in
 * docs/security.md.
 */
final class ClientDeployment {
  private static final String MANIFESTS = """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: %1$s}
      binaryData: {program: %2$s}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: %1$s}
      spec:
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec:
            terminationGracePeriodSeconds: 1
            securityContext:
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile: {type: RuntimeDefault}
            containers:
              - name: client
                image: docker.io/apache/kafka:%3$s
                command: [/opt/kafka/bin/kafka-run-class.sh, %4$s]
                args: [/etc/kafka-client/client.properties, %7$s]
                env:
                  - {name: CLASSPATH, value: /program}
                  - {name: LOG_DIR, value: /tmp}
                  - {name: KAFKA_HEAP_OPTS, value: -Xmx1g -Xms32m}
                  - {name: KAFKA_JMX_OPTS, value: -Djava.awt.headless=true}
                  - name: KAFKA_JVM_PERFORMANCE_OPTS
                    value: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
                resources: {requests: {cpu: 50m, memory: 128Mi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts:
                  - {name: program, mountPath: /program}
                  - {name: kafka, mountPath: /etc/kafka-client, readOnly: true}
            volumes:
              - name: program
                configMap: {name: %1$s, items: [{key: program, path: %5$s}]}
              - {name: kafka, secret: {secretName: %6$s}}
      """;

  private final TestNamespace namespace;
  private final String name;
  private int questions;

  private ClientDeployment(TestNamespace namespace, String name) {
    this.namespace = namespace;
    this.name = name;
  }

  /**
   * Starts a client that uses the client.properties from a Secret. Does not wait for it to be
   * ready.
   */
  static ClientDeployment start(
      TestProject project, TestNamespace namespace, String name, String secret) {
    return start(project, namespace, name, secret, ClientProgram.class);
  }

  /**
   * Starts another program, which must consist of one class file.
   *
   * @param arguments the arguments that follow the path of client.properties
   */
  static ClientDeployment start(
      TestProject project,
      TestNamespace namespace,
      String name,
      String secret,
      Class<?> mainClass,
      String... arguments) {
    ClassFile program = ClassFile.of(mainClass);
    String manifests = MANIFESTS.formatted(
        name,
        program.base64(),
        TestCluster.KAFKA_VERSION,
        program.className(),
        program.path(),
        secret,
        Stream.of(arguments).map(each -> "'" + each + "'").collect(Collectors.joining(", ")));
    project.write(name + ".yaml", manifests);
    namespace.kubectl("create", "-f", name + ".yaml");
    return new ClientDeployment(namespace, name);
  }

  /** Waits until the client can write and all replicas are in sync, then reads the topic back. */
  RecordCounts takeRecordCounts() {
    questions++;
    String ask = "touch /tmp/question-%1$s; cat /tmp/answer-%1$s".formatted(questions);
    StringBuilder answer = new StringBuilder();
    Wait.until(name + " writes to all partitions and reads them back", () -> {
      // Fail if the client has restarted: it no longer knows which records were acknowledged, and
      // it answers only the first count request.
      if (questions > 1 && exec("ls /tmp").lines().noneMatch("answer-1"::equals)) {
        throw new IllegalStateException(name + " has restarted, and lost its count");
      }
      return !answer.append(exec(ask)).isEmpty();
    });
    RecordCounts counts = RecordCounts.parse(answer.toString());
    if (counts.pauseMillis() > ClientProgram.LOGGED_PAUSE_MILLIS) {
      // The times in the log show which step of the scenario paused the writes.
      System.out.print(namespace.kubectl("logs", "deployment/" + name, "--tail=20"));
    }
    return counts;
  }

  String log() {
    return namespace.kubectl("logs", "deployment/" + name);
  }

  String logSince(Instant time) {
    return namespace.kubectl("logs", "deployment/" + name, "--since-time=" + time);
  }

  void delete() {
    namespace.kubectl("delete", "-f", name + ".yaml");
  }

  /** Runs a shell command in the client's container, and returns its standard output. */
  String exec(String line) {
    return namespace.exec("deployment/" + name, "client", line);
  }
}
