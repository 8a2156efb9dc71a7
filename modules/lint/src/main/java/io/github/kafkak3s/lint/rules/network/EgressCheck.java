package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.network.EgressNeed.Destination;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator;
import io.github.kafkak3s.manifests.NetworkPolicyEvaluator.PolicyDenial;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Reports NetworkPolicies that block a connection to a service that a Kafka cluster depends on. */
record EgressCheck(NetworkPolicyEvaluator policies, Reporter reporter) {
  void check() {
    Set<String> reported = new HashSet<>();
    for (EgressNeed need : EgressNeed.findAll(policies.bundle())) {
      findDenial(need)
          .filter(denial -> reported.add(denial.policy().object().id() + " " + need.destination()))
          .ifPresent(denial -> report(need, denial));
    }
  }

  private Optional<PolicyDenial> findDenial(EgressNeed need) {
    if (need.host().isEmpty()) {
      return policies.findExternalEgressDenial(need.source(), need.port());
    }
    ResolvedHost host = policies.bundle().dns().resolve(need.host(), need.source());
    return switch (host.kind()) {
      case OUTSIDE, ADDRESS -> policies.findExternalEgressDenial(need.source(), need.port());
      case NOT_IN_BUNDLE -> policies.findEgressDenialToNamespace(need.source(), host.namespace());
      default ->
        policies.bundle().workloads().stream()
            .flatMap(target -> host.findTargetPort(target, need.port()).stream()
                .flatMap(port -> policies.findDenial(need.source(), target, port).stream()))
            .findFirst();
    };
  }

  private void report(EgressNeed need, PolicyDenial denial) {
    K8sObject policy = denial.policy().object();
    Destination destination = need.destination();
    String address =
        need.host().isEmpty() ? "on port " + need.port() : "at " + need.host() + ":" + need.port();
    reporter
        .at(
            policy,
            policy.keyLocationOf("spec", denial.direction()),
            "%s blocks the pods of %s from reaching %s %s"
                .formatted(
                    policy.quotedName(),
                    need.source().quotedName(),
                    destination.displayName(),
                    address))
        .about(destination.name())
        .affectsKafka()
        .impact(destination == Destination.OAUTH_PROVIDER ? Impact.CANNOT_RUN : Impact.OTHER)
        .consequence(destination.consequence())
        .help(
            "add an %s rule for this connection. For examples, run mvn kafka-k3s:explain -Dpage=network-policies"
                .formatted(denial.direction()));
  }
}
