package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.image.ForeignImageVariable;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a KRaft node that has no address of its controller quorum. */
final class MissingVotersCheck {
  private static final String VOTERS = "controller.quorum.voters";
  private static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

  private MissingVotersCheck() {}

  static void check(KafkaNode node, KafkaCluster cluster, Reporter reporter) {
    KafkaNodeConfig config = node.declaredConfig();
    boolean needsVoters = node.runsReleaseBefore(Threshold.DYNAMIC_QUORUM);
    if (config.listValue("process.roles").orElse(List.of()).isEmpty()
        || !isDefinitelyEmpty(config, VOTERS)
        || !needsVoters && !isDefinitelyEmpty(config, BOOTSTRAP_SERVERS)) {
      return;
    }
    // The entrypoint of bitnami/kafka fills in a voter on localhost in some tags.
    boolean isCertain = !node.mayRunBitnamiEntrypoint();
    reporter
        .at(
            config.locationOf(VOTERS),
            needsVoters
                ? "process.roles is set, but %s has no value. Kafka needs the voters before release 3.9"
                    .formatted(VOTERS)
                : "process.roles is set, but neither %s nor %s has a value"
                    .formatted(VOTERS, BOOTSTRAP_SERVERS))
        .severity(isCertain ? Severity.ERROR : Severity.WARNING)
        .about(VOTERS)
        .causedBy(ForeignImageVariable.findCausingRuleId(node, VOTERS))
        .consequence(
            isCertain
                ? "Kafka has no address of the controllers, and exits at startup"
                : "Kafka exits at startup, unless this tag of the image adds a voter on localhost. With that voter, the pod cannot join other controllers")
        .help(helpText(node, cluster, reporter.bundle()));
  }

  private static boolean isDefinitelyEmpty(KafkaNodeConfig config, String property) {
    return config.isComplete()
        && config
            .findExplicitOrImageDefault(property)
            .map(setting -> setting.value().filter(String::isBlank).isPresent())
            .orElse(true);
  }

  private static String helpText(KafkaNode node, KafkaCluster cluster, ManifestModel bundle) {
    // A voter list would make the quorum static, which Kafka rejects with these format flags.
    if (!node.runsReleaseBefore(Threshold.DYNAMIC_QUORUM) && isMeantToBeDynamic(cluster)) {
      return "set %s to the controllers' addresses, in the form <pod>.<service>:<port>"
          .formatted(BOOTSTRAP_SERVERS);
    }
    if (cluster.voters().isPresent()) {
      return votersHelp(cluster.voterList().stream());
    }
    List<Optional<Voter>> voters = cluster.controllers().stream()
        .map(each -> toVoter(each, cluster, bundle))
        .toList();
    if (voters.isEmpty() || voters.contains(Optional.<Voter>empty())) {
      return "list each controller in %s, in the form <node id>@<host>:<controller listener port>"
          .formatted(VOTERS);
    }
    return votersHelp(voters.stream().map(Optional::orElseThrow));
  }

  private static String votersHelp(Stream<Voter> voters) {
    return voters.map(Voter::toString).collect(Collectors.joining(",", "set " + VOTERS + "=", ""));
  }

  private static boolean isMeantToBeDynamic(KafkaCluster cluster) {
    return cluster.nodes().stream()
        .anyMatch(node -> !isDefinitelyEmpty(node.declaredConfig(), BOOTSTRAP_SERVERS)
                && isDefinitelyEmpty(node.declaredConfig(), VOTERS)
            || DynamicQuorumFormat.namesInitialVoters(node));
  }

  /** Returns a controller's entry in the voter list, if its id, host and port are known. */
  private static Optional<Voter> toVoter(
      KafkaNode controller, KafkaCluster cluster, ManifestModel bundle) {
    if (!cluster.isSingleNode()
        && (controller.workload().subdomain().isEmpty()
            || controller.namespace().isEmpty())) {
      return Optional.empty();
    }
    String host = cluster.isSingleNode() ? "localhost" : bundle.dns().fullName(controller.pod());
    return controller.listeners().stream()
        .filter(NodeListener::isController)
        .findFirst()
        .flatMap(listener -> controller
            .nodeId()
            .map(id -> new Voter(id, host, listener.bindAddress().port())));
  }
}
