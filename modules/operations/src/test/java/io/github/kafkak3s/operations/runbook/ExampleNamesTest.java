package io.github.kafkak3s.operations.runbook;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints the runbooks for a cluster whose names all differ from those in the manual. */
class ExampleNamesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: bus, namespace: infra}
      spec:
        version: 4.3.1
        agent: false
        tls: {secret: bus-identity}
        nodePools:
          voters: {roles: [controller], replicas: 3, firstNodeId: 10, storage: {size: 1Gi}}
          stores:
            roles: [broker]
            replicas: 3
            firstNodeId: 20
            storage: {size: 10Gi, nodes: [attic, cellar, shed], path: /srv/records}
      """;

  private static final Pattern COMMAND =
      Pattern.compile("(?s)```sh\\R.*?```|`(kubectl|mvn|cmctl) [^`]*`");

  /** The uses of the word "kafka" that are the same in every cluster. */
  private static final Pattern FIXED_NAME = Pattern.compile(
      "kafka-k3s(-tls)?|-c kafka |/opt/kafka/bin/kafka-|/var/lib/kafka/|'\\^kafka\\$'|\\.kafka\\.txt");

  private static final Pattern EXAMPLE_NAME = Pattern.compile(
      "kafka|worker-|node-[0-9]|orders|billing|shop|backup-storage|backups|(-id |_id=|Isr: )[0-2]\\b");

  private static ManifestModel cluster;
  private static Map<String, String> pages;

  @BeforeAll
  static void compileClusterAndReadManual(@TempDir Path project) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), KAFKA_YAML);
    Findings findings = new Findings();
    var bundle = KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0);
    CaseFiles.replaceContents(project.resolve("deploy/bus"), bundle.files());
    cluster = CommittedManifests.find(project.resolve("deploy"), "deploy", findings)
        .get(0)
        .bundle();
    pages = new TreeMap<>(CaseFiles.readFiles(CaseFiles.repositoryRoot().resolve("docs")));
    pages.keySet().removeIf(name -> !name.endsWith(".md"));
  }

  @ParameterizedTest
  @CsvSource({"bus-stores-1", "bus-voters-0", "''"})
  void noCommandOfAnyRunbookHasAnExampleName(String pod) {
    List<String> commands = new ArrayList<>();
    for (String file : pages.keySet()) {
      if (RunbookPage.isRunbook(pageName(file))) {
        COMMAND.matcher(print(file, pod)).results().map(MatchResult::group).forEach(commands::add);
      }
    }

    assertTrue(commands.size() > 200, commands.size() + " commands");
    assertEquals(
        List.of(),
        commands.stream()
            .flatMap(String::lines)
            .filter(line ->
                EXAMPLE_NAME.matcher(FIXED_NAME.matcher(line).replaceAll("")).find())
            .toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kubernetes-nodes.md | bus-stores-1 | kubectl drain cellar --ignore
      kubernetes-nodes.md | bus-stores-1 | kubectl delete node OLD_NODE
      kubernetes-nodes.md | bus-voters-1 | kubectl drain <node> --ignore
      replace-a-disk.md   | bus-stores-0 | kubectl delete node attic --ignore-not-found
      replace-a-disk.md   | ''           | delete pvc data-<pod> --wait=false
      replace-a-disk.md   | ''           | node_id=<node-id>
      replace-a-voter.md  | bus-voters-0 | exec bus-voters-0 -c format -- touch /tmp/format-anyway
      power-cut.md        | bus-stores-2 | kubectl cordon shed
      rolling-updates.md  | bus-stores-2 | delete pod <chosen-pod>
      troubleshooting.md  | bus-voters-2 | {kind: StatefulSet, name: bus-voters}
      empty-a-topic.md    | ''           | topic=<topic>
      backup.md           | ''           | --from=cronjob/bus-stores-0-backup
      scaling.md          | bus-stores-2 | Once `bus-voters-1` and `bus-voters-2` run
      """)
  void printsRealNameOrPlaceholder(String file, String pod, String expected) {
    assertContainsAll(print(file, pod), expected);
  }

  @Test
  void introductionNamesPodOrAsksForIt() {
    String page = print("kubernetes-nodes.md", "bus-stores-1");

    assertContainsAll(
        page,
        "\n\nThis is for the cluster `bus` in the namespace `infra`. The affected pod is"
            + " `bus-stores-1`. `storage.nodes` puts it on `cellar`.\n\n");
    assertFalse(page.contains("-Dpage=kubernetes-nodes"));
    assertContainsAll(print("kubernetes-nodes.md", ""), "with `-Dpod`", "in angle brackets");
  }

  @Test
  void everyToolInKafkaContainerHasLimitedHeap() {
    Pattern unlimited = Pattern.compile("-c kafka -- \\S*/kafka-");

    pages.forEach((file, page) -> assertFalse(
        unlimited.matcher(page).find(), file + " runs a tool without " + ToolCommands.HEAP_LIMIT));
  }

  private static String print(String file, String pod) {
    return RunbookPage.adaptRunbook(
        pageName(file), pages.get(file), cluster, Optional.of(pod).filter(name -> !name.isEmpty()));
  }

  private static String pageName(String file) {
    return file.replace(AgentVariant.DIRECTORY, "").replace(".md", "");
  }
}
