package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * KK8015: reports SCRAM configurations that prevent Kafka nodes from authenticating to each other.
 * SCRAM credentials are stored in the cluster metadata, which a node can read only after it has
 * authenticated.
 */
public final class ScramOnController implements LintRule {
  /** The flags of {@code kafka-storage format} that take a value. */
  private static final Set<String> FLAGS_WITH_VALUE =
      Set.of("-t", "--cluster-id", "-c", "--config", "-f", "--feature", "-r", "--release-version");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    boolean isAdded = bundle.hasCommandContaining("kafka-configs", "SCRAM-");
    boolean isByController = bundle.hasCommandContaining("kafka-configs", "bootstrap-controller");
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode node : cluster.nodes()) {
        for (PeerListener peer : PeerListener.of(node)) {
          Optional<NodeProperty> scram = findScramMechanism(peer);
          if (scram.isPresent() && peer.listener().isController()) {
            checkControllerListener(cluster, peer, scram.get(), reporter);
          } else if (scram.isPresent()
              && !(isAdded && (isByController || acceptsNonScramClients(node)))) {
            checkInterBrokerListener(cluster, peer, scram.get(), reporter);
          }
        }
      }
    }
  }

  /**
   * Returns whether a client listener accepts connections without SCRAM. A script needs such a
   * listener to create the first SCRAM user.
   */
  private static boolean acceptsNonScramClients(KafkaNode node) {
    for (NodeListener listener : node.listeners()) {
      Optional<List<String>> enabled = node.saslMechanisms(listener);
      boolean isScramAlone = listener.isSasl()
          && enabled.isPresent()
          && enabled.get().stream().allMatch(name -> name.startsWith("SCRAM-"));
      if (!listener.isController() && !isScramAlone) {
        return true;
      }
    }
    return false;
  }

  private static Optional<NodeProperty> findScramMechanism(PeerListener peer) {
    return peer.listener().isSasl() && !peer.node().usesZooKeeper()
        ? peer.saslMechanismProperty()
            .filter(fact -> fact.value().get().trim().toUpperCase(Locale.ROOT).startsWith("SCRAM-"))
        : Optional.empty();
  }

  /**
   * Reports SCRAM on the controller listener if there are several controllers, which must
   * authenticate to each other.
   */
  private static void checkControllerListener(
      KafkaCluster cluster, PeerListener peer, NodeProperty scram, Reporter reporter) {
    if (cluster.controllers().size() > 1) {
      reporter
          .at(
              scram.definitionLocation(),
              ("controllers authenticate to each other with %s, but SCRAM credentials are available only after the quorum has formed")
                  .formatted(scram.value().get().trim()))
          .consequence(
              "the quorum never forms, because the controllers cannot authenticate to each other")
          .help("use SSL with client certificates, or PLAIN over SASL_SSL, for the listener "
              + peer.listener().name());
    }
  }

  private static void checkInterBrokerListener(
      KafkaCluster cluster, PeerListener peer, NodeProperty scram, Reporter reporter) {
    Optional<KafkaNode> controller = cluster.controllers().stream()
        .filter(node -> formatsWithoutScramCredentials(node.image(), node.formatCommand()))
        .findFirst();
    if (cluster.brokers().size() > 1 && controller.isPresent()) {
      reporter
          .at(
              scram.definitionLocation(),
              "brokers authenticate to each other with %s, but the disk of %s is formatted without"
                      .formatted(scram.value().get().trim(), controller.get().podName())
                  + " SCRAM credentials (--add-scram)")
          .impact(Impact.CANNOT_REPLICATE)
          .consequence(
              "followers cannot fetch, so the ISR of every partition shrinks to the leader")
          .help(
              "create the SCRAM user for the listener "
                  + peer.listener().name()
                  + " with kafka-configs. If the disks are not formatted yet, you can pass --add-scram to kafka-storage format instead")
          .related(controller.get().formatCommand().location(), "the format command");
    }
  }

  /**
   * Returns whether the format step stores no SCRAM credentials. The entrypoints of apache/kafka
   * and cp-kafka never add credentials, whereas Bitnami's entrypoint does.
   */
  private static boolean formatsWithoutScramCredentials(KafkaImage image, FormatCommand format) {
    return switch (format.formatter()) {
      case IMAGE -> image.mapsAllKafkaVariables();
      case SCRIPT -> lacksAddScramFlag(format.argumentTexts());
      case NOTHING, UNKNOWN -> false;
    };
  }

  private static boolean lacksAddScramFlag(List<ShellText> arguments) {
    boolean isValue = false;
    for (ShellText argument : arguments) {
      String word = argument.raw();
      boolean mayBeFlag = !isValue && !word.startsWith("-") && !argument.isKnown();
      if (mayBeFlag || word.startsWith("--add-scram") || word.startsWith("-S")) {
        return false;
      }
      isValue = FLAGS_WITH_VALUE.contains(word);
    }
    return !arguments.isEmpty();
  }
}
