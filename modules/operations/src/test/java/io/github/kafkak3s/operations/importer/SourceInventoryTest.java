package io.github.kafkak3s.operations.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that no import test case silently drops an object or a value. Every object must be named
 * in a comment. Every value of a replaced object must either be named in a comment or affect the
 * imported kafka.yaml.
 */
class SourceInventoryTest {
  /**
   * Matches the paths of values that become irrelevant once the plugin generates the objects:
   * references between objects, and metadata added by the API server or deployment tools.
   */
  private static final Pattern IGNORED_PATHS = Pattern.compile(String.join(
      "|",
      "(.*\\.)?(apiVersion|kind|serviceName|broker|hostname|subdomain|publishNotReadyAddresses|clusterIP)",
      "(.*\\.)?(status|selector|podSelector|volumeMounts|valueFrom|envFrom|configMap)[.\\[].*",
      "(.*\\.)?metadata\\.(name|namespace|generation|resourceVersion|uid|creationTimestamp)",
      ".*labels\\.(app|app\\.kubernetes\\.io/.*|helm\\.sh/.*|io\\.kompose\\..*)",
      ".*annotations\\.(kubectl\\.kubernetes\\.io/|checksum/|kompose\\.).*",
      ".*\\.ports\\[.*\\]\\.(name|containerPort|targetPort|protocol)",
      ".*\\.ports\\[(.*controller|9093)\\]\\.port",
      // The tls flag of these listeners has no effect on the import, because their client
      // certificates imply TLS.
      ".*\\.listeners\\[(tls|nodes)\\]\\.tls",
      ".*\\.(containers|volumes)\\[[^\\]]*\\]\\.name"));

  private final OptionCatalogues catalogues = new OptionCatalogues();

  /**
   * The path of a scalar in a Kubernetes object, and a copy of the object with that scalar changed.
   */
  private record Mutation(String path, Object changed) {}

  @TestFactory
  Stream<DynamicTest> everyObjectAndValueIsImportedOrListed() throws IOException {
    List<Path> cases = new ArrayList<>(CaseFiles.cases("lint/foreign"));
    cases.addAll(CaseFiles.cases("import"));
    cases.add(CaseFiles.groupDirectory("lint/hand-written").resolve("manifests"));
    return cases.stream()
        .map(each -> dynamicTest(
            each.getFileName().toString(),
            () -> ManifestReader.readBundles(each, "", new Findings())
                .forEach(this::assertNothingIsSilentlyDropped)));
  }

  private void assertNothingIsSilentlyDropped(ManifestSet set) {
    Map<String, String> files = new LinkedHashMap<>();
    for (K8sObject object : set.objects()) {
      files.put(fileNameFor(set, object), JsonWriter.write(YamlTrees.toOrderedTree(object.node())));
    }
    List<ImportedCluster> clusters = importClusters(files);
    assertFalse(clusters.isEmpty());
    assertEquals(clusters, importClusters(files));
    List<String> dropped = new ArrayList<>();
    for (ImportedCluster cluster : clusters) {
      for (K8sObject object : set.objects()) {
        if (!commentsStartingWith(cluster, "").contains(object.displayName())) {
          dropped.add(object.displayName());
        }
        if (isReplaced(object, cluster)) {
          for (Mutation mutation : mutations("", YamlTrees.toOrderedTree(object.node()))) {
            if (IGNORED_PATHS.matcher(mutation.path()).matches()
                || isMentionedInComment(mutation.path(), object, cluster)) {
              continue;
            }
            Map<String, String> changed = new LinkedHashMap<>(files);
            changed.put(fileNameFor(set, object), JsonWriter.write(mutation.changed()));
            if (importClusters(changed).contains(cluster)) {
              dropped.add(object.displayName() + ": " + mutation.path());
            }
          }
        }
      }
    }
    assertEquals("", String.join("\n", dropped));
  }

