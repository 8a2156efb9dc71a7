package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the changes that a Kafka node needs in order to run on a maintained image with the same
 * data. The steps name variables instead of properties, because they refer to the new image.
 */
final class ImageReplacement {
  /** The newest line of images that can run in ZooKeeper mode. apache/kafka never could. */
  private static final String ZOOKEEPER_IMAGE = "confluentinc/cp-kafka:7.9.2";

  private static final int KAFKA_DEFAULT_REPLICAS = 3;

  private final KafkaNode node;
  private final KafkaImage target;
  private final List<String> steps = new ArrayList<>();

  private ImageReplacement(KafkaNode node) {
    this.node = node;
    this.target = node.usesZooKeeper() ? KafkaImage.CONFLUENT : KafkaImage.APACHE;
  }

  static String helpText(KafkaNode node, ManifestModel bundle) {
    ImageReplacement replacement = new ImageReplacement(node);
    replacement.steps.add(
        node.usesZooKeeper()
            ? "use " + ZOOKEEPER_IMAGE + ", which still supports ZooKeeper"
            : "use apache/kafka");
    if (node.image() == KafkaImage.BITNAMI) {
      replacement.addBitnamiSteps(
          bundle.clusterOf(node).map(cluster -> cluster.brokers().size()).orElse(1));
    } else if (!replacement.hasNoDataVolume()) {
      replacement.steps.add(
          "Set KAFKA_LOG_DIRS to the directory that holds the records now, and make its files writable for user "
              + replacement.target.userId());
    }
    if (replacement.hasNoDataVolume()) {
      replacement.steps.add(
          "Set KAFKA_LOG_DIRS=/var/lib/kafka/data/logs, which the new image can create. The present log directory has no volume, so its records are lost with the container");
    }
    return String.join(". ", replacement.steps);
  }

  private boolean hasNoDataVolume() {
    return !node.logDirectories().isEmpty()
        && node.logDirectories().stream()
            .allMatch(directory -> directory.kind() == LogDirectory.Kind.CONTAINER);
  }

  private void addBitnamiSteps(int brokers) {
    if (node.environment().all().stream().anyMatch(each -> each.name().startsWith("KAFKA_CFG_"))) {
      steps.add("Change the prefix KAFKA_CFG_ of each variable to KAFKA_");
    }
    if (!node.usesZooKeeper()) {
      steps.add(KafkaImage.BITNAMI.clusterIdVariables().stream()
          .filter(name -> node.environment().get(name).isPresent())
          .findFirst()
          .map(name -> "Rename " + name + " to CLUSTER_ID")
          .orElse("Set CLUSTER_ID to the id in the meta.properties file of the log directory"));
    }
    if (node.startMethod().mechanism() != KafkaStartMethod.Mechanism.COMMAND
        && node.propertiesFileInUse().isPresent()) {
      steps.add(target.mountedPropertiesFiles().stream()
          .findFirst()
          .map(path -> "Mount the properties file as " + path)
          .orElse("Move the settings of the properties file to variables"));
    }
    if (!node.container().commandLine().isEmpty()) {
      steps.add(
          "Replace the paths under /opt/bitnami: the new image starts with %s, and has Kafka's tools in %s"
              .formatted(String.join(" ", target.startCommand()), target.toolDirectory()));
    }
    List<String> defaults = node.effectiveConfig().allProperties().stream()
        .filter(setting -> !setting.isExplicit() && isNeeded(setting, brokers))
        .map(setting ->
            target.variableForProperty(setting.name()).orElseThrow() + "=" + setting.rawValue())
        .toList();
    if (!defaults.isEmpty()) {
      steps.add(
          "Set %s, which Bitnami's image sets by default".formatted(Texts.joinWithAnd(defaults)));
    }
    steps.add(
        "Run Kafka as user %1$s with fsGroup: %1$s, so that it can write to the existing files"
            .formatted(target.userId()));
  }

  /** Kafka's own defaults lose the records, or need three brokers for the internal topics. */
  private boolean isNeeded(NodeProperty imageDefault, int brokers) {
    String name = imageDefault.name();
    return LogDirectory.isSetBy(name) && !hasNoDataVolume()
        || brokers < KAFKA_DEFAULT_REPLICAS
            && name.matches(".*\\.(replication\\.factor|min\\.isr)");
  }
}
