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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * KK1009: reports duplicate keys in lists that server-side apply merges by key
 * ({@code x-kubernetes-list-map-keys} in the Kubernetes OpenAPI schema).
 */
public final class DuplicateListKey implements LintRule {
  private static final String LAST_USED =
      "kubectl apply uses the last one; server-side apply (Flux, Argo CD on request) rejects the"
          + " object: duplicate entries for key";
  private static final String REJECTED = "the API server rejects the object";
  private static final String ONE_CLAIM = "the StatefulSet creates only one claim for both";
  private static final String NO_EFFECT = "the duplicate has no effect";

  /** The consequences of duplicates that {@code kubectl apply} and Argo CD still accept. */
  private static final Set<String> ACCEPTED = Set.of(LAST_USED, NO_EFFECT);

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      pod(workload, reporter);
    }
    for (K8sObject service : bundle.set().ofKind("Service")) {
      check("port", service.node().itemsAt("spec", "ports"), "port protocol", REJECTED, reporter);
    }
  }

  private static void pod(Workload workload, Reporter reporter) {
    YamlNode spec = workload.podSpec();
    List<YamlNode> containers = new ArrayList<>(spec.itemsAt("initContainers"));
    containers.addAll(spec.itemsAt("containers"));
    check("container", containers, "name", REJECTED, reporter);
    for (YamlNode container : containers) {
      check("variable", container.itemsAt("env"), "name", LAST_USED, reporter);
      check("mount", container.itemsAt("volumeMounts"), "mountPath", REJECTED, reporter);
      check("port", container.itemsAt("ports"), "containerPort protocol", LAST_USED, reporter);
    }
    check("volume", spec.itemsAt("volumes"), "name", REJECTED, reporter);
    check("pull secret", spec.itemsAt("imagePullSecrets"), "name", LAST_USED, reporter);
    check("host alias", spec.itemsAt("hostAliases"), "ip", LAST_USED, reporter);
    List<YamlNode> tolerations = spec.itemsAt("tolerations");
    check("toleration", tolerations, "key operator value effect", NO_EFFECT, reporter);
    List<YamlNode> spread = spec.itemsAt("topologySpreadConstraints");
    check("spread constraint", spread, "topologyKey whenUnsatisfiable", REJECTED, reporter);
    List<YamlNode> claims = workload.claimTemplates().stream()
        .map(claim -> claim.at("metadata"))
        .filter(Objects::nonNull)
        .toList();
    check("claim template", claims, "name", ONE_CLAIM, reporter);
  }

  /**
   * Reports list items that have the same key as an earlier item. {@code keys} lists the key
   * fields, separated by spaces.
   */
  private static void check(
      String what, List<YamlNode> items, String keys, String consequence, Reporter reporter) {
    if (items.size() < 2) {
      return;
    }
    String[] names = keys.split(" ");
    Map<String, YamlNode> first = new HashMap<>();
    for (YamlNode item : items) {
      String key = key(item, names);
      YamlNode other = key.isBlank() ? null : first.putIfAbsent(key, item);
      if (other != null) {
        Reporter.FindingBuilder report = reporter
            .at(item.place(), "the %s %s is defined twice".formatted(what, key))
            .consequence(consequence)
            .affectsKafka()
            .help((what.equals("container") ? "rename or " : "") + "remove one of them")
            .related(other.place(), "the first one");
        if (ACCEPTED.contains(consequence)
            && reporter.bundle().set().objects().stream().noneMatch(K8sObject::usesFlux)) {
          report.latent();
        }
      }
    }
  }

  private static String key(YamlNode item, String[] keys) {
    // Only tolerations may omit their first key field.
    if (keys.length < 3 && item.textAt(keys[0]).isEmpty()) {
      return "";
    }
    return Arrays.stream(keys)
        .map(key -> key.equals("protocol") && item.textAt(key).isEmpty() ? "TCP" : item.textAt(key))
        .filter(value -> !value.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