  private static String fileNameFor(ManifestSet set, K8sObject object) {
    return set.objects().indexOf(object) + 100 + ".yaml";
  }

  private List<ImportedCluster> importClusters(Map<String, String> files) {
    return SourceTree.findClusters(
        List.of(ManifestReader.parse("", files, new Findings())), catalogues);
  }

  private static boolean isReplaced(K8sObject object, ImportedCluster cluster) {
    return K8sObject.mayBeSameNamespace(object.namespace(), cluster.namespace())
        && parseListedItems(commentsStartingWith(cluster, "This file replaces these objects"))
            .contains(object.displayName());
  }

  /** Returns whether a comment names a field, one of its parents, or its variable or listener. */
  private static boolean isMentionedInComment(
      String path, K8sObject object, ImportedCluster cluster) {
    String relative = path.replaceFirst("^spec\\.(template\\.(spec\\.)?)?", "");
    String name =
        path.replaceFirst("^data\\.(.*)|.*\\.(?:env|listeners)\\[(\\w+)\\]\\.\\w+", "$1$2");
    String comments = commentsStartingWith(cluster, path.contains(".listeners[") ? "Left out" : "");
    return Stream.of(object.displayName(), object.kind() + " objects")
            .map(owner ->
                commentsStartingWith(cluster, "Fields that were not imported from " + owner + ":"))
            .flatMap(comment -> parseListedItems(comment).stream())
            .anyMatch(field -> (relative + ".").matches(Pattern.quote(field) + "[.\\[].*"))
        || !name.equals(path) && (comments.contains(name) || isReportedSetting(name, cluster));
  }

  /**
   * Returns whether an environment variable corresponds to a Kafka setting that the import reports
   * as omitted or as generated by the plugin.
   */
  private static boolean isReportedSetting(String variable, ImportedCluster cluster) {
    Pattern setting = Pattern.compile(
        variable.replaceFirst("^KAFKA_(CFG_)?", "").replaceAll("_+", "."),
        Pattern.CASE_INSENSITIVE);
    return setting.matcher(commentsStartingWith(cluster, "Left out")).find()
        || cluster.nodes().get(0).replacedOptions().stream().anyMatch(setting.asMatchPredicate());
  }

  private static String commentsStartingWith(ImportedCluster cluster, String prefix) {
    return cluster.notes().stream()
        .map(Note::fullText)
        .filter(comment -> comment.startsWith(prefix))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> parseListedItems(String comment) {
    return List.of(comment.replaceFirst("^[^:]*: (.*)\\.$", "$1").split(", ", -1));
  }

  /** Returns one mutation for each scalar in a YAML tree. */
  private static List<Mutation> mutations(String path, Object tree) {
    List<Mutation> mutations = new ArrayList<>();
    if (tree instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        for (Mutation inner :
            mutations(path.isEmpty() ? key.toString() : path + "." + key, value)) {
          Map<Object, Object> copy = new LinkedHashMap<>(map);
          copy.put(key, inner.changed());
          mutations.add(new Mutation(inner.path(), copy));
        }
      });
    } else if (tree instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        Object name = Stream.of(
                YamlTrees.valueAt(list.get(i), "name"),
                YamlTrees.valueAt(list.get(i), "metadata", "name"),
                i)
            .filter(each -> each != null)
            .findFirst()
            .orElseThrow();
        for (Mutation inner : mutations(path + "[" + name + "]", list.get(i))) {
          List<Object> copy = new ArrayList<>(list);
          copy.set(i, inner.changed());
          mutations.add(new Mutation(inner.path(), copy));
        }
      }
    } else if (tree instanceof Boolean flag) {
      mutations.add(new Mutation(path, !flag));
    } else if (tree instanceof Long number) {
      mutations.add(new Mutation(path, number + 1));
    } else if (tree != null) {
      mutations.add(new Mutation(path, "1" + tree + "1"));
    }
    return mutations;
  }
}
