package io.github.kafkak3s.lint.rules.network;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK5016: checks the {@code serviceName} of a StatefulSet. Pods get DNS names only under the
 * headless Service that it names.
 */
public final class ServiceNameMismatch implements LintRule {
  private static final String SERVICE_NAME_FIELD = "serviceName";
  private static final String SET_SERVICE_NAME_HELP =
      "set serviceName to the headless Service that selects these pods. In a running cluster, first delete"
          + " the StatefulSet with --cascade=orphan";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.kafkaWorkloads()) {
      if (workload.object().hasKind("StatefulSet") && bundle.set().hasAllObjectsOfKind("Service")) {
        List<ResolvedHost> hosts = resolveAdvertisedAndVoterHosts(bundle, bundle.nodesOf(workload));
        for (ResolvedHost host : hosts) {
          if (isPodName(host, workload)
              && reportIfPodNameUnresolvable(bundle, workload, host, reporter)) {
            break;
          }
        }
        if (hosts.isEmpty() && lacksRequiredDnsNames(bundle, workload)) {
          reporter
              .at(
                  workload.object(),
                  workload.object().keyLocationOf("spec", SERVICE_NAME_FIELD),
                  workload.quotedName() + " has neither a serviceName nor a Service for each pod")
              .severity(WARNING)
              .consequence(
                  "the pods have no DNS names, so brokers and controllers cannot find each other")
              .help(SET_SERVICE_NAME_HELP);
        }
      }
    }
  }

  /**
   * Checks that a pod's DNS name resolves through a headless Service. Returns whether a finding was
   * reported.
   */
  private static boolean reportIfPodNameUnresolvable(
      ManifestModel bundle, Workload workload, ResolvedHost host, Reporter reporter) {
    String name = workload.subdomain();
    Optional<Service> service = bundle.service(workload.object().namespace(), name);
    boolean resolves = host.kind() == ResolvedHost.Kind.POD;
    if (resolves && service.orElseThrow().isHeadless()) {
      return false;
    }
    boolean isRight = service.filter(each -> each.selects(workload)).isPresent();
    String shown = workload.quotedName();
    String used = ", but the configuration uses the host " + host.host();
    String fault = name.isEmpty() || !resolves && isRight
        ? used
        : service.isEmpty()
            ? ", but there is no such Service"
            : resolves
                ? ", which is not a headless Service" + used
                : service.get().selector().isEmpty()
                    ? used
                    : ", but that Service does not select the StatefulSet's pods";
    Reporter.FindingBuilder report = reporter
        .at(
            workload.object(),
            workload.object().keyLocationOf("spec", SERVICE_NAME_FIELD),
            (name.isEmpty()
                    ? shown + " has no serviceName"
                    : "serviceName of " + shown + " is " + Texts.quote(name))
                + fault)
        .impact(impactOfUnresolvableNames(bundle, workload))
        .host(host.host())
        .consequence(
            resolves
                ? "Kubernetes creates pod DNS names only for headless Services. The CoreDNS of"
                    + " K3s resolves them anyway, but another DNS server may not"
                : "the DNS name %s does not resolve".formatted(host.host()))
        .help(
            resolves
                ? "set clusterIP: None in the Service " + Texts.quote(name)
                    + ", and add another Service for clients. If the Service already exists, delete it first, because clusterIP cannot be changed"
                : isRight && host.service().isEmpty()
                    ? "use a host name of the form <pod>.<serviceName> instead, such as %s.%s"
                        .formatted(host.host().split("\\.")[0], name)
                    : SET_SERVICE_NAME_HELP);
    if (resolves) {
      report.severity(WARNING);
    }
    if (service.isPresent()) {
      report.related(service.get().object().location(), "the Service");
    }
    return true;
  }

  /**
   * Returns the impact of unresolvable pod names. Kafka still starts unless its quorum depends on
   * them.
   */
  private static Impact impactOfUnresolvableNames(ManifestModel bundle, Workload workload) {
    KafkaCluster cluster = bundle.clusterOf(bundle.nodesOf(workload).get(0)).orElseThrow();
    boolean isOfQuorum = cluster.voterList().stream()
        .map(voter -> bundle.resolve(voter.host(), cluster))
        .anyMatch(host -> !host.resolvesToServiceOrPod() && isPodName(host, workload));
    boolean isUnknown = cluster.voters().isEmpty() && !cluster.isSingleNode();
    return isOfQuorum || isUnknown
        ? Impact.CANNOT_RUN
        : cluster.brokers().size() > 1 ? Impact.CANNOT_REPLICATE : Impact.CANNOT_SERVE;
  }

  /**
   * Resolves the advertised hosts and voter hosts through which clients, brokers and controllers
   * reach the pods.
   */
  private static List<ResolvedHost> resolveAdvertisedAndVoterHosts(
      ManifestModel bundle, List<KafkaNode> nodes) {
    List<ResolvedHost> hosts = new ArrayList<>();
    for (KafkaNode node : nodes) {
      for (NodeListener listener : node.listeners()) {
        if (listener.advertisedAddress().isPresent()) {
          hosts.add(
              bundle.dns().resolve(listener.advertisedAddress().get().host(), node.workload()));
        }
      }
    }
    KafkaCluster cluster = bundle.clusterOf(nodes.get(0)).orElseThrow();
    Set<Voter> voters = new LinkedHashSet<>(cluster.voterList());
    // Include the voters of every node, because brokers may have a different voter list than the
    // controllers.
    for (KafkaNode node : cluster.nodes()) {
      voters.addAll(node.voterList());
    }
    for (Voter voter : voters) {
      hosts.add(bundle.resolve(voter.host(), cluster));
    }
    return hosts;
  }

  /** Returns whether a host has the form {@code pod.service} for a pod of the workload. */
  private static boolean isPodName(ResolvedHost host, Workload workload) {
    return switch (host.kind()) {
      case POD, NO_SERVICE, BELOW_OTHER_SERVICE ->
        host.pod().isPresent() && host.refersTo(workload);
      default -> false;
    };
  }

  /**
   * Returns whether other pods need to reach the workload's pods by name, but no DNS names exist
   * for them.
   */
  private static boolean lacksRequiredDnsNames(ManifestModel bundle, Workload workload) {
    boolean isFound = bundle.servicesOf(workload).stream()
        .anyMatch(service -> workload.replicas() == 1 || service.selector().usesPerPodLabel());
    return workload.subdomain().isEmpty()
        && bundle.nodes().size() > 1
        && !isFound
        && !workload.isOnHostNetwork();
  }
}
