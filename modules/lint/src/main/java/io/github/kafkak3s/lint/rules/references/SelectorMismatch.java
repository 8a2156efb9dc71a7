package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** KK1006: reports a selector that matches no pods or the wrong pods. */
public final class SelectorMismatch implements LintRule {
  private static final int DEFAULT_KAFKA_PORT = 9092;
  private static final Set<String> KINDS_WITH_SELECTOR =
      Set.of("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet");

  /** Maps each kind to the consequence of a selector that matches no pod. */
  private static final Map<String, String> NO_MATCH_CONSEQUENCES = Map.of(
      "Service",
      "the Service has no endpoints, and connections fail",
      "PodDisruptionBudget",
      "the PodDisruptionBudget protects no pod",
      "NetworkPolicy",
      "the NetworkPolicy applies to no pod");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      checkWorkloadSelector(workload, reporter);
    }
    if (!OperatorCreatedObjects.mayCreatePods(reporter)) {
      for (Service service : bundle.services()) {
        checkSelectsPods(service.object(), service.selector(), reporter);
      }
      for (DisruptionBudget budget : bundle.budgets()) {
        checkSelectsPods(budget.object(), budget.selector(), reporter);
      }
      for (NetworkPolicy policy : bundle.policies()) {
        checkSelectsPods(policy.object(), policy.selector(), reporter);
      }
    }
    for (Service service : bundle.services()) {
      reportIfSelectsControllers(bundle, service, reporter);
    }
  }

  private static void checkWorkloadSelector(Workload workload, Reporter reporter) {
    if (!KINDS_WITH_SELECTOR.contains(workload.object().kind())) {
      return;
    }
    Selector selector = Selector.of(workload.object().node().at("spec", "selector"));
    if (!selector.isEmpty() && !selector.matches(workload.podLabels())) {
      reporter
          .at(
              workload.object(),
              workload.object().keyLocationOf("spec", "selector"),
              "the selector %s of %s does not match its own pods, which have the labels %s"
                  .formatted(
                      formatLabels(selector),
                      workload.quotedName(),
                      formatLabels(workload.podLabels())))
          .consequence(
              "the API server rejects the object (`selector` does not match template `labels`)")
          .help("give the pod template every label of the selector, with the same value")
          .failsSync()
          .related(workload.template().location(), "the pod template");
    }
  }

  private static void checkSelectsPods(K8sObject object, Selector selector, Reporter reporter) {
    ManifestModel bundle = reporter.bundle();
    if (selector.isEmpty()
        || bundle.workloads().stream().anyMatch(each -> each.isSelectedBy(selector))) {
      return;
    }
    Optional<Workload> near = intendedWorkload(bundle, object, selector);
    if (near.isPresent()) {
      Workload workload = near.get();
      Reporter.FindingBuilder report = reporter
          .at(
              object,
              object.keyLocationOf(
                  "spec", object.hasKind("NetworkPolicy") ? "podSelector" : "selector"),
              "%s selects %s, but no pod in the manifests matches that selector"
                  .formatted(object.quotedName(), formatLabels(selector)))
          .consequence(NO_MATCH_CONSEQUENCES.get(object.kind()))
          .help("change the selector to labels that the pods have, such as "
              + formatLabels(workload.podLabels()))
          .related(workload.template().location(), "the pods of " + workload.quotedName());
      if (!object.hasKind("Service")) {
        report.markLatent();
      } else if (bundle.hasOnlySingleNodeClusters() || !Service.of(object).isHeadless()) {
        report.impact(
            Service.of(object).isExternal() ? Impact.NO_EXTERNAL_ACCESS : Impact.CANNOT_SERVE);
      }
    }
  }

  /**
   * Returns the workload that a misspelled selector was probably meant to match, or empty if no
   * workload is similar.
   */
  private static Optional<Workload> intendedWorkload(
      ManifestModel bundle, K8sObject object, Selector selector) {
    List<Workload> inReach = bundle.workloads().stream()
        .filter(each -> K8sObject.mayBeSameNamespace(each.object().namespace(), object.namespace()))
        .toList();
    List<Workload> near = inReach.stream()
        .filter(each -> hasRelatedName(each, object, selector) || hasSimilarLabel(each, selector))
        .toList();
    // Workloads of one Helm release share labels, so choose a workload by its name and its ports.
    return near.isEmpty()
        ? inReach.stream()
            .filter(each -> isKafkaServiceOf(bundle, object, each))
            .findFirst()
        : inReach.stream()
            .filter(each -> listensOnServiceTargetPort(bundle, object, each))
            .findFirst()
            .or(() -> near.stream()
                .filter(each -> hasRelatedName(each, object, selector))
                .findFirst())
            .or(() -> near.stream().findFirst());
  }

  /**
   * Returns whether a Service is meant for a workload's Kafka nodes, although neither its name nor
   * its selector resembles the workload. The port alone is evidence only if it is Kafka's default,
   * because other programs, such as Alertmanager, also use the ports next to it.
   */
  private static boolean isKafkaServiceOf(
      ManifestModel bundle, K8sObject object, Workload workload) {
    if (!object.hasKind("Service") || bundle.nodesOf(workload).isEmpty()) {
      return false;
    }
    Service service = Service.of(object);
    KafkaNode node = bundle.nodesOf(workload).get(0);
    List<Integer> ports = service.ports().stream()
        .flatMap(port -> node.listenerAt(port).stream())
        .map(listener -> listener.bindAddress().port())
        .toList();
    boolean mentionsKafka = object.node().scalarsAt().stream()
        .filter(text -> !text.pointer().endsWith("/namespace"))
        .anyMatch(text -> text.text().contains("kafka") || text.text().contains("broker"));
    return !ports.isEmpty()
        && (ports.contains(DEFAULT_KAFKA_PORT)
            || mentionsKafka
            || isBootstrapServer(bundle, object))
        && !bundle.set().siblings().selectsPodsElsewhere(bundle.set(), object);
  }

  private static boolean isBootstrapServer(ManifestModel bundle, K8sObject service) {
    return bundle.workloads().stream()
        .flatMap(client -> BrokerAddress.findBootstrapServers(bundle, client).stream()
            .flatMap(address -> bundle.dns().resolve(address.host(), client).service().stream()))
        .anyMatch(target -> target.object().equals(service));
  }

  private static boolean hasRelatedName(Workload workload, K8sObject object, Selector selector) {
    String name = workload.object().name();
    return object.name().equals(name)
        || object.name().startsWith(name + "-") && !selector.labels().containsValue(object.name())
        || workload.object().node().textAt("spec", "serviceName").equals(object.name());
  }

  private static boolean hasSimilarLabel(Workload workload, Selector selector) {
    return selector.labels().entrySet().stream()
        .anyMatch(label -> isNearMatchForLabel(label, workload.podLabels()));
  }

  /** Returns whether a Service targets a port that the workload's Kafka nodes listen on. */
  private static boolean listensOnServiceTargetPort(
      ManifestModel bundle, K8sObject object, Workload workload) {
    return object.hasKind("Service")
        && bundle.nodesOf(workload).stream()
            .anyMatch(node -> targetsClientListener(Service.of(object), node));
  }

  private static boolean isNearMatchForLabel(
      Map.Entry<String, String> label, Map<String, String> podLabels) {
    String value = podLabels.get(label.getKey());
    return value != null && NearestName.isTypo(label.getValue(), value)
        || podLabels.containsValue(label.getValue())
            && podLabels.keySet().stream().anyMatch(key -> NearestName.isTypo(label.getKey(), key));
  }

  /**
   * Reports a client Service that also selects controllers. Headless Services are exempt, because
   * they are meant to select every node.
   */
  private static void reportIfSelectsControllers(
      ManifestModel bundle, Service service, Reporter reporter) {
    if (service.isHeadless() || service.selector().isEmpty()) {
      return;
    }
    KafkaNode broker = null;
    KafkaNode other = null;
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (!service.selects(node.workload())) {
        continue;
      }
      if (node.isBroker()) {
        broker = broker == null && targetsClientListener(service, node) ? node : broker;
      } else if (node.isController() && !node.listeners().isEmpty()) {
        other = other == null && !targetsClientListener(service, node) ? node : other;
      }
    }
    if (broker != null && other != null) {
      reporter
          .at(
              service.object(),
              service.object().keyLocationOf("spec", "selector"),
              "%s selects the brokers of %s, but also the controllers of %s"
                  .formatted(
                      service.object().quotedName(),
                      broker.workload().quotedName(),
                      other.workload().quotedName()))
          .impact(Impact.CANNOT_SERVE)
          .consequence(
              "some client connections are refused, because controllers do not open the client port")
          .help("select by a label that only brokers have")
          .related(
              other.workload().template().location(),
              "the controllers that the Service also selects");
    }
  }

  private static boolean targetsClientListener(Service service, KafkaNode node) {
    return service.ports().stream()
        .flatMap(port -> node.listenerAt(port).stream())
        .anyMatch(listener -> !listener.isController());
  }

  private static String formatLabels(Selector selector) {
    return selector.labels().isEmpty() ? "a label expression" : formatLabels(selector.labels());
  }

  private static String formatLabels(Map<String, String> labels) {
    return labels.isEmpty()
        ? "{}"
        : labels.entrySet().stream()
            .map(label -> Texts.quote(label.getKey() + ": " + label.getValue()))
            .collect(Collectors.joining(", "));
  }
}
