package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ZooKeeperDetector;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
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

/**
 * The objects in a bundle that are unrelated to Kafka. A workload is unrelated if it runs neither
 * Kafka nor Kafka's tools and no Kafka node connects to it. Objects that only unrelated workloads
 * use are also unrelated, even if those workloads are in other directories. Findings about
 * unrelated objects are reported only if marked with {@link Reporter.FindingBuilder#affectsKafka}.
 * ZooKeeper counts as unrelated, except for findings that stop ZooKeeper or lose its data.
 */
final class UnrelatedWorkloads {
  private static final Pattern HOST_SEPARATOR = Pattern.compile("[^A-Za-z0-9.-]+");
  private static final Pattern PROGRAM_SEPARATOR = Pattern.compile("[^A-Za-z0-9._-]+");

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
    List<UnrelatedWorkloads> users = ofKafka.contains(object)
        ? List.of()
        : importers.computeIfAbsent(object, this::findImporters);
    return users.isEmpty()
        || users.stream()
            .anyMatch(user -> user.concernsKafka(
                user.bundle.set().findAt(object.location()).orElseThrow(), finding));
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
