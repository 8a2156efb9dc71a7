package io.github.kafkak3s.compiler.spec;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.SourceMap;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that every optional kafka.yaml field affects the output and can be traced. Removing the
 * field from a golden kafka.yaml must change the manifests, and {@link SourceMap} must map the
 * change back to the field.
 */
class EveryFieldTest {
  /**
   * The kafka.yaml sections that the source map treats as a unit, so that findings point to the
   * section instead of one of its fields.
   */
  private static final List<String> ATOMIC_SECTIONS = List.of(
      "spec.image",
      "spec.logging",
      "spec.listeners",
      "spec.tls",
      "spec.oauth",
      "spec.topics",
      "spec.users",
      "spec.backup",
      "spec.restore",
      "spec.namespace",
      "spec.networkPolicy");

  /**
   * The kafka.yaml fields for which the source map cannot trace any generated value back to the
   * field.
   */
  private static final List<String> UNTRACEABLE_FIELDS = List.of(
      // These fields are used only by lint.
      "spec.target",
      "spec.guarantees",
      "spec.lint",
      // The values of these fields are embedded in scripts, host names or paths.
      "spec.metadataVersion",
      "spec.clusterId",
      "spec.bootstrap",
      "spec.reformat",
      "spec.clusterDomain",
      "spec.nodePools.<name>.storage.logDir",
      // These fields share KAFKA_OPTS with jvmOptions, to which findings point.
      "spec.automaticRecovery",
      "spec.rejectWritesOnFullDisks",
      // This field only affects a committed bundle.
      "spec.automaticUpgrades",
      // This field adds fixed labels to all pods.
      "spec.serviceMesh",
      // These fields control which objects, pods, volumes or ports exist.
      "spec.agent",
      "spec.stopped",
      "spec.validatingAdmissionPolicy",
      "spec.extraManifests",
      "spec.nodePools.<name>.storage.volumes",
      "spec.metrics.jmxPort",
      "spec.metrics.clients",
      "spec.metrics.podMonitor",
      "spec.metrics.alerts",
      "spec.metrics.dashboard");

  /**
   * Extra fields for the smallest kafka.yaml. They cannot be tested in the {@code every-field}
   * golden case, where a pool overrides {@code restart} and the disruption budget equals its
   * default. A mesh opt-out would only lengthen all its pods.
   */
  private static final String EXTRA_FIELDS =
      "  restart: now\n  podDisruptionBudget: 2\n  serviceMesh: exclude\n";

  /** These fields would disturb the tests that run the golden bundles on real brokers. */
  private static final String PROVISIONER_FIELDS = """
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users: {shop: {}}
        groups: {shop: {config: {share.auto.offset.reset: earliest}}}
        defaultQuotas: {producer_byte_rate: 1Mi}
        provisioner: {undeclaredUsers: revoke, exemptUsers: [legacy], paused: true}
      """;

  /** A cluster from a golden kafka.yaml. */
  private record GoldenCluster(Path file, YamlMap tree) {
    Optional<Compilation> compile(YamlMap changed) {
      String text = JsonWriter.write(YamlTrees.toOrderedTree(changed));
      return KafkaCompiler.compile(
          new SourceFiles(file.getParent(), file, text),
          CommittedBundles.NONE,
          CompileOptions.NONE,
          new Findings());
    }
  }

  @TestFactory
  Stream<DynamicTest> everyFieldAffectsManifestsAndIsMappedBack() throws IOException {
    List<GoldenCluster> examples = new ArrayList<>();
    for (Path directory : CaseFiles.cases(GoldenBundles.GROUP)) {
      Path file = directory.resolve("kafka.yaml");
      addGoldenClusters(file, Files.readString(file), examples);
    }
    Path smallest = CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve("smallest/kafka.yaml");
    addGoldenClusters(smallest, Files.readString(smallest) + EXTRA_FIELDS, examples);
    addGoldenClusters(smallest, Files.readString(smallest) + PROVISIONER_FIELDS, examples);
    return KafkaYamlReferencePage.sections().entrySet().stream()
        // Skip the fields of list items, because lists are copied to the manifests as a whole.
        .filter(map -> !map.getKey().isEmpty() && !map.getKey().contains("[]"))
        .flatMap(map -> map.getValue().fields().stream()
            .filter(field -> !field.required())
            .map(field -> map.getKey() + "." + field.name()))
        .filter(field ->
            UNTRACEABLE_FIELDS.stream().noneMatch(each -> (field + ".").startsWith(each + ".")))
        .filter(field -> ATOMIC_SECTIONS.stream().noneMatch(map -> field.startsWith(map + ".")))
        .map(field -> dynamicTest(field, () -> assertRenderedAndMappedBack(field, examples)));
  }

