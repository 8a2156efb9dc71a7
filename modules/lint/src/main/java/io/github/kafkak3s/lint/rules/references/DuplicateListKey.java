package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * KK1009: reports duplicate keys in lists that server-side apply merges by key
 * ({@code x-kubernetes-list-map-keys} in the Kubernetes OpenAPI schema).
 */
public final class DuplicateListKey implements LintRule {
  /** The consequence of a duplicate key in a Kubernetes list. */
  private enum Effect {
    LAST_USED(
        "kubectl apply uses the last entry. Server-side apply, which Flux uses and Argo CD can use, rejects the object with \"duplicate entries for key\""),
    REJECTED("the API server rejects the object"),
    ONE_CLAIM("the StatefulSet creates only one PVC for both templates"),
    NONE("the duplicate has no effect");

    private final String consequence;

    Effect(String consequence) {
      this.consequence = consequence;
    }

    /** Returns whether {@code kubectl apply} and Argo CD still accept the object. */
    boolean isAccepted() {
      return this == LAST_USED || this == NONE;
    }
  }

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      checkPodSpec(workload, reporter);
    }
    for (K8sObject service : bundle.set().ofKind("Service")) {
      checkMergeKeys(
          "port",
          service.node().itemsAt("spec", "ports"),
          "port protocol",
          Effect.REJECTED,
          reporter);
    }
  }

  private static void checkPodSpec(Workload workload, Reporter reporter) {
    YamlNode spec = workload.podSpec();
    List<YamlNode> containers = new ArrayList<>(spec.itemsAt("initContainers"));
    containers.addAll(spec.itemsAt("containers"));
    checkMergeKeys("container", containers, "name", Effect.REJECTED, reporter);
    for (YamlNode container : containers) {
      checkMergeKeys("variable", container.itemsAt("env"), "name", Effect.LAST_USED, reporter);
      checkMergeKeys(
          "mount", container.itemsAt("volumeMounts"), "mountPath", Effect.REJECTED, reporter);
      checkMergeKeys(
          "port", container.itemsAt("ports"), "containerPort protocol", Effect.LAST_USED, reporter);
    }
    checkMergeKeys("volume", spec.itemsAt("volumes"), "name", Effect.REJECTED, reporter);
    checkMergeKeys(
        "pull secret", spec.itemsAt("imagePullSecrets"), "name", Effect.LAST_USED, reporter);
    checkMergeKeys("host alias", spec.itemsAt("hostAliases"), "ip", Effect.LAST_USED, reporter);
    List<YamlNode> tolerations = spec.itemsAt("tolerations");
    checkMergeKeys("toleration", tolerations, "key operator value effect", Effect.NONE, reporter);
    List<YamlNode> spread = spec.itemsAt("topologySpreadConstraints");
    checkMergeKeys(
        "spread constraint", spread, "topologyKey whenUnsatisfiable", Effect.REJECTED, reporter);
    List<YamlNode> claims = workload.claimTemplates().stream()
        .map(claim -> claim.at("metadata"))
        .filter(Objects::nonNull)
        .toList();
    checkMergeKeys("PVC template", claims, "name", Effect.ONE_CLAIM, reporter);
  }

  /**
   * Reports list items that have the same merge key as an earlier item.
   *
   * @param keys the names of the fields that form the merge key, separated by spaces
   */
  private static void checkMergeKeys(
      String description, List<YamlNode> items, String keys, Effect effect, Reporter reporter) {
    if (items.size() < 2) {
      return;
    }
    String[] names = keys.split(" ");
    Map<String, YamlNode> first = new HashMap<>();
    for (YamlNode item : items) {
      String key = mergeKeyOf(item, names);
      YamlNode other = key.isBlank() ? null : first.putIfAbsent(key, item);
      if (other != null) {
        Reporter.FindingBuilder report = reporter
            .at(item.location(), "the %s \"%s\" is defined twice".formatted(description, key))
            .consequence(effect.consequence)
            .failsSync()
            .help((item.at("image") != null ? "rename or " : "") + "remove one of the two entries")
            .related(other.location(), "the first definition");
        if (effect.isAccepted()
            && reporter.bundle().set().objects().stream().noneMatch(K8sObject::usesFlux)) {
          report.markLatent();
        }
      }
    }
  }

  private static String mergeKeyOf(YamlNode item, String[] keys) {
    // Skip an item that lacks its first key field. Tolerations are the exception, because their key
    // field is optional.
    if (keys.length < 3 && item.textAt(keys[0]).isEmpty()) {
      return "";
    }
    return Arrays.stream(keys)
        .map(key -> key.equals("protocol") && item.textAt(key).isEmpty() ? "TCP" : item.textAt(key))
        .filter(value -> !value.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
