package io.github.kafkak3s.e2e;

import java.nio.file.Path;
import java.util.List;

/**
 * Runs a class of the fault test on the clients' node. Its first argument is the run's directory.
 */
record ClientPod(FaultSite site, String name, Path directory) {
  private static final String MANIFEST = """
      apiVersion: v1
      kind: Pod
      metadata: {name: %s}
      spec:
        nodeName: node-4
        tolerations: [{operator: Exists}]
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
        securityContext: {runAsUser: 0}
        containers:
          - name: client
            image: docker.io/apache/kafka:%s
            command: [/opt/kafka/bin/kafka-run-class.sh, %s, /results, %s]
            env:
              - {name: CLASSPATH, value: /classes}
              - {name: KAFKA_JVM_PERFORMANCE_OPTS, value: -XX:+UseSerialGC %s}
            resources: {requests: {cpu: 500m}}
            volumeMounts:
              - {name: classes, mountPath: /classes, readOnly: true}
              - {name: results, mountPath: /results}
        volumes:
          - {name: classes, hostPath: {path: '%s'}}
          - {name: results, hostPath: {path: '%s'}}
      """;

  void start(Class<?> program, String jvmOption, List<String> arguments) {
    writeManifest(program, jvmOption, arguments);
    create();
  }

  void writeManifest(Class<?> program, String jvmOption, List<String> arguments) {
    site.project()
        .write(
            name + ".yaml",
            MANIFEST.formatted(
                name,
                TestCluster.KAFKA_VERSION,
                program.getName(),
                "'" + String.join("', '", arguments) + "'",
                jvmOption,
                Path.of("target/test-classes").toAbsolutePath(),
                directory));
  }

  void patchManifest(String patch) {
    String file = name + ".yaml";
    site.project()
        .write(
            file,
            site.clientNamespace()
                .kubectl("patch", "--local", "-f", file, "--patch", patch, "-o=yaml"));
  }

  void create() {
    site.clientNamespace().kubectl("create", "-f", name + ".yaml");
  }

  String phase() {
    return site.clientNamespace().kubectl("get", "pod", name, "-o=jsonpath={.status.phase}");
  }

  String log() {
    return site.clientNamespace().kubectl("logs", name);
  }

  void delete() {
    site.clientNamespace().kubectl("delete", "pod", name, "--ignore-not-found");
  }
}
