package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.ZooKeeperDetector;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.files.ImportingBundles;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The objects in a bundle that are unrelated to Kafka. A workload is unrelated if it runs neither
 * Kafka nor Kafka's tools and no Kafka node connects to it. Objects that only unrelated workloads
 * use are also unrelated, even if those workloads are in other directories. Findings about
 * unrelated objects are reported only if marked with {@link Reporter.FindingBuilder#affectsKafka}.
 * A Secret or ConfigMap that no pod uses is unrelated if it is in another namespace than Kafka.
 * ZooKeeper counts as unrelated, except for findings that stop ZooKeeper or lose its data.
 */
final class UnrelatedWorkloads {
  private static final Pattern HOST_SEPARATOR = Pattern.compile("[^A-Za-z0-9.-]+");
  private static final Pattern PROGRAM_SEPARATOR = Pattern.compile("[^A-Za-z0-9._-]+");

  private static final Pattern KAFKA_TERMS =
      Pattern.compile("(?i)kafka|kraft|broker|jaas|sasl|scram");
  private static final Set<Impact> FATAL_IMPACTS = Set.of(
      Impact.NOT_APPLIED,
      Impact.RECORDS_LOST,
      Impact.CANNOT_RUN,
      Impact.NEVER_READY,
      Impact.REJECTED);

  private final ManifestModel bundle;
  private final OptionCatalogues catalogues;
  private final Map<K8sObject, List<UnrelatedWorkloads>> importers = new HashMap<>();
  private final Set<K8sObject> objects = new HashSet<>();
  private final Set<K8sObject> ofKafka = new HashSet<>();
  private final Set<K8sObject> ofZooKeeper = new HashSet<>();

  UnrelatedWorkloads(ManifestModel bundle, OptionCatalogues catalogues) {
    this.bundle = bundle;
    this.catalogues = catalogues;
    // All objects of a generated bundle belong to Kafka.
    if (!bundle.context().isGenerated()) {
      List<ResolvedHost> hosts = hostsThatKafkaConnectsTo();
      for (Workload workload : bundle.workloads()) {
        addWorkloadAndRelatedObjects(workload, belongsToKafka(workload, hosts) ? ofKafka : objects);
      }
      bundle.set().ofKind("Ingress").forEach(this::addCertificateSecrets);
      objects.removeAll(ofKafka);
      ZooKeeperDetector.findWorkloadsUsedBy(bundle, bundle.firstNodePerWorkload())
          .forEach(each -> addWorkloadAndRelatedObjects(each, ofZooKeeper));
    }
  }

  /** Returns whether an object is unrelated to Kafka. */
  boolean contains(Optional<K8sObject> object) {
    return object.isPresent() && objects.contains(object.get());
  }

  /** Returns whether a finding concerns Kafka, judging by its object and impact. */
  boolean concernsKafka(ObjectFinding found) {
    return found.object().isEmpty() || concernsKafka(found.object().get(), found.finding());
  }

  private boolean concernsKafka(K8sObject object, Finding finding) {
    if (objects.contains(object)) {
      return ofZooKeeper.contains(object)
          && finding.severity() != Severity.INFO
          && FATAL_IMPACTS.contains(finding.impact());
    }
    if (ofKafka.contains(object)) {
      return true;
    }
    List<UnrelatedWorkloads> users = importers.computeIfAbsent(object, this::findImporters);
    if (users.isEmpty()) {
      return !isDataOfOtherProgram(object);
    }
    return users.stream()
        .anyMatch(user ->
            user.concernsKafka(user.bundle.set().findAt(object.location()).orElseThrow(), finding));
  }

  /**
   * Returns whether a Secret or ConfigMap without a known pod is apart from Kafka and does not
   * mention it.
   */
  private boolean isDataOfOtherProgram(K8sObject object) {
    boolean isData = object.hasKind("Secret") || object.hasKind("ConfigMap");
    if (!isData
        || bundle.context().isGenerated()
        || object.namespace().isEmpty()
        || mentionsKafka(object)) {
      return false;
    }
    if (!hasKafka()) {
      // A directory that is linted alone is assumed to be meant for Kafka.
      return bundle.set().importingBundles() != ImportingBundles.NONE;
    }
    return Stream.concat(
            ofKafka.stream(), bundle.strimziClusters().stream().map(StrimziModel::kafka))
        .noneMatch(user -> mayUse(user, object));
  }

  /** Returns whether an object of Kafka is in the same namespace as another object, or names it. */
  private boolean mayUse(K8sObject user, K8sObject object) {
    return namespaceOf(user).equals(object.namespace())
        || user.node().scalarsAt().stream().anyMatch(text -> text.text().equals(object.name()));
  }

  private String namespaceOf(K8sObject object) {
    if (!object.namespace().isEmpty()) {
      return object.namespace();
    }
    return bundle.set().deployers().stream()
        .flatMap(deployer -> deployer.defaultNamespace().stream())
        .findFirst()
        .orElse("default");
  }

  private static boolean mentionsKafka(K8sObject object) {
    return Stream.concat(
            object.node().scalarsAt().stream().map(YamlScalar::text),
            ConfigKey.of(object).keySet().stream())
        .anyMatch(KAFKA_TERMS.asPredicate());
  }

  private boolean hasKafka() {
    return !bundle.nodes().isEmpty() || !bundle.strimziClusters().isEmpty();
  }

  /** Returns whether a finding is an error that only keeps other programs from being applied. */
  boolean blocksOnlyOtherPrograms(ObjectFinding found) {
    if (found.finding().severity() != Severity.ERROR) {
      return false;
    }
    return switch (found.finding().impact()) {
      case NOT_APPLIED -> !hasKafka();
      case REJECTED -> !concernsKafka(found) || !hasKafka() && found.object().isEmpty();
      default -> false;
    };
  }

  private List<UnrelatedWorkloads> findImporters(K8sObject object) {
    return bundle.set().importingBundles().of(object).stream()
        .map(set -> ManifestModel.of(set, bundle.context(), catalogues))
        .map(model -> new UnrelatedWorkloads(model, catalogues))
        .toList();
  }

  /** Adds the TLS Secrets of an Ingress, which serves HTTP and therefore not Kafka's clients. */
  private void addCertificateSecrets(K8sObject ingress) {
    for (YamlNode tls : ingress.node().itemsAt("spec", "tls")) {
      bundle
          .set()
          .find("Secret", ingress.namespace(), tls.textAt("secretName"))
          .ifPresent(objects::add);
    }
  }

  private List<ResolvedHost> hostsThatKafkaConnectsTo() {
    List<ResolvedHost> hosts = new ArrayList<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      for (NodeProperty option : node.declaredConfig().allProperties()) {
        String value = option.isExplicit() ? option.value().orElse("") : "";
        if (value.indexOf(':') >= 0) {
          for (String host : HOST_SEPARATOR.split(value)) {
            hosts.add(bundle.dns().resolve(host, node.workload()));
          }
        }
      }
    }
    return hosts;
  }

  private boolean belongsToKafka(Workload workload, List<ResolvedHost> hosts) {
    boolean runsKafka = !bundle.nodesOf(workload).isEmpty();
    if (runsKafka || workload.containers().stream().anyMatch(ZooKeeperDetector::runsZooKeeper)) {
      return runsKafka;
    }
    // If no Kafka node was detected, treat a workload with "kafka" in its name as related, because
    // it may run Kafka from an unsupported image.
    boolean mayBeKafka = bundle.nodes().isEmpty() && workload.object().name().contains("kafka");
    return mayBeKafka
        || workload.allContainers().stream().anyMatch(UnrelatedWorkloads::usesKafkaImageOrTools)
        || hosts.stream().anyMatch(host -> host.refersTo(workload));
  }

  private static boolean usesKafkaImageOrTools(Container container) {
    return container.image().kafkaImageFamily().hasKnownEntrypoint()
        || container.commandLine().stream()
            .flatMap(word -> PROGRAM_SEPARATOR.splitAsStream(word.text()))
            .anyMatch(program -> KafkaTool.of(program).isPresent());
  }

  /** Adds a workload, the objects it references and the objects that select its pods. */
  private void addWorkloadAndRelatedObjects(Workload workload, Set<K8sObject> result) {
    result.add(workload.object());
    String namespace = workload.object().namespace();
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      bundle.set().find(reference.kind(), namespace, reference.name()).ifPresent(result::add);
    }
    bundle.servicesOf(workload).stream().map(Service::object).forEach(result::add);
    bundle.budgetsOf(workload).stream().map(DisruptionBudget::object).forEach(result::add);
    bundle.policiesOf(workload).stream().map(NetworkPolicy::object).forEach(result::add);
  }
}
