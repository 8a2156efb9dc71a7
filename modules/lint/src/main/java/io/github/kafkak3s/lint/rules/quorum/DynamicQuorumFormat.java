package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.availability.ProbePrerequisites;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.FormatCommand.Formatter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK2113: reports {@code kafka-storage format} flags that do not match the quorum type (static or
 * dynamic).
 */
public final class DynamicQuorumFormat implements LintRule {
  private static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

  /**
   * The property that lets a controller join the quorum automatically. It is available since Kafka
   * 4.2.
   */
  private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";

  /**
   * Flags that define the initial voters. {@code kafka-storage} rejects them if a static voter list
   * is set.
   */
  private static final Set<String> VOTER_FLAGS =
      Set.of("--standalone", "-s", "--initial-controllers", "-I");

  private static final Set<String> OBSERVER_FLAGS = Set.of("--no-initial-controllers", "-N");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaCluster cluster : bundle.clusters()) {
      checkStandaloneFlag(bundle, cluster, reporter);
      checkQuorumHasVoters(bundle, cluster, reporter);
    }
    for (KafkaNode node : bundle.nodes()) {
      FormatCommand format = node.formatCommand();
      if (isFormattedByApacheImage(node) && usesDynamicQuorum(node) && !usesStaticQuorum(node)) {
        reporter
            .at(
                node.declaredConfig()
                    .findExplicit(BOOTSTRAP_SERVERS)
                    .orElseThrow()
                    .keyLocation(),
                "the cluster uses a dynamic quorum, but the image "
                    + Texts.shortenForDisplay(node.container().image().text())
                    + " formats a controller's disk without naming the initial voters")
            .consequence(
                "no controller starts, because kafka-storage format fails without --standalone, --initial-controllers or --no-initial-controllers")
            .help(
                "use a static quorum by setting controller.quorum.voters. If you want to keep the dynamic quorum, add an init container that formats the disk. In that container, "
                    + initialVotersHelp(bundle, node));
        continue;
      }
      if (!isFormattedByKnownScript(node) || node.ignoresDeclaredConfig()) {
        continue;
      }
      Optional<String> flag = findFlag(format.displayArguments(), VOTER_FLAGS);
      if (usesStaticQuorum(node) && flag.isPresent()) {
        reporter
            .at(
                format.location(),
                "controller.quorum.voters defines a static quorum, but the disk is formatted with "
                    + flag.get())
            .consequence(
                "kafka-storage format accepts this flag only for dynamic quorums, so it fails and the disk stays unformatted")
            .help(
                "remove the flag, or switch to a dynamic quorum with controller.quorum.bootstrap.servers");
      } else if (!usesStaticQuorum(node)
          && usesDynamicQuorum(node)
          && flag.isEmpty()
          && findFlag(format.displayArguments(), OBSERVER_FLAGS).isEmpty()) {
        reporter
            .at(
                format.location(),
                "the cluster uses a dynamic quorum, but a controller's disk is formatted without naming the initial voters")
            .consequence(
                "kafka-storage format fails, because it requires --standalone, --initial-controllers or --no-initial-controllers")
            .help(initialVotersHelp(bundle, node));
      }
    }
  }

  /** Returns whether a node's disk is formatted with the initial voters of a dynamic quorum. */
  static boolean namesInitialVoters(KafkaNode node) {
    return findFlag(node.formatCommand().displayArguments(), VOTER_FLAGS).isPresent();
  }

  /** Returns whether a node's disk is formatted with the node as the only voter. */
  static boolean isStandalone(KafkaNode node) {
    return findFlag(node.formatCommand().displayArguments(), Set.of("--standalone", "-s"))
        .isPresent();
  }

  /** Returns whether a controller starts as an observer, and nothing makes it a voter. */
  static boolean staysObserver(ManifestModel bundle, KafkaNode node) {
    return findFlag(node.formatCommand().displayArguments(), OBSERVER_FLAGS).isPresent()
        && !mayJoinQuorum(bundle, node);
  }

  /** Returns help text that lists the format flags for defining the initial voters. */
  private static String initialVotersHelp(ManifestModel bundle, KafkaNode node) {
    int controllers =
        bundle.clusterOf(node).map(cluster -> cluster.controllers().size()).orElse(1);
    return controllers == 1
        ? "run kafka-storage format with --standalone"
        : "format the first controller with --standalone and the other controllers with --no-initial-controllers. Then let the other controllers "
            + joinHelp(node) + "";
  }

  /**
   * Returns whether a script formats a controller's disk and all arguments of the command are
   * known.
   */
  private static boolean isFormattedByKnownScript(KafkaNode node) {
    for (ShellText word : node.formatCommand().argumentTexts()) {
      if (!word.isKnown() || word.raw().indexOf('$') >= 0 || word.raw().isEmpty()) {
        return false;
      }
    }
    return node.formatCommand().formatter() == Formatter.SCRIPT
        && node.isController()
        && node.declaredConfig().isComplete();
  }

  /** Returns the first argument that is one of the given flags. */
  private static Optional<String> findFlag(List<String> arguments, Set<String> flags) {
    for (String word : arguments) {
      String name = word.indexOf('=') < 0 ? word : word.substring(0, word.indexOf('='));
      if (flags.contains(name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /**
   * Checks the use of {@code --standalone}. A node that is formatted with this flag is the only
   * voter and elects itself.
   */
  private static void checkStandaloneFlag(
      ManifestModel bundle, KafkaCluster cluster, Reporter reporter) {
    List<KafkaNode> alone = new ArrayList<>();
    List<KafkaNode> observers = new ArrayList<>();
    for (KafkaNode node : cluster.controllers()) {
      if (node.formatCommand().formatter() == Formatter.SCRIPT && !usesStaticQuorum(node)) {
        if (isStandalone(node)) {
          alone.add(node);
        } else if (staysObserver(bundle, node)) {
          observers.add(node);
        }
      }
    }
    if (alone.size() == 1 && !observers.isEmpty()) {
      reportOnlyVoter(alone.get(0), observers.get(0), reporter);
    }
    if (alone.size() > 1) {
      KafkaNode second = alone.get(1);
      reporter
          .at(
              second.formatCommand().location(),
              "%s and %s are both formatted with --standalone"
                  .formatted(alone.get(0).podName(), second.podName()))
          .impact(Impact.CANNOT_REPLICATE)
          .consequence(
              "each controller forms its own quorum and elects itself. The result is separate clusters that share no metadata")
          .help(
              "use --standalone only on the first controller, and --no-initial-controllers on the other controllers. Then let the other controllers "
                  + joinHelp(second) + "");
    }
  }

  private static void reportOnlyVoter(KafkaNode voter, KafkaNode observer, Reporter reporter) {
    reporter
        .at(
            observer.formatCommand().location(),
            "%s is the only voter in the quorum, because %s is formatted with --no-initial-controllers and never joins"
                .formatted(voter.podName(), observer.podName()))
        .markLatent()
        .consequence(
            "while %s is down, the quorum has no leader. If its disk is lost, the whole cluster is lost"
                .formatted(voter.podName()))
        .help("let the other controllers " + joinHelp(observer)
            + new ProbePrerequisites(observer, reporter.bundle()).helpForMoreVoters());
  }

  /**
   * Returns whether a controller may become a voter after it starts, through auto-join or
   * {@code add-controller}.
   */
  private static boolean mayJoinQuorum(ManifestModel bundle, KafkaNode node) {
    return !node.declaredConfig().isComplete()
        || node.declaredConfig().booleanValue(AUTO_JOIN).orElse(false)
        || bundle.hasCommandContaining("kafka-metadata-quorum", "add-controller");
  }

  /** Returns the message fragment that explains how a controller becomes a voter. */
  private static String joinHelp(KafkaNode node) {
    return (node.declaredConfig().catalogue().findBrokerProperty(AUTO_JOIN).isPresent()
            ? "join the quorum with " + AUTO_JOIN + "=true or "
            : "join the quorum ")
        + "with kafka-metadata-quorum add-controller";
  }

  /**
   * Reports a quorum without voters ({@code voters=[]}), which occurs if no controller is formatted
   * as a voter.
   */
  private static void checkQuorumHasVoters(
      ManifestModel bundle, KafkaCluster cluster, Reporter reporter) {
    if (cluster.hasDynamicQuorum()) {
      return;
    }
    for (KafkaNode node : cluster.nodes()) {
      boolean isObserver = isFormattedByKnownScript(node)
          && !usesStaticQuorum(node)
          && usesDynamicQuorum(node)
          && findFlag(node.formatCommand().displayArguments(), OBSERVER_FLAGS).isPresent();
      boolean isBrokerOnly = node.isBroker() && !node.isController();
      if (!isObserver && !isBrokerOnly) {
        return;
      }
    }
    for (KafkaNode node : cluster.controllers()) {
      // Report nothing if a bootstrap server is outside these manifests, because the controllers
      // may join a quorum that is defined elsewhere.
      for (String server : node.declaredConfig().listValue(BOOTSTRAP_SERVERS).orElse(List.of())) {
        if (!bundle.resolve(HostSyntax.withoutPort(server), cluster).refersToBundle()) {
          return;
        }
      }
    }
    if (!cluster.controllers().isEmpty()) {
      int count = cluster.controllers().size();
      reporter
          .at(
              cluster.controllers().get(0).formatCommand().location(),
              (count == 1 ? "the only controller is" : "all %s controllers are".formatted(count))
                  + " formatted with --no-initial-controllers")
          .consequence(
              "the quorum has no voters and cannot elect a leader, so no Kafka node ever becomes ready")
          .help(
              count == 1
                  ? "format the controller with --standalone instead"
                  : "use --standalone on the first controller only. Then let the other controllers "
                      + joinHelp(cluster.controllers().get(0)));
    }
  }

  /**
   * Returns whether the apache/kafka entrypoint formats a controller's disk. That entrypoint passes
   * no flag that defines the initial voters (see {@code KafkaDockerWrapper} in Kafka 3.9 to 4.4).
   */
  private static boolean isFormattedByApacheImage(KafkaNode node) {
    return node.formatCommand().formatter() == Formatter.IMAGE
        && node.image().isApache()
        && node.isController()
        && node.declaredConfig().isComplete();
  }

  private static boolean usesStaticQuorum(KafkaNode node) {
    return node.declaredConfig().findExplicit("controller.quorum.voters").isPresent();
  }

  private static boolean usesDynamicQuorum(KafkaNode node) {
    return node.declaredConfig().findExplicit(BOOTSTRAP_SERVERS).isPresent();
  }
}
