package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Kustomize;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that lint rejects exactly the kustomizations that {@code kubectl kustomize} rejects. */
@Tag("slow")
class RandomKustomizationsTest {
  private static final String WORKLOAD_MANIFESTS = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec: {serviceAccountName: kafka, containers: [{name: kafka, image: "apache/kafka:4.1.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: kafka}
      spec: {clusterIP: None, selector: {app: kafka}, ports: [{port: 9092}]}
      """;
  private static final String RBAC_MANIFESTS = """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: kafka}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: %s
      metadata: {name: kafka}
      subjects: [{kind: ServiceAccount, name: %s%s}]
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      """;

  /**
   * Extra lines for the overlay's kustomization, including both valid entries and typical mistakes.
   */
  private static final List<String> OVERLAY_LINES = List.of(
      "patches: [{path: more.yaml}]",
      "patchesStrategicMerge: [more.yaml]",
      "patches: [{path: more.yaml, target: {kind: Deployment}}]",
      "patches: [{path: more.yaml, target: {kind: StatefulSet, name: ka.*}}]",
      "replicas: [{name: kafka, count: 5}]",
      "images: [{name: apache/kafka, newTag: 4.1.1}]",
      "commonLabels: {team: a}",
      "configMapGenerator: [{name: settings, literals: [a=b]}]",
      "patches: [{patch: '[{\"op\": \"remove\", \"path\": \"/spec/serviceName\"}]', target: {kind: StatefulSet}}]",
      "patches: [{patch: '{apiVersion: v1, kind: Service, metadata: {name: kafka}, $patch: delete}'}]",
      "resources: [../base, ../beside.yaml]",
      "resources: [../base, topics]",
      "resources: [../base, topics.yaml]",
      "resources: [../base, more.yaml]",
      "resources: [../base, ../base]",
      "resources: [../base, ../empty]",
      "components: [../base]",
      "components: [absent]",
      "patches: [{path: absent.yaml}]",
      "patches: [{path: ../beside.yaml}]",
      "patchesStrategicMerge: [ghost.yaml]",
      "patches: [{path: ghost.yaml}]",
      "patches: [{path: ghost.yaml, target: {kind: Job}}]",
      "patches: [{patch: '[{\"op\": \"remove\", \"path\": \"/spec/paused\"}]', target: {kind: StatefulSet}}]",
      "replicas: [{name: kafak, count: 5}]",
      "images: [{name: nginx, newTag: 4.1.1}]",
      "commonLabel: {team: a}",
      "crds: [absent.yaml]",
      "transformers: [absent.yaml]");

  private static final int OVERLAY_COUNT = 2 * OVERLAY_LINES.size();

  /** Generates a random overlay and its base. */
  private record RandomOverlay(int seed, Random random) {
    String pickOne(String... choices) {
      return choices[random.nextInt(choices.length)];
    }

    void write(Path directory) throws Exception {
      Path base = Files.createDirectories(directory.resolve("base"));
      Path overlay = Files.createDirectories(directory.resolve("prod"));
      Files.createDirectories(directory.resolve("empty"));
      Files.writeString(base.resolve("kafka.yaml"), WORKLOAD_MANIFESTS);
      String namespace = pickOne("", "", ", namespace: events");
      Files.writeString(
          base.resolve("access.yaml"),
          RBAC_MANIFESTS.formatted(
              pickOne("RoleBinding", "ClusterRoleBinding"),
              pickOne("kafka", "default", "other"),
              namespace));
      Files.writeString(
          directory.resolve("beside.yaml"),
          "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n");
      Files.writeString(
          base.resolve("kustomization.yaml"),
          "resources: [kafka.yaml, " + pickOne("", "./") + "access.yaml]\n"
              + (namespace.isEmpty() ? pickOne("", "", "namespace: events\n") : ""));
      String patch =
          "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: %s%s}\nspec: {replicas: 3}\n";
      Files.writeString(
          overlay.resolve("more.yaml"),
          patch.formatted("kafka", pickOne("", "", ", namespace: events")));
      Files.writeString(overlay.resolve("ghost.yaml"), patch.formatted("worker", ""));
      String said = OVERLAY_LINES.get(seed % OVERLAY_LINES.size());
      Files.writeString(
          overlay.resolve("kustomization.yaml"),
          (said.startsWith("resources") ? "" : "resources: [../base]\n")
              + pickOne("", "", "namespace: shop\n")
              + (namespace.isEmpty()
                  ? pickOne("", "", "namePrefix: my-\n", "nameSuffix: -x\n")
                  : "")
              + said
              + "\n");
    }
  }

  @Test
  @Requires(Requirement.KUBECTL)
  void rejectsSameKustomizationsAsKubectl(@TempDir Path root) throws Exception {
    List<String> differences = new ArrayList<>();
    int rejected = 0;
    for (int seed = 0; seed < OVERLAY_COUNT; seed++) {
      Path directory = root.resolve("of-" + seed);
      new RandomOverlay(seed, new Random(seed)).write(directory);
      Kustomize.Output real = Kustomize.build(directory.resolve("prod"));
      rejected += real.exitCode() == 0 ? 0 : 1;
      ManifestSet set = ManifestReader.readBundles(
              directory.resolve("prod"), "prod", new Findings())
          .get(0);
      ManifestModel bundle = ManifestModel.of(set, LintContext.NONE, Bundles.CATALOGUES);
      List<String> errors = Bundles.runRules(
              Bundles.rulesWithIds("KK9005", "KK1005"), new LintInput(bundle, List.of()))
          .stream()
          .map(ObjectFinding::finding)
          .filter(finding -> finding.severity() == Severity.ERROR)
          .map(finding -> finding.message())
          .toList();
      String input = seed + ": " + Files.readString(directory.resolve("prod/kustomization.yaml"))
          + Files.readString(directory.resolve("prod/more.yaml"))
          + Files.readString(directory.resolve("base/kustomization.yaml"));
      if (errors.isEmpty() != (real.exitCode() == 0)) {
        differences.add(input + errors + "\n" + real.err());
      } else if (errors.isEmpty()) {
        Map<String, Object> followed = new TreeMap<>();
        set.objects().forEach(object -> putByKindAndName(object.node(), followed));
        Map<String, Object> expected = new TreeMap<>();
        YamlReader.readAll("out", real.out(), YamlLimits.MANIFESTS, new Findings())
            .forEach(node -> putByKindAndName(node, expected));
        expected.forEach((id, object) -> {
          if (!object.equals(followed.get(id))) {
            differences.add(input + id + "\n" + object + "\n" + followed.get(id));
          }
        });
      }
    }
    assertEquals(
        "",
        String.join("\n\n", differences),
        differences.size() + " of " + OVERLAY_COUNT + ", rejected " + rejected);
  }

  private static void putByKindAndName(YamlNode object, Map<String, Object> objects) {
    objects.put(
        object.textAt("kind") + " " + object.textAt("metadata", "namespace") + "/"
            + object.textAt("metadata", "name"),
        YamlTrees.toSortedTree(object));
  }
}
