package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * KK9015: reports a kustomization, Flux Kustomization or Argo CD Application that renames a
 * bundle's objects or moves them to another namespace. Kustomize does not update the advertised
 * listeners, voters and node ids inside those objects.
 */
public final class UnrelocatableOverlay implements LintRule {
  /** The effect of a Kustomize field on generated manifests, and the safe alternative. */
  private record Effect(String consequence, String alternative) {}

  private static final Effect RENAMES = new Effect(
      "Kustomize does not update the advertised listeners and the voters to match. The brokers cannot connect to each other, or they connect to another cluster",
      "make this change in kafka.yaml instead, for example under environments");
  private static final String LABEL_FIELDS =
      "set metadata.labels in kafka.yaml instead, and podLabels in a node pool for its pods";
  private static final Effect CHANGES_SELECTORS = new Effect(
      "Kustomize also adds the labels to selectors. The selector of a StatefulSet is immutable, so the API server rejects the change for a running cluster",
      LABEL_FIELDS);
  private static final Effect CHANGES_TEMPLATES = new Effect(
      "Kustomize also adds the labels to the pod templates. That restarts every Kafka pod, and the plan does not show it",
      LABEL_FIELDS);
  private static final Map<String, Effect> EFFECT_BY_FIELD = Map.of(
      "namespace",
      RENAMES,
      "namePrefix",
      RENAMES,
      "nameSuffix",
      RENAMES,
      "commonLabels",
      CHANGES_SELECTORS,
      "replicas",
      new Effect(
          "an added pod has no properties file and does not start. A removed pod takes its replicas and its vote with it",
          "set replicas of the node pool in kafka.yaml instead"),
      "images",
      new Effect(
          "the pods may run a Kafka release for which the configuration and the upgrade were not checked",
          "set version or image in kafka.yaml instead"));
  private static final Set<String> RENAMING_FIELDS = Set.of("namePrefix", "nameSuffix");

  /** Matches a cluster DNS name. Group 1 is its namespace. */
  private static final Pattern NAMESPACE_IN_DNS_NAME =
      Pattern.compile("\\.([a-z0-9-]{1,63})\\.svc\\b");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    boolean isGenerated = bundle.set().objects().stream()
        .anyMatch(object -> object.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL));
    for (GitOpsDeployer deployer : bundle.set().deployers()) {
      checkNamespace(deployer, isGenerated, reporter);
      for (YamlMap.Entry entry : deployer.overrides().values()) {
        if (isGenerated
            && EFFECT_BY_FIELD.containsKey(entry.name())
            && !entry.name().equals("namespace")) {
          report(
                  deployer.object(),
                  entry.keyLocation(),
                  deployer.object().quotedName(),
                  entry.name(),
                  EFFECT_BY_FIELD.get(entry.name()),
                  reporter)
              .impact(RENAMING_FIELDS.contains(entry.name()) ? Impact.CANNOT_RUN : Impact.OTHER);
        }
      }
    }
    if (isGenerated) {
      checkKustomizations(bundle, reporter);
    }
  }

  /**
   * Reports a Flux Kustomization or Argo CD Application that deploys Kafka to a namespace other
   * than the one that is hard-coded in Kafka's host names.
   */
  private static void checkNamespace(
      GitOpsDeployer deployer, boolean isGenerated, Reporter reporter) {
    for (KafkaNode node : reporter.bundle().firstNodePerWorkload()) {
      // The destination namespace of an Argo CD Application applies only to objects that have no
      // namespace of their own.
      YamlNode target = deployer
          .namespaceOverride()
          .map(YamlMap.Entry::value)
          .orElse(
              node.namespace().isEmpty()
                  ? deployer.object().node().at("spec", "destination", "namespace")
                  : null);
      Optional<String> written = findHardCodedNamespace(reporter.bundle(), node);
      if (target != null
          && Placeholders.findReferences(target.textAt()).isEmpty()
          && written.filter(name -> !name.equals(target.textAt())).isPresent()) {
        reporter
            .at(
                deployer.object(),
                target.location(),
                "%s moves Kafka to the namespace \"%s\", but its host names end in .%s.svc"
                    .formatted(deployer.object().quotedName(), target.textAt(), written.get()))
            .impact(node.voterList().size() > 1 ? Impact.CANNOT_RUN : Impact.CANNOT_SERVE)
            .consequence(
                "the advertised listeners and the voter list keep the old namespace. The Kafka nodes cannot connect to each other, or they connect to another cluster")
            .help(
                isGenerated
                    ? "remove this namespace override. Instead, set metadata.namespace in kafka.yaml and run mvn kafka-k3s:generate"
                    : "set the namespace to %s, or change the namespace in the host names"
                        .formatted(written.get()));
        return;
      }
    }
  }

  /**
   * Returns the namespace that is hard-coded in a voter address or advertised host name of this
   * bundle. A namespace that comes from the downward API is ignored, because it changes when the
   * pod moves.
   */
  private static Optional<String> findHardCodedNamespace(ManifestModel bundle, KafkaNode node) {
    return Stream.concat(
            node.voterList().stream().map(Voter::host),
            node.listeners().stream()
                .flatMap(each -> each.advertisedAddress().stream())
                .map(ListenerAddress::host))
        .filter(host -> bundle.dns().resolve(host, node.workload()).refersToBundle())
        .flatMap(host -> NAMESPACE_IN_DNS_NAME.matcher(host).results())
        .filter(name -> appearsInWorkloadOrConfigMap(bundle, node, name.group()))
        .map(name -> name.group(1))
        .findFirst();
  }

  /**
   * Returns whether the given text appears in a Kafka node's workload or in a ConfigMap that the
   * workload uses.
   */
  private static boolean appearsInWorkloadOrConfigMap(
      ManifestModel bundle, KafkaNode node, String text) {
    Stream<K8sObject> configMaps = ObjectReference.findAllIn(node.workload()).stream()
        .flatMap(each -> bundle.set().find("ConfigMap", node.namespace(), each.name()).stream());
    return Stream.concat(Stream.of(node.workload().object()), configMaps)
        .flatMap(object -> object.node().scalarsAt().stream())
        .anyMatch(scalar -> scalar.text().contains(text));
  }

  private static void checkKustomizations(ManifestModel bundle, Reporter reporter) {
    for (K8sObject kustomization : bundle.set().kustomizations()) {
      for (YamlMap.Entry entry : kustomization.node().entries()) {
        if (EFFECT_BY_FIELD.containsKey(entry.name())) {
          report(
              kustomization,
              entry.keyLocation(),
              "the kustomization",
              entry.name(),
              EFFECT_BY_FIELD.get(entry.name()),
              reporter);
        }
      }
      for (YamlNode labels : kustomization.node().itemsAt("labels")) {
        boolean inSelectors = labels.textAt("includeSelectors").equals("true");
        if (inSelectors || labels.textAt("includeTemplates").equals("true")) {
          report(
              kustomization,
              labels.location(),
              "the kustomization",
              "labels in selectors or templates",
              inSelectors ? CHANGES_SELECTORS : CHANGES_TEMPLATES,
              reporter);
        }
      }
    }
  }

  private static Reporter.FindingBuilder report(
      K8sObject object,
      SourceLocation location,
      String subject,
      String field,
      Effect effect,
      Reporter reporter) {
    return reporter
        .at(
            object,
            location,
            "%s modifies manifests that are generated from kafka.yaml, by changing %s"
                .formatted(subject, field))
        .consequence(effect.consequence())
        .help(effect.alternative() + ". Then run mvn kafka-k3s:generate");
  }
}
