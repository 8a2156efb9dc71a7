package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Property test: another application in its own directory changes no finding, not even an info. */
class OtherApplicationsTest {
  private static final int SEEDS = Integer.getInteger("kafka-k3s.lintSeeds", 5);
  private static final List<String> NAMES = List.of("album", "gitea", "warden", "zigbee");
  private static final List<String> KUSTOMIZATIONS = List.of(
      "resources: [0.yaml, 1.yaml, 2.yaml]",
      "{resources: [0.yaml], namePrefix: x-}",
      "resources: [0.yaml, gone.yaml]",
      "resources: [0.yaml, 'https://example.org/install.yaml']",
      "resource: 7");

  @TestFactory
  Stream<DynamicTest> otherApplicationChangesNoFinding(@TempDir Path root) throws IOException {
    return CaseFiles.cases("lint/foreign").stream()
        .map(fixture -> DynamicTest.dynamicTest(
            fixture.getFileName().toString(),
            () -> check(fixture, root.resolve(fixture.getFileName().toString()))));
  }

  private static void check(Path fixture, Path root) throws IOException {
    String catalogue =
        Files.readString(fixture.getParent().resolveSibling("other-application.yaml"));
    List<String> documents =
        List.of(catalogue.substring(catalogue.indexOf('\n') + 1).split("---\n"));
    if (fixture.endsWith("zookeeper")) {
      // These brokers could use the application's ZooKeeper.
      documents =
          documents.stream().map(each -> each.replace("zookeeper", "postgres")).toList();
    }
    List<Finding> expected = copy(fixture, root.resolve("alone")).lint().findings();
    assertFalse(expected.isEmpty());
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random((seed + "/" + fixture.getFileName()).hashCode());
      LintedTree tree = copy(fixture, root.resolve("seed" + seed));
      addApplication(tree, documents, random);
      addApplication(tree, documents, random);

      assertEquals(expected, tree.lint().findings(), "seed " + seed);
    }
  }

  private static LintedTree copy(Path fixture, Path root) throws IOException {
    LintedTree tree = new LintedTree(root);
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        tree.write("platform/events/" + fixture.relativize(file), Files.readString(file));
      }
    }
    return tree;
  }

  private static void addApplication(LintedTree tree, List<String> documents, Random random)
      throws IOException {
    String name = pick(NAMES, random);
    String directory = pick(List.of("", "apps/", "platform/", "platform/events/"), random) + name;
    String namespace = pick(List.of("", "namespace: default", "namespace: " + name), random);
    for (int file = 0; file < 3; file++) {
      String[] texts = Stream.generate(() -> pick(documents, random))
          .limit(1 + random.nextInt(4))
          .map(text -> text.replace("NAME", name).replace("NS}", namespace + "}"))
          .toArray(String[]::new);
      tree.write(directory + "/" + file + ".yaml", texts);
    }
    if (random.nextBoolean()) {
      tree.write(directory + "/kustomization.yaml", pick(KUSTOMIZATIONS, random));
    }
  }

  private static String pick(List<String> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }
}
