package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.manifests.LintContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests voters that a script passes on through {@code BASH_ENV} or a pipeline. */
class IndirectVotersTest {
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
        voters.py: print("0@localhost:9093")
        voters.sh: export KAFKA_CONTROLLER_QUORUM_VOTERS=0@localhost:9093
        other.sh: export TZ=UTC
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: bus}
      spec:
        template:
          spec:
            volumes: [{name: conf, configMap: {name: bus}}, {name: shared, emptyDir: {}}]
            initContainers:
            - name: prepare
              image: example.org/tools:1
              command:
              - bash
              - -ec
              - |
                %s
              volumeMounts: [{name: conf, mountPath: /conf}, {name: shared, mountPath: /shared}]
            containers:
            - name: kafka
              image: %s
              command: %s
              env:
              - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
              - {name: KAFKA_NODE_ID, value: "0"}
              - {name: BASH_ENV, value: "%s"}
              volumeMounts: [{name: conf, mountPath: /conf}, {name: shared, mountPath: /shared}]
      """;
  private static final String APACHE = "apache/kafka:4.1.1";
  private static final String COPY = "cp /conf/base.properties /shared/s.properties; ";
  private static final String START =
      "exec /opt/kafka/bin/kafka-server-start.sh /shared/s.properties";
  private static final String RUN = "exec /etc/kafka/docker/run";

  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      true # /conf/voters.sh # false
      python3 /conf/voters.py > /shared/env # /shared/env # false
      /app/write-env # /shared/env # false
      true # /opt/app/env.sh # false
      true # /conf/other.sh # true
      echo export TZ=UTC > /shared/env # /shared/env # true
      true # /dev/null # true
      true # '' # true
      """)
  void reportsMissingVotersOnlyIfBashEnvCannotSetThem(String init, String file, boolean isMissing) {
    assertMissing(isMissing, MANIFESTS.formatted(init, APACHE, "[]", file));
    assertMissing(isMissing, MANIFESTS.formatted(init, "confluentinc/cp-kafka:8.0.0", "[]", file));
    assertMissing(isMissing, MANIFESTS.formatted(init, APACHE, script("bash", RUN), file));
    assertMissing(isMissing, MANIFESTS.formatted(init, APACHE, script("sh", RUN), file));
  }

  @Test
  void onlyBashReadsBashEnv() {
    String append = COPY
        + "echo controller.quorum.voters=$KAFKA_CONTROLLER_QUORUM_VOTERS >> /shared/s.properties; "
        + START;

    assertMissing(
        false, MANIFESTS.formatted("true", APACHE, script("bash", append), "/conf/voters.sh"));
    assertMissing(
        true, MANIFESTS.formatted("true", APACHE, script("sh", append), "/conf/voters.sh"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "python3 /conf/voters.py > /tmp/env; export BASH_ENV=/tmp/env; " + RUN,
        "BASH_ENV=/conf/voters.sh " + RUN,
        "exec env BASH_ENV=/conf/voters.sh /etc/kafka/docker/run",
        "export BASH_ENV=/conf/voters.sh; bash -c \"" + RUN + "\"",
        "shopt -s lastpipe; python3 /conf/voters.py | read V; export KAFKA_CONTROLLER_QUORUM_VOTERS=$V; "
            + RUN,
        "python3 /conf/voters.py | { read V; export KAFKA_CONTROLLER_QUORUM_VOTERS=$V; " + RUN
            + "; }",
        "python3 /conf/voters.py | { source /dev/stdin; " + RUN + "; }",
        "python3 /conf/voters.py | { while read L; do export $L; done; " + RUN + "; }",
        "python3 /conf/voters.py | xargs -I@ env KAFKA_CONTROLLER_QUORUM_VOTERS=@ /etc/kafka/docker/run",
        "export $(python3 /conf/voters.py | xargs); " + RUN,
        "source <(python3 /conf/voters.py | grep VOTERS); " + RUN
      })
  void acceptsVariablesThatTheStartScriptPassesOn(String start) {
    assertMissing(false, MANIFESTS.formatted("true", APACHE, script("bash", start), ""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
      bash # false
      sh -s # false
      python3 - # false
      tee -a /shared/s.properties # false
      grep voters | cut -d: -f2 | sed s/^/controller.quorum.voters=/ >> /shared/s.properties # false
      while read L; do echo $L >> /shared/s.properties; done # false
      while IFS== read K V; do echo $K=$V; done >> /shared/s.properties # false
      xargs -I@ sh -c "echo controller.quorum.voters=@ >> /shared/s.properties" # false
      xargs -I@ sed -i "1i controller.quorum.voters=@" /shared/s.properties # false
      sed -i "1r /dev/stdin" /shared/s.properties # false
      sed -n "w /shared/s.properties" # false
      dd of=/shared/s.properties oflag=append conv=notrunc # false
      awk -v f=/shared/s.properties "{print >> f}" # false
      sponge -a /shared/s.properties # false
      sort -o /shared/s.properties - /conf/base.properties # false
      crudini --merge /shared/s.properties # false
      cat # true
      xargs echo # true
      tee /shared/log.txt # true
      awk "{print NR}" # true
      """)
  void reportsMissingVotersOnlyIfNoPipelineCanAddThem(String consumer, boolean isMissing) {
    String pipeline = "python3 /conf/voters.py | " + consumer + "; ";
    String bare = MANIFESTS.replaceAll(" +- \\{name: KAFKA_.*\n", "");

    assertMissing(isMissing, bare.formatted(COPY + pipeline, APACHE, script("bash", START), ""));
    assertMissing(isMissing, bare.formatted(COPY, APACHE, script("bash", pipeline + START), ""));
    assertMissing(
        isMissing, bare.formatted("true", APACHE, script("bash", COPY + pipeline + START), ""));
  }

  private static String script(String shell, String text) {
    return "[%s, -ec, '%s']".formatted(shell, text);
  }

  private static void assertMissing(boolean isMissing, String manifests) {
    List<ObjectFinding> findings = Bundles.runRules(
        Bundles.rulesWithIds("KK2102"),
        Bundles.parse(Map.of("bus.yaml", manifests), LintContext.NONE));

    assertEquals(
        isMissing ? 1 : 0,
        findings.size(),
        () -> manifests
            .lines()
            .filter(line -> line.matches(".*(command: |/shared/s).*"))
            .toList()
            .toString());
  }
}