  private static void addGoldenClusters(Path file, String text, List<GoldenCluster> examples) {
    for (KafkaFile cluster :
        KafkaFileReader.read("kafka.yaml", text, new Findings()).orElseThrow()) {
      examples.add(new GoldenCluster(file, cluster.tree().without("environments")));
    }
  }

  private static void assertRenderedAndMappedBack(String field, List<GoldenCluster> examples) {
    boolean isNeeded = false;
    for (GoldenCluster example : examples) {
      for (List<String> path : pathsWhereSet(example.tree(), List.of(field.split("\\.")))) {
        Compilation with = example.compile(example.tree()).orElseThrow();
        Optional<Compilation> without = example.compile(withoutField(example.tree(), path));
        // A field that only removes objects leaves no value to map back.
        isNeeded |= without.isEmpty() || !fileNamesOf(with).containsAll(fileNamesOf(without.get()));
        Set<String> locations =
            without.isEmpty() ? Set.of() : sourcePointersOfChanges(with, without.get());
        if (!locations.isEmpty()) {
          String pointer = "/" + String.join("/", path) + "/";
          assertTrue(
              locations.stream().anyMatch(location -> (location + "/").startsWith(pointer)),
              () -> "the values that %s changes map to %s: add the field to SourceMap"
                  .formatted(field, locations));
          return;
        }
      }
    }
    assertTrue(
        isNeeded,
        field + " changes no golden bundle: render it, and use it in a kafka.yaml under bundles/");
  }

  /** Returns the concrete paths at which a field is set, expanding {@code <name>}. */
  private static List<List<String>> pathsWhereSet(YamlNode node, List<String> field) {
    if (field.isEmpty()) {
      return List.of(List.of());
    }
    List<List<String>> paths = new ArrayList<>();
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        if (field.get(0).equals("<name>") || field.get(0).equals(entry.name())) {
          for (List<String> below : pathsWhereSet(entry.value(), field.subList(1, field.size()))) {
            paths.add(Stream.concat(Stream.of(entry.name()), below.stream()).toList());
          }
        }
      }
    }
    return paths;
  }

  /** Returns the kafka.yaml pointers that the changed values map to. */
  private static Set<String> sourcePointersOfChanges(Compilation with, Compilation without) {
    SourceMap sources = with.sourceMaps().get(with.bundles().get(0).directory());
    Set<SourceMap.GeneratedValue> before = valuesInChangedFiles(without, with, fileNamesOf(with));
    Set<SourceMap.GeneratedValue> after = valuesInChangedFiles(with, without, fileNamesOf(with));
    return Stream.concat(before.stream(), after.stream())
        .filter(value -> before.contains(value) != after.contains(value))
        .map(value -> sources.locate("", "", value).pointer())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> fileNamesOf(Compilation compilation) {
    return compilation.bundles().get(0).files().keySet();
  }

  private static YamlMap withoutField(YamlMap map, List<String> path) {
    YamlMap.Entry entry = map.byName().get(path.get(0));
    return path.size() == 1
        ? map.without(entry.name())
        : map.withEntry(
            entry.key(), withoutField((YamlMap) entry.value(), path.subList(1, path.size())));
  }

  /** Returns all values from those files of a compilation that differ in the other compilation. */
  private static Set<SourceMap.GeneratedValue> valuesInChangedFiles(
      Compilation compilation, Compilation other, Set<String> fileNames) {
    Set<SourceMap.GeneratedValue> values = new LinkedHashSet<>();
    compilation.bundles().get(0).files().forEach((name, text) -> {
      if (fileNames.contains(name)
          && !text.equals(other.bundles().get(0).files().get(name))
          && !name.equals("kustomization.yaml")) {
        YamlNode object = parseYaml(text);
        for (YamlScalar scalar : object.scalarsAt()) {
          scalar
              .text()
              .lines()
              .forEach(line -> values.add(new SourceMap.GeneratedValue(
                  object.textAt("kind"),
                  object.textAt("metadata", "name"),
                  scalar.pointer(),
                  line)));
        }
      }
    });
    return values;
  }

  private static YamlNode parseYaml(String text) {
    return YamlReader.readAll("", text, YamlLimits.MANIFESTS, new Findings()).get(0);
  }
}
