package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that errors are reported for certain inputs, and only for those. */
class CertainErrorsTest {
  private static final String FILE = "/tmp/node.properties";
  private static final String SAMPLE = "cp /opt/kafka/config/server.properties " + FILE;
  private static final String UNKNOWN_LINES = "cat /extra/more.properties >> " + FILE;
  private static final String START = "exec kafka-server-start.sh " + FILE;
  private static final String QUORUM = append(
      "node.id=${HOSTNAME##*-}",
      "process.roles=broker,controller",
      "controller.quorum.voters=0@loom-0.loom:9093,1@loom-1.loom:9093,2@loom-2.loom:9093",
      "listeners=APPS://:9092,CONTROLLER://:9093",
      "inter.broker.listener.name=APPS");

  @TempDir
  Path directory;

  private static String append(String... properties) {
    return Stream.of(properties)
        .map(line -> "echo \"" + line + "\" >> " + FILE)
        .collect(Collectors.joining("; "));
  }

  /** Returns the commands that write a complete file with the given protocol and settings. */
  private static String completeFile(String protocol, String... properties) {
    return String.join(
        "; ",
        ": > " + FILE,
        QUORUM,
        append(
            "controller.listener.names=CONTROLLER",
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT,APPS:" + protocol),
        append(properties));
  }

  private static String brokers(String image, String containerFields, String... commands) {
    return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: loom}
        spec:
          serviceName: loom
          replicas: 3
          selector: {matchLabels: {app: loom}}
          template:
            metadata: {labels: {app: loom}}
            spec:
              containers:
              - name: kafka
                image: %s
                env: [{name: EXTRA, valueFrom: {secretKeyRef: {name: extra, key: value}}}]
                %s
                command:
                - bash
                - -c
                - |
                  %s
        """.formatted(image, containerFields, String.join("\n" + " ".repeat(10), commands));
  }

  private static String brokersRunning(String... commands) {
    return brokers("apache/kafka:4.1.0", "", commands);
  }

  /**
   * Lints the directory with the given documents, and lists the errors and warnings of some rules.
   */
  private String lint(String ruleIds, String... documents) throws IOException {
    LintedTree tree = new LintedTree(directory);
    tree.write("kafka/all.yaml", documents);
    return tree.findings(ruleIds).replaceAll(" \\S+\\.(yaml|json)", "");
  }

  @Test
  void settingIsCertainOnlyIfNoUnknownInputFollowsIt() throws IOException {
    String file = completeFile("PLAINTEXT", "default.replication.factor=3");
    String mistake = append("min.insync.replicas=3");
    String again = String.join("; ", QUORUM, append("default.replication.factor=3"), mistake);
    assertEquals("KK3501 ERROR", lint("KK3501", brokersRunning(file, mistake, START)));
    assertEquals("KK3501 ERROR", lint("KK3501", brokersRunning(file, UNKNOWN_LINES, again, START)));
    assertEquals(
        "KK3501 WARNING", lint("KK3501", brokersRunning(file, mistake, UNKNOWN_LINES, START)));
    assertEquals(
        "KK3501 WARNING", lint("KK3501", brokersRunning(file, mistake, START + " $EXTRA")));
  }

  @Test
  void sampleFileGivesInternalTopicsOneReplicaUnlessTheScriptMayChangeThat() throws IOException {
    String three =
        append("offsets.topic.replication.factor=3", "transaction.state.log.replication.factor=3");
    assertEquals("KK3503 ERROR", lint("KK3503", brokersRunning(SAMPLE, QUORUM, START)));
    assertEquals("", lint("KK3503", brokersRunning(SAMPLE, QUORUM, three, START)));
    assertEquals("", lint("KK3503", brokersRunning(SAMPLE, UNKNOWN_LINES, QUORUM, START)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "grep -q ^num.io.threads $F || echo num.io.threads=4 >> $F",
        "grep -qxF num.io.threads=4 $F || printf 'num.io.threads=%d\\n' 4 >> $F",
        "if ! grep -qi io.threads $F; then echo -e '\\nnum.io.threads=4' | tee -a $F; fi",
        "[ -z \"$EXTRA\" ] || echo \"broker.rack=$EXTRA\" >> $F",
        "if [ -f /a ]; then echo log.roll.hours=1 >> $F; else echo log.segment.bytes=9999999 >> $F; fi",
        "if [ -f /a ]; then sed -i /^listeners/d $F; echo listeners=$EXTRA >> $F; fi",
        "echo broker.rack=$EXTRA >> $F; grep -v ^broker.rack $F > /tmp/a; mv /tmp/a $F",
        "echo broker.rack=$EXTRA >> $F; sed -i '/=$/d' $F",
        "for name in $EXTRA; do echo listener.name.$name.max.connections=9 >> $F; done",
        "echo broker.rack=$(hostname | tr a-z A-Z) >> $F"
      })
  void unknownLineHidesOnlyItsOwnProperties(String line) throws IOException {
    String variable = "F=" + FILE;
    String file = completeFile("PLAINTEXT", "offsets.topic.replication.factor=1");
    String slack = append("default.replication.factor=3", "min.insync.replicas=3");

    assertEquals(
        "KK3503 ERROR", lint("KK3503", brokersRunning(variable, SAMPLE, QUORUM, line, START)));
    assertEquals(
        "KK3501 ERROR", lint("KK3501", brokersRunning(variable, file, slack, line, START)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ -z \"$EXTRA\" ] || echo min.insync.replicas=2 >> $F",
        "[ -f /a ] && sed -i /^min.insync/d $F",
        "[ -f /a ] && echo MIN=2 >> $F; sed -i s/^MIN/min.insync.replicas/ $F",
        "[ -f /a ] && echo num.io.threads=4 >> $F; [ -f /b ] && echo min.insync.replicas=2 >> $F",
        "[ -f /a ] && echo num.io.threads=4 >> $F; cat /extra/more.properties >> $F",
        "cat /extra/more.properties >> $F; [ -f /a ] && echo num.io.threads=4 >> $F",
        "if [ -f /a ]; then echo num.io.threads=4 >> $F; else echo \"$EXTRA\" >> $F; fi",
        "echo -e 'num.io.threads=4\\nmin.insync.replicas=2' >> $F",
        "printf '%-5s=2\\n' min.insync.replicas >> $F",
        "echo min.$EXTRA=2 >> $F"
      })
  void propertyThatAnUnknownLineMayChangeCausesNoError(String line) throws IOException {
    String file =
        completeFile("PLAINTEXT", "default.replication.factor=3", "min.insync.replicas=3");

    String findings = lint("KK3501", brokersRunning("F=" + FILE, file, line, START));

    assertFalse(findings.contains("ERROR"), findings);
  }

  @Test
  void adviceToAddABrokerWarnsAboutTheStaticQuorum() throws IOException {
    LintedTree tree = new LintedTree(directory);
    tree.write(
        "all.yaml", brokersRunning(SAMPLE, QUORUM, START).replace("replicas: 3", "replicas: 2"));

    assertEquals(
        List.of(true),
        tree.lint().findings().stream()
            .filter(finding -> finding.rule().id().equals("KK3503"))
            .map(finding -> finding.help().contains("static quorum cannot get more voters"))
            .distinct()
            .toList());
  }

  @Test
  void adviceToListANewControllerWarnsAboutARunningQuorum() throws IOException {
    LintedTree tree = new LintedTree(directory);
    tree.write(
        "all.yaml",
        brokersRunning(completeFile("PLAINTEXT"), START).replace(",2@loom-2.loom:9093", ""));

    assertEquals(
        List.of(true),
        tree.lint().findings().stream()
            .filter(finding -> finding.rule().id().equals("KK2102"))
            .map(finding -> finding.help().contains("can split a static quorum"))
            .toList());
  }

  @Test
  void optionalLineCausesAtMostAWarning() throws IOException {
    String file = completeFile("PLAINTEXT", "offsets.topic.replication.factor=3");
    String zooKeeper = append("zookeeper.connect=zk:2181");
    String before = lint("KK.*", brokersRunning(file, START));

    String after = lint("KK.*", brokersRunning(file, "[ -f /a ] && " + zooKeeper, START));

    assertEquals(
        List.of(),
        Stream.of(after.split(", "))
            .filter(finding -> finding.endsWith("ERROR") && !before.contains(finding))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eval \"$EXTRA\"",
        "sed -i -f /edits $EXTRA",
        "echo a=b >> $EXTRA",
        "sed -i '$a a=b' /tmp/*.properties"
      })
  void sampleFileIsUnknownAfterCodeThatMayChangeAnyFile(String line) throws IOException {
    assertEquals("", lint("KK3503", brokersRunning(SAMPLE, QUORUM, line, START)));
  }

  @ParameterizedTest
  @CsvSource({"9093, ''", "9092, KK5008 ERROR"})
  void votersPortIdentifiesTheControllerListener(int port, String expected) throws IOException {
    String probe = "readinessProbe: {tcpSocket: {port: " + port + "}}";
    assertEquals(
        expected, lint("KK5008", brokers("apache/kafka:4.1.0", probe, SAMPLE, QUORUM, START)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"apache/kafka:4.1.0", "bitnami/kafka:3.9.0", "confluentinc/cp-kafka:7.9.1"})
  void imageDoesNotMatterIfItsEntrypointDoesNotRun(String image) throws IOException {
    String file = completeFile("SASL_PLAINTEXT", "sasl.enabled.mechanisms=PLAIN");
    assertEquals(
        "KK3020 ERROR, KK5012 ERROR", lint("KK3020|KK5012", brokers(image, "", file, START)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ssl.keystore.key=/tls/tls.key                           | KK3020 ERROR
      listener.name.apps.ssl.keystore.certificate.chain=a.crt | KK3020 ERROR
      ssl.truststore.certificates=./ca                        | KK3020 ERROR
      ssl.keystore.key=$EXTRA                                 | ''
      ssl.keystore.key=-----BEGIN PRIVATE KEY----- a/b        | ''
      ssl.keystore.location=/tls/both.pem                     | ''
      """)
  void pemTextMustNotBeAPath(String setting, String expected) throws IOException {
    String file = completeFile("SSL", "ssl.keystore.type=PEM", setting);
    assertEquals(expected, lint("KK3020", brokersRunning(file, START)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '!', textBlock = """
      sed -i "s|@KEY@|$EXTRA|g" /tmp/a            ! ''
      sed -e 's/x/y/;s/@KEY@/'$EXTRA/ /tmp/a      ! ''
      echo "${text//@KEY@/$EXTRA}"                ! ''
      replace_in_file /tmp/a "@KEY@" "$EXTRA"     ! ''
      sed -i "s/OTHER/@KEY@/" /tmp/a              ! KK8016 ERROR
      cat /secrets/@KEY@/a                        ! KK8016 ERROR
      """)
  void textThatAScriptReplacesIsNotAPassword(String command, String expected) throws IOException {
    String config =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: kafka}, data: {a: 'kafka.ssl.key.password=@KEY@'}}";
    assertEquals(expected, lint("KK8016", config, brokersRunning(command, START)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      configMap: {name: gone}                         | ''    | ''
      secret: {secretName: gone}                      | ''    | ''
      projected: {sources: [{secret: {name: gone}}]}  | ''    | ''
      configMap: {name: gone}                         | spare | KK1002 WARNING
      persistentVolumeClaim: {claimName: gone}        | ''    | KK1002 WARNING
      """)
  void kubeletNeedsOnlyTheMountedVolumes(String source, String mounted, String expected)
      throws IOException {
    String mounts = mounted.isEmpty() ? "" : "volumeMounts: [{name: spare, mountPath: /spare}]";
    assertEquals(
        expected,
        lint(
            "KK1002",
            brokers("apache/kafka:4.1.0", mounts, START) + "      volumes: [{name: spare, " + source
                + "}]",
            "{apiVersion: v1, kind: Service, metadata: {name: loom}, spec: {clusterIP: None, selector: {app: loom}}}",
            "{apiVersion: v1, kind: Secret, metadata: {name: extra}, stringData: {value: a}}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"metadata": {"source": "kafka"}, "weight": 3} | ''
      {"kind": "order", "topic": "kafka"}            | ''
      {"spec": "kafka"}                              | ''
      {"from": "kafka"} {"from": "kafka"}            | ''
      {"kind": "Service", "metadata": {"name": "kafka"}} | KK1008 ERROR
      """)
  void sampleDataIsNotABrokenManifest(String json, String expected) throws IOException {
    new LintedTree(directory).write("sample.json", json);
    assertEquals(expected, lint("KK1008", brokersRunning(START)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      transformers: [rename.yaml]          | KK3501 WARNING, KK8016 ERROR
      buildMetadata: [originAnnotations]   | KK3501 ERROR, KK8016 ERROR
      """)
  void unknownTransformerLowersErrorsExceptForPasswordsInGit(String field, String expected)
      throws IOException {
    LintedTree tree = new LintedTree(directory);
    tree.write("kafka/kustomization.yaml", "resources: [all.yaml]\n" + field);
    tree.write(
        "kafka/rename.yaml",
        "{apiVersion: builtin, kind: SuffixTransformer, metadata: {name: a}, suffix: -a, fieldSpecs: [{path: metadata/name}]}");
    String file = completeFile(
        "PLAINTEXT",
        "default.replication.factor=3",
        "min.insync.replicas=3",
        "ssl.key.password=Zr81kq");
    assertEquals(expected, lint("KK3501|KK8016", brokersRunning(file, START)));
  }

  @Test
  void overlaysThatATransformerMayRenameAreNotDuplicates() throws IOException {
    LintedTree tree = new LintedTree(directory);
    tree.write("kafka/kustomization.yaml", "resources: [all.yaml]");
    tree.write("live/kustomization.yaml", "resources: [a, b]");
    for (String name : List.of("a", "b")) {
      tree.write(
          "live/" + name + "/kustomization.yaml",
          "{resources: [../../kafka], transformers: [rename.yaml]}");
      tree.write(
          "live/" + name + "/rename.yaml",
          "{apiVersion: builtin, kind: PrefixTransformer, metadata: {name: a}, prefix: %s, fieldSpecs: [{path: metadata/name}]}"
              .formatted(name));
    }
    String findings = lint(
        "KK9005|KK1005|KK5002",
        brokersRunning(completeFile("PLAINTEXT", "num.partitions=1"), START));
    assertFalse(findings.contains("ERROR"), findings);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --config min.insync.replicas=3                             | KK3501 ERROR
      --config min.insync.replicas=3 --replication-factor $EXTRA | ''
      --replication-factor 2 --config $EXTRA                     | ''
      """)
  void topicInheritsNoDefaultThatAnUnknownArgumentMayReplace(String options, String expected)
      throws IOException {
    String file =
        completeFile("PLAINTEXT", "default.replication.factor=3", "min.insync.replicas=2");
    assertEquals(
        expected,
        lint(
            "KK3501",
            brokersRunning(file, "kafka-topics.sh --create --topic a " + options, START)));
  }

  @Test
  void namesTheMinimumThatBlocksOffsetCommitsIfTopicsHaveOneReplica() throws IOException {
    assertEquals(
        "KK3505 WARNING",
        lint("KK3505", brokersRunning(completeFile("PLAINTEXT", "min.insync.replicas=3"), START)));
  }
}
