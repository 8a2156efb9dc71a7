package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.VoterProblems;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.Voters;
import java.util.Optional;

/** KK2104: reports a voter host that is not a fully qualified name. */
public final class RelativeVoterHost implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    Optional<Voters> voters = cluster.voters().filter(each -> each.property().isExplicit());
    if (voters.isEmpty()) {
      return;
    }
    VoterProblems problems = new VoterProblems(reporter.bundle(), cluster);
    for (Voter voter : voters.get().voters()) {
      String host = voter.host();
      ResolvedHost resolved = reporter.bundle().resolve(host, cluster);
      // The full form of a shared address is just as wrong, and KK2102 names the right host.
      if (isRelative(resolved)
          && problems.findSharedAddress(voter, voters.get()).isEmpty()) {
        reporter
            .at(
                voters.get().property().valueLocation(),
                "the host " + host + " in controller.quorum.voters is not a fully qualified name")
            .consequence(
                "the name resolves only through the DNS search domains of the pod's namespace, so each lookup tries several names. It does not resolve from another namespace, or with dnsPolicy Default or None")
            .help("use the fully qualified name " + reporter.bundle().dns().fullName(resolved));
        return;
      }
    }
  }

  private static boolean isRelative(ResolvedHost host) {
    return !host.host().endsWith(".")
        && !host.host().contains(".svc.")
        && (host.isClusterInternal() && host.kind() != ResolvedHost.Kind.BELOW_OTHER_SERVICE
            || host.host().indexOf('.') < 0
                && !host.host().isEmpty()
                && !HostSyntax.isIpAddress(host.host())
                && host.kind() != ResolvedHost.Kind.LOOPBACK);
  }
}
