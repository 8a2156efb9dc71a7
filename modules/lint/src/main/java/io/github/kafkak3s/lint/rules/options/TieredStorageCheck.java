package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.LocalRetention;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks the properties that tiered storage (KIP-405) requires. Kafka's config validation does not
 * cover these properties. Instead, the broker fails when it creates its {@code RemoteLogManager}.
 */
final class TieredStorageCheck {
  private static final String ENABLE_PROPERTY = "remote.log.storage.system.enable";
  private static final String STORAGE_MANAGER_CLASS = "remote.log.storage.manager.class.name";
  private static final String METADATA_MANAGER_CLASS = "remote.log.metadata.manager.class.name";
  private static final String METADATA_LISTENER_NAME = "remote.log.metadata.manager.listener.name";
  private static final String METADATA_CLIENT_PREFIX = "remote.log.metadata.common.client.";
  private static final String METADATA_REPLICATION_FACTOR =
      "remote.log.metadata.topic.replication.factor";

  private TieredStorageCheck() {}

  /** Reports tiered storage settings that are certain to prevent the broker from starting. */
  static void check(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    Optional<NodeProperty> enable = findEnablingOption(node);
    if (enable.isEmpty()) {
      return;
    }
    checkLocalRetention(
        "log.retention.bytes", options.longValue("log.retention.bytes"), options, reporter);
    long millis = options.toBrokerConfigWithDefaults().retentionMillis();
    checkLocalRetention("log.retention.ms", Optional.of(millis), options, reporter);
    options
        .findExplicit(METADATA_LISTENER_NAME)
        .ifPresent(name -> checkMetadataListener(node, name, reporter));
    if (options.isDefinitelyUnset(STORAGE_MANAGER_CLASS)) {
      reportMissingOption(enable.get(), STORAGE_MANAGER_CLASS, reporter)
          .consequence("the broker has no RemoteStorageManager and exits at startup")
          .help(
              "set the RemoteStorageManager class for your storage. Also add its jar to the image, because Kafka includes no implementation. If you do not need tiered storage, remove "
                  + ENABLE_PROPERTY);
    }
    if (options.isDefinitelyUnset(METADATA_LISTENER_NAME)
        && usesTopicBasedManager(options)
        && !isSet(options, METADATA_CLIENT_PREFIX + "bootstrap.servers")) {
      reportMissingOption(enable.get(), METADATA_LISTENER_NAME, reporter)
          .consequence(
              "the broker cannot connect to the topic __remote_log_metadata, and stops soon after"
                  + " startup")
          .help("set remote.log.metadata.manager.listener.name to a broker listener"
              + options.interBrokerListener().map(name -> ", such as " + name).orElse(""));
    }
  }

  /**
   * Reports a cluster with fewer brokers than the replication factor of
   * {@code __remote_log_metadata}.
   */
  static void checkBrokerCount(KafkaCluster cluster, int brokers, Reporter reporter) {
    for (KafkaNode node : cluster.brokers()) {
      Optional<NodeProperty> enable = findEnablingOption(node);
      KafkaNodeConfig options = node.declaredConfig();
      if (enable.isPresent() && usesTopicBasedManager(options)) {
        Optional<NodeProperty> written = findOptionBySuffix(options, METADATA_REPLICATION_FACTOR);
        Optional<Long> factor = written.isEmpty()
            ? Optional.of(3L)
            : written.get().value().flatMap(KafkaNodeConfig::parseLong);
        if (factor.orElse(0L) > brokers) {
          reporter
              .at(
                  written.orElse(enable.get()).keyLocation(),
                  "the topic __remote_log_metadata has the replication factor %s%s, but there %s"
                      .formatted(
                          factor.get(),
                          written.isEmpty() ? " by default" : "",
                          brokers == 1 ? "is one broker" : "are " + brokers + " brokers"))
              .consequence(
                  "Kafka cannot create the topic. After two minutes the brokers shut down, and they may hang while doing so")
              .help("set %s%s to %s, or add brokers"
                  .formatted(
                      options.value("remote.log.metadata.manager.impl.prefix").orElse(""),
                      METADATA_REPLICATION_FACTOR,
                      brokers))
              .about(METADATA_REPLICATION_FACTOR);
          return;
        }
      }
    }
  }

