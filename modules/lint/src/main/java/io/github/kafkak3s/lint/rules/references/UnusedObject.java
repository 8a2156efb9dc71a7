package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** KK1012: reports a ConfigMap or volume that no pod uses. */
public final class UnusedObject implements LintRule {
  /** Matches characters that cannot occur in an object name. */
  private static final Pattern SEPARATOR = Pattern.compile("[^-.0-9a-z]+");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    bundle.workloads().forEach(workload -> checkUnusedVolumes(workload, reporter));
    if (bundle.kafkaWorkloads().isEmpty() || !reporter.hasAllObjectsOfKind("Pod")) {
      return;
    }
    Set<String> used = bundle.workloads().stream()
        .flatMap(workload -> ObjectReference.findAllIn(workload).stream())
        .filter(reference -> reference.kind().equals("ConfigMap"))
        .map(ObjectReference::name)
        .collect(Collectors.toSet());
    List<K8sObject> unused = bundle.set().ofKind("ConfigMap").stream()
        .filter(configMap -> !configMap.name().isEmpty() && !used.contains(configMap.name()))
        .filter(configMap -> !hasDiscoveryLabel(configMap))
        .toList();
    Set<String> named = new HashSet<>();
    if (!unused.isEmpty()) {
      bundle.set().objects().forEach(object -> collectNameTokens(object.node(), named));
    }
    for (K8sObject configMap : unused) {
      if (!named.contains(configMap.name())) {
        reporter
            .at(
                configMap,
                configMap.keyLocationOf("metadata", "name"),
                "no pod in the manifests mounts or reads %s".formatted(configMap.quotedName()))
            .consequence("the ConfigMap has no effect")
            .help("mount the ConfigMap in a pod, or remove it");
      }
    }
  }

  /**
   * Reports unused volumes. Reports nothing if a mount has a misspelled volume name, because KK1002
   * reports that mistake.
   */
  private static void checkUnusedVolumes(Workload workload, Reporter reporter) {
    if (!UndeclaredMounts.findUndeclaredMounts(workload).isEmpty()) {
      return;
    }
    Set<String> mounted = new HashSet<>();
    for (Container container : workload.allContainers()) {
      container.mounts().forEach(mount -> mounted.add(mount.volume()));
      for (YamlNode device : container.node().itemsAt("volumeDevices")) {
        mounted.add(device.textAt("name"));
      }
    }
    for (YamlNode volume : workload.volumes()) {
      report(volume, volume.textAt("name"), "volume", mounted, reporter);
    }
    for (YamlNode claim : workload.claimTemplates()) {
      report(claim, claim.textAt("metadata", "name"), "PVC template", mounted, reporter);
    }
  }

  private static void report(
      YamlNode node, String name, String description, Set<String> mounted, Reporter reporter) {
    if (!name.isEmpty() && !mounted.contains(name)) {
      boolean isClaimTemplate = node.at("metadata") != null;
      reporter
          .at(node.location(), "no container mounts the %s \"%s\"".formatted(description, name))
          .consequence(
              "the pod waits for the volume before it starts, although it never uses the volume")
          .help("mount the volume in a container, or remove the volume")
          .editsIf(isClaimTemplate, ImmutableField.CLAIM_TEMPLATES);
    }
  }

  /**
   * Returns whether a ConfigMap has a label through which a program such as Grafana discovers it.
   */
  private static boolean hasDiscoveryLabel(K8sObject configMap) {
    return configMap.labels().keySet().stream()
        .anyMatch(label -> label.contains("dashboard") || label.contains("grafana"));
  }

  /**
   * Collects the tokens of all strings outside {@code metadata}, since any of them may name an
   * object.
   */
  private static void collectNameTokens(YamlNode node, Set<String> tokens) {
    if (node instanceof YamlMap map) {
      map.entries().stream()
          .filter(entry -> !entry.name().equals("metadata"))
          .forEach(entry -> collectNameTokens(entry.value(), tokens));
    } else if (node instanceof YamlList list) {
      list.items().forEach(item -> collectNameTokens(item, tokens));
    } else {
      Collections.addAll(tokens, SEPARATOR.split(((YamlScalar) node).text()));
    }
  }
}
