package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.WorkloadRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** KK9003: reports a ConfigMap that can change without restarting the Kafka pods. */
public final class ConfigChangeWithoutRollout implements WorkloadRule {
  /** Matches the names of annotations that hold a checksum of the configuration. */
  private static final Pattern CHECKSUM_ANNOTATION =
      Pattern.compile("(?i)checksum|sha1|sha256|hash|md5|configmap|config-version");

  /**
   * Matches a name that ends with a content hash. The second alternative covers Kustomize hashes
   * that contain no digit.
   */
  private static final Pattern HASHED_NAME =
      Pattern.compile("(?:^|-)(?:(?=[a-z]*+[0-9])[a-z0-9]{8,}+|[bcdfghkmt]{10})$");

  @Override
  public void check(Workload workload, Reporter reporter) {
    if (reporter.bundle().context().isGenerated()
        || workload.restartsOnConfigChange()
        || hasChecksumAnnotation(workload)) {
      return;
    }
    for (ObjectReference reference : referencesReadAtStartup(workload, reporter.bundle())) {
      if (reference.kind().equals("ConfigMap")) {
        reporter
            .bundle()
            .set()
            .find("ConfigMap", workload.object().namespace(), reference.name())
            .filter(configMap -> !isImmutableOrHashed(configMap))
            .ifPresent(configMap -> report(workload, configMap, reporter));
      }
    }
  }

  /**
   * Returns the references of Kafka's container, and of the init containers that prepare its files.
   */
  private static List<ObjectReference> referencesReadAtStartup(
      Workload workload, ManifestModel bundle) {
    Stream<Container> kafka = bundle.nodesOf(workload).stream().map(KafkaNode::container);
    Stream<Container> init = workload.initContainers().stream().filter(each -> !each.isSidecar());
    return Stream.concat(kafka, init)
        .distinct()
        .flatMap(container -> ObjectReference.findUsedBy(container, workload).stream())
        .toList();
  }

  private static void report(Workload workload, K8sObject configMap, Reporter reporter) {
    reporter
        .at(
            configMap,
            configMap.keyLocationOf("metadata", "name"),
            "a change of %s does not restart the pods of %s"
                .formatted(configMap.quotedName(), workload.object().quotedName()))
        .consequence(
            "Kafka reads its configuration only at startup. Each broker keeps the old configuration until it happens to restart, so the brokers end up with different settings")
        .help(
            "add a checksum of the ConfigMap as an annotation of the pod template. Alternatively, use Kustomize's configMapGenerator, which adds a hash to the ConfigMap's name")
        .related(workload.podSpecLocation(), "the pod template, which does not change");
  }

  private static boolean hasChecksumAnnotation(Workload workload) {
    return K8sObject.toStringMap(workload.template().at("metadata", "annotations"))
        .keySet()
        .stream()
        .anyMatch(CHECKSUM_ANNOTATION.asPredicate());
  }

  /**
   * Returns whether a ConfigMap is immutable or has a hashed name, so that a content change creates
   * a new object.
   */
  private static boolean isImmutableOrHashed(K8sObject configMap) {
    return configMap.node().textAt("immutable").equals("true")
        || HASHED_NAME.matcher(configMap.name()).find();
  }
}