  /** Returns the property that enables tiered storage on a broker, or empty if it is disabled. */
  private static Optional<NodeProperty> findEnablingOption(KafkaNode node) {
    KafkaNodeConfig options = node.declaredConfig();
    return node.isBroker() && options.booleanValue(ENABLE_PROPERTY).orElse(false)
        ? options.findExplicit(ENABLE_PROPERTY)
        : Optional.empty();
  }

  /**
   * Returns whether the broker is known to use Kafka's built-in, topic-based remote log metadata
   * manager.
   */
  private static boolean usesTopicBasedManager(KafkaNodeConfig options) {
    return options.isComplete()
        && options.value(METADATA_MANAGER_CLASS).orElse("").trim().startsWith("org.apache.kafka.");
  }

  private static void checkLocalRetention(
      String totalProperty, Optional<Long> total, KafkaNodeConfig options, Reporter reporter) {
    String option = totalProperty.replace("log.", "log.local.");
    Optional<NodeProperty> written = options.findExplicit(option);
    Optional<Long> local = options.longValue(option);
    if (written.isPresent()
        && local.isPresent()
        && total.isPresent()
        && LocalRetention.exceedsTotalRetention(local.get(), total.get())) {
      reporter
          .at(
              written.get().keyLocation(),
              "%s is %s, but %s is %s".formatted(option, local.get(), totalProperty, total.get()))
          .consequence("the broker exits at startup (ConfigException)")
          .help(
              "raise the total retention, which includes uploaded segments, or lower the local retention")
          .about(option);
    }
  }

  /**
   * Checks the listener through which the Kafka clients of the remote log metadata manager connect
   * to the local broker.
   */
  private static void checkMetadataListener(
      KafkaNode node, NodeProperty option, Reporter reporter) {
    Optional<String> name = option.value().map(String::trim);
    List<NodeListener> listeners =
        node.listeners().stream().filter(each -> !each.isController()).toList();
    if (name.isEmpty() || name.get().contains("$") || listeners.isEmpty()) {
      return;
    }
    Optional<NodeListener> listener = listeners.stream()
        .filter(each -> each.name().equalsIgnoreCase(name.get()))
        .findFirst();
    if (listener.isEmpty()) {
      reporter
          .at(
              option.keyLocation(),
              "%s is %s, which is not a broker listener"
                  .formatted(METADATA_LISTENER_NAME, name.get()))
          .consequence("the broker exits at startup (ConfigException)")
          .help("change this setting to "
              + listeners.stream().map(NodeListener::name).collect(Collectors.joining(" or ")))
          .about(METADATA_LISTENER_NAME);
      return;
    }
    KafkaNodeConfig options = node.declaredConfig();
    boolean isOwnAuthority = options.findExplicit("ssl.truststore.location").isPresent()
        || options.findExplicit("ssl.truststore.certificates").isPresent();
    if (listener.get().isEncrypted()
        && isOwnAuthority
        && usesTopicBasedManager(options)
        && !isSet(options, "ssl.truststore.location")
        && !isSet(options, "ssl.truststore.certificates")) {
      reporter
          .at(
              option.keyLocation(),
              "the listener %s uses TLS, but none of the settings %sssl.* is set"
                  .formatted(name.get(), METADATA_CLIENT_PREFIX))
          .consequence("the broker does not trust its own certificate when it connects to the topic"
              + " __remote_log_metadata, and stops soon after startup")
          .help(
              "set %s%sssl.truststore.* and the matching ssl.keystore.* settings to the values that the brokers use"
                  .formatted(
                      options.value("remote.log.metadata.manager.impl.prefix").orElse(""),
                      METADATA_CLIENT_PREFIX))
          .about(METADATA_LISTENER_NAME);
    }
  }

  private static Reporter.FindingBuilder reportMissingOption(
      NodeProperty enable, String option, Reporter reporter) {
    return reporter
        .at(
            enable.keyLocation(),
            "%s is true, but %s is not set".formatted(ENABLE_PROPERTY, option))
        .about(ENABLE_PROPERTY);
  }

  /**
   * Returns whether a property of the metadata manager is set. Matches by suffix, because the
   * prefix is configurable.
   */
  private static boolean isSet(KafkaNodeConfig options, String suffix) {
    return findOptionBySuffix(options, suffix).isPresent();
  }

  private static Optional<NodeProperty> findOptionBySuffix(KafkaNodeConfig options, String suffix) {
    return options.allProperties().stream()
        .filter(each -> each.name().contains("remote.log.metadata."))
        .filter(each -> each.name().endsWith(suffix))
        .findFirst();
  }
}
