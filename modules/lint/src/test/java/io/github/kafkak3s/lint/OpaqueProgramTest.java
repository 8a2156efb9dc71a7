package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.manifests.LintContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a properties file without voters, which a program that lint cannot interpret may complete.
 */
class OpaqueProgramTest {
  private static final String MANIFESTS = """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: bus}
      data:
        base.properties: |
          process.roles=broker,controller
          node.id=0
          listeners=PLAINTEXT://:9092,CONTROLLER://:9093
          controller.listener.names=CONTROLLER
        voters.py: |
          #!/usr/bin/env python3
          open("/shared/s.properties", "a").write("controller.quorum.voters=0@localhost:9093")
        hello.py: print("hello")
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus}
      spec:
        template:
          spec:
            volumes: [{name: conf, configMap: {name: bus}}, {name: shared, emptyDir: {}}]
            initContainers:
            - name: copy
              image: example.org/tools:1
              command: [sh, -ec, "cp /conf/base.properties /shared/s.properties; %s"]
              volumeMounts: [{name: conf, mountPath: /conf}, {name: shared, mountPath: /shared}]
            - name: edit
              image: example.org/tools:1
              command: ["%s"]
              volumeMounts: [{name: conf, mountPath: /conf}, {name: shared, mountPath: /shared}]
            containers:
            - name: kafka
              image: apache/kafka:4.1.1
              command: [sh, -ec, "%s; exec /opt/kafka/bin/kafka-server-start.sh /shared/s.properties"]
              volumeMounts: [{name: conf, mountPath: /conf}, {name: shared, mountPath: /shared}]
      """;

  @ParameterizedTest
  @CsvSource({
    "python3 /conf/voters.py, KK1015",
    "/conf/voters.py, KK1015",
    "ruby /app/voters.rb, KK1015",
    "bash /app/voters.sh, KK1015",
    "/usr/local/bin/add-voters, KK1015",
    "python3 /conf/hello.py, KK2102",
    "perl -e print, KK2102",
    "/bin/sleep 1, KK2102"
  })
  void reportsMissingVotersOnlyIfNoProgramCanAddThem(String command, String rule) {
    for (String text : List.of(
        MANIFESTS.formatted(command, "true", "true"),
        MANIFESTS.formatted("true", command.replace(" ", "\", \""), "true"),
        MANIFESTS.formatted("true", "true", command))) {
      List<ObjectFinding> findings = Bundles.runRules(
          Bundles.rulesWithIds("KK1015", "KK2102"),
          Bundles.parse(Map.of("bus.yaml", text), LintContext.NONE));
      assertEquals(
          List.of(rule),
          findings.stream().map(ObjectFinding::ruleId).distinct().toList(),
          () -> text.lines().filter(line -> line.contains("command")).toList().toString());
    }
  }
}
