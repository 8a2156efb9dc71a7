package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.PluggableClasses;
import io.github.kafkak3s.core.kafka.StructuredValues;
import io.github.kafkak3s.core.kafka.StructuredValues.Problem;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.quorum.DuplicateNodeId;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** KK3009: reports a property value that Kafka's config definition rejects. */
public final class InvalidOptionValue implements LintRule {
  /**
   * The expected entry format of each property that holds a list of addresses. Kafka parses these
   * lists after its generic config validation.
   */
  private static final Map<String, String> ADDRESS_FORMAT_BY_PROPERTY = Map.of(
      "listeners",
      "NAME://host:port",
      "advertised.listeners",
      "NAME://host:port",
      "controller.quorum.voters",
      "id@host:port",
      "controller.quorum.bootstrap.servers",
      "host:port",
      "zookeeper.connect",
      "host:port");

  private static final Set<String> NODE_ID_PROPERTIES = Set.of("node.id", "broker.id");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ZooKeeperServerIdCheck.check(bundle, reporter);
    Set<String> reported = new HashSet<>();
    for (KafkaNode node : bundle.nodes()) {
      if (!node.isReleaseKnown() && !node.image().hasKnownEntrypoint()) {
        continue;
      }
      for (NodeProperty setting : node.declaredConfig().allProperties()) {
        Optional<Problem> problem = findProblem(setting, node);
        // Report each source line only once, even if the line produces a different invalid value in
        // each pod.
        if (problem.isPresent() && reported.add(setting.name() + setting.valueLocation())) {
          reporter
              .at(
                  setting.valueLocation(),
                  setting.name() + " has an invalid value: " + problem.get().reason())
              .about(setting.name())
              .consequence("Kafka rejects the value and exits at startup")
              .help(problem.get().help())
              .movesDataIf(LogDirectory.isSetBy(setting.name()));
        }
      }
    }
  }

  private static String helpText(NodeProperty setting, KafkaNode node) {
    String form = ADDRESS_FORMAT_BY_PROPERTY.get(setting.name());
    if (form != null) {
      return "write each entry as %s, with single commas between them".formatted(form);
    }
    boolean isRandom = setting.text().raw().contains(PodIdentity.SAMPLE_RANDOM_SUFFIX);
    return NODE_ID_PROPERTIES.contains(setting.name())
        ? (isRandom
                ? "do not derive the id from the pod's name, which ends with random letters. Instead, "
                : "")
            + DuplicateNodeId.helpText(node)
        : node.declaredConfig()
            .catalogue()
            .findBrokerProperty(setting.name())
            .map(option -> option.unitHelp(setting.value().orElse("")))
            .filter(help -> !help.isEmpty())
            .orElse("correct the value");
  }

  private static Optional<Problem> findProblem(NodeProperty setting, KafkaNode node) {
    boolean isImages = setting.isFromVariable() && !node.image().hasKnownEntrypoint();
    if (!setting.isExplicit() || isImages) {
      return Optional.empty();
    }
    return findValueProblem(setting, node)
        .map(reason -> new Problem(reason, helpText(setting, node)))
        .or(() -> findStructureProblem(setting, node))
        .or(() -> findEmptyListProblem(setting, node))
        .or(() -> findMissingAgentClass(setting, node));
  }

  private static Optional<Problem> findMissingAgentClass(NodeProperty setting, KafkaNode node) {
    return setting
        .value()
        .filter(value -> setting.name().endsWith(".class") && node.agent().cannotLoad(value))
        .map(
            value -> new Problem(
                "the class %s is in node.jar, which the pod does not load".formatted(value),
                "use \"agent: true\" in kafka.yaml, and keep the generated KAFKA_OPTS and CLASSPATH. With \"agent: false\", remove this setting"));
  }

  /**
   * Finds an empty list that older releases reject only after they have parsed the config. The
   * entrypoints of Confluent and Bitnami may skip an empty variable.
   */
  private static Optional<Problem> findEmptyListProblem(NodeProperty setting, KafkaNode node) {
    boolean needsValue = switch (setting.name()) {
      case "log.dirs", "listeners" -> true;
      case "advertised.listeners" -> node.isBroker();
      case "process.roles" -> node.declaredConfig().isDefinitelyUnset("zookeeper.connect");
      default -> false;
    };
    boolean reachesKafka = !node.mayRunBitnamiEntrypoint()
        && (!setting.isFromVariable() || node.image().isApache());
    return needsValue && reachesKafka && setting.value().filter(String::isBlank).isPresent()
        ? Optional.of(new Problem("the list is empty", "give %s a value".formatted(setting.name())))
        : Optional.empty();
  }

  private static Optional<Problem> findStructureProblem(NodeProperty setting, KafkaNode node) {
    KafkaNodeConfig config = node.declaredConfig();
    Optional<List<String>> logDirectories =
        config.listValue("log.dirs").filter(any -> node.isBroker());
    return config
        .catalogue()
        .findBrokerProperty(setting.name())
        .flatMap(option -> setting
            .value()
            .flatMap(value -> StructuredValues.findProblem(option, value, logDirectories)));
  }

  private static Optional<String> findValueProblem(NodeProperty setting, KafkaNode node) {
    Optional<String> address = describeMalformedAddress(setting);
    if (address.isPresent() || setting.value().isEmpty()) {
      return address;
    }
    Optional<KafkaOption> option =
        node.declaredConfig().catalogue().findBrokerProperty(setting.name());
    Optional<String> problem =
        option.isPresent() ? option.get().findProblem(setting.value().get()) : Optional.empty();
    return problem.isPresent()
        ? problem
        : PluggableClasses.findProblem(setting.name(), setting.value().get(), node.release());
  }

  /**
   * Returns an error message for the first malformed address in a list. Skips entries that are
   * partly unknown, and values with a placeholder, which KK3001 reports.
   */
  private static Optional<String> describeMalformedAddress(NodeProperty setting) {
    String form = ADDRESS_FORMAT_BY_PROPERTY.get(setting.name());
    if (form == null
        || setting.text().raw().contains("$")
        || setting.text().raw().contains("{{")) {
      return Optional.empty();
    }
    for (String entry : setting.text().raw().split(",")) {
      if (!entry.isBlank()
          && entry.indexOf('\0') < 0
          && (form.startsWith("NAME")
              ? ListenerAddress.parse(entry.trim()).isEmpty()
              : entry.contains("<"))) {
        return Optional.of(
            "\"%s\" is not of the form %s".formatted(Texts.shortenForDisplay(entry.trim()), form));
      }
    }
    return Optional.empty();
  }
}
