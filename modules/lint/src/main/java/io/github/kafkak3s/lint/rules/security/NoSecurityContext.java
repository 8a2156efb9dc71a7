package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiVersions;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.security.PodSecurity.Violation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK8009: reports pod templates that violate the Pod Security Standards. The finding is an error if
 * the Namespace enforces the standard. Otherwise it is reported only for Kafka pods: as a warning
 * if they ask for privileges, and as an info if they merely lack hardening.
 */
public final class NoSecurityContext implements LintRule {
  private static final long RECOMMENDED_USER_ID = 1000;
  private static final String ENFORCE_LABEL = "pod-security.kubernetes.io/enforce";
  private static final String RESTRICTED = "restricted";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload : bundle.workloads()) {
      Optional<K8sObject> namespace = findEnforcingNamespace(bundle, workload);
      List<KafkaNode> nodes = bundle.nodesOf(workload);
      if (namespace.isPresent()) {
        String level = namespace.get().labels().get(ENFORCE_LABEL);
        Set<Violation> violations = PodSecurity.findViolations(
            workload, level.equals(RESTRICTED), enforcedMinorVersion(bundle, namespace.get()));
        if (!violations.isEmpty()) {
          report(
                  reporter,
                  workload,
                  nodes,
                  violations,
                  namespace.get().quotedName() + " enforces the Pod Security level "
                      + Texts.quote(level) + ", which")
              .severity(ERROR)
              .consequence(
                  "the pods are never created. The API server rejects them with \"violates PodSecurity\" (FailedCreate)")
              .related(namespace.get().location(), "the label of the Namespace");
          continue;
        }
      }
      if (!nodes.isEmpty()) {
        Set<Violation> violations =
            PodSecurity.findViolations(workload, true, PodSecurity.LATEST_VERSION);
        if (!violations.isEmpty()) {
          report(reporter, workload, nodes, violations, "the Pod Security level \"restricted\"")
              .severity(
                  asksForPrivileges(workload, nodes.get(0)) ? Severity.WARNING : Severity.INFO)
              .impact(Impact.IN_PRODUCTION)
              .consequence(
                  "an attacker who gets into the container has more access to the Kubernetes node than Kafka needs");
        }
      }
    }
  }

  /**
   * Returns whether Kafka runs as root, or the pods violate even the baseline level. A host port
   * does not count, because it only provides external access.
   */
  private static boolean asksForPrivileges(Workload workload, KafkaNode node) {
    return runsAsRoot(node)
        || PodSecurity.findViolations(workload, false, PodSecurity.LATEST_VERSION).stream()
            .anyMatch(violation -> !violation.isHostPort());
  }

  private static boolean runsAsRoot(KafkaNode node) {
    String own = node.container().node().textAt("securityContext", "runAsUser");
    String ofPod = node.workload().podSpec().textAt("securityContext", "runAsUser");
    return (own.isEmpty() ? ofPod : own).equals("0");
  }

  /**
   * Returns a workload's Namespace if it enforces the baseline or restricted Pod Security level.
   */
  private static Optional<K8sObject> findEnforcingNamespace(
      ManifestModel bundle, Workload workload) {
    for (K8sObject namespace : bundle.set().ofKind("Namespace")) {
      String level = namespace.labels().getOrDefault(ENFORCE_LABEL, "");
      if (namespace.name().equals(workload.object().namespace())
          && (level.equals(RESTRICTED) || level.equals("baseline"))) {
        return Optional.of(namespace);
      }
    }
    return Optional.empty();
  }

  private static int enforcedMinorVersion(ManifestModel bundle, K8sObject namespace) {
    String pinned = namespace.labels().getOrDefault(ENFORCE_LABEL + "-version", "");
    Optional<Integer> minor = pinned.startsWith("v")
        ? ApiVersions.parseMinorVersion(pinned.substring(1))
        : bundle.context().kubernetesVersion().flatMap(ApiVersions::parseMinorVersion);
    return minor.orElse(PodSecurity.LATEST_VERSION);
  }

  private static Reporter.FindingBuilder report(
      Reporter reporter,
      Workload workload,
      List<KafkaNode> nodes,
      Set<Violation> violations,
      String level) {
    Set<String> containers = new LinkedHashSet<>();
    Set<String> faults = new LinkedHashSet<>();
    Violation first = violations.iterator().next();
    for (Violation violation : violations) {
      if (!violation.container().isEmpty()) {
        containers.add(violation.container());
      }
      faults.add(violation.description());
    }
    long user = nodes.isEmpty() ? 0 : nodes.get(0).image().userId();
    String shown = workload.quotedName();
    String ownershipWarning = nodes.stream().anyMatch(NoSecurityContext::runsAsRoot)
        ? ". Warning: in a running cluster, first give that user the files on the volumes. They belong to root, so Kafka would not start"
        : "";
    return reporter
        .at(
            workload.object(),
            first.location(),
            "%s rejects %s, because %s"
                .formatted(
                    level,
                    containers.isEmpty()
                        ? "the pods of " + shown
                        : (containers.size() == 1 ? "container " : "containers ")
                            + Texts.shortenForDisplay(Texts.quoteAll(containers)) + " of "
                            + shown,
                    Texts.joinWithAnd(List.copyOf(faults))))
        .help(
            containers.isEmpty()
                ? "remove the rejected settings from the pod template, or run the pods in a namespace that allows them"
                : violations.stream().allMatch(Violation::isHostPort)
                    ? "remove hostPort, or run the pods in a namespace that allows it"
                    : "set securityContext of each container: {allowPrivilegeEscalation: false, "
                        + "capabilities: {drop: [ALL]}, runAsNonRoot: true, runAsUser: "
                        + (user == 0 ? RECOMMENDED_USER_ID : user)
                        + ", seccompProfile: {type: RuntimeDefault}}" + ownershipWarning);
  }
}
