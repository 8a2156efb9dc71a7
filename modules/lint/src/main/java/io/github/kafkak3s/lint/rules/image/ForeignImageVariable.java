package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK4017: reports an environment variable that only a different Kafka image reads. Based on the
 * published entrypoints of the images.
 */
public final class ForeignImageVariable implements TemplateRule {
  private static final String CONFLUENT_OR_APACHE = "confluentinc/cp-kafka or apache/kafka";

  private static final String CLUSTER_ID = "CLUSTER_ID";
  private static final String BITNAMI_CLUSTER_ID = "KAFKA_KRAFT_CLUSTER_ID";

  private static final Set<String> WURSTMEISTER_VARIABLES = Set.of(
      "BROKER_ID_COMMAND",
      "HOSTNAME_COMMAND",
      "KAFKA_CREATE_TOPICS",
      "PORT_COMMAND",
      "RACK_COMMAND");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.isStartedByImageEntrypoint()) {
      return;
    }
    Set<String> used = node.referencedVariableNames();
    List<EnvVariable> foreign = node.environment().all().stream()
        .filter(variable -> imageThatReads(node, variable.name()).isPresent())
        .filter(variable -> !used.contains(variable.name()))
        .toList();
    // The findings of a workload are merged into one, so its help must cover every variable.
    List<String> names = foreign.stream().map(EnvVariable::name).toList();
    for (EnvVariable variable : foreign) {
      report(reporter, node, variable)
          .help(helpText(node, names))
          .movesDataIf(names.stream().anyMatch(name -> movesLogDirectory(node, name)));
    }
  }

  private static String helpText(KafkaNode node, List<String> variables) {
    if (variables.size() == 1) {
      return findNewName(node, variables.get(0))
          .map(name -> "rename the variable to " + name)
          .orElse("remove this variable");
    }
    List<String> settings = new ArrayList<>();
    List<String> steps = new ArrayList<>();
    List<String> useless = new ArrayList<>();
    for (String variable : variables) {
      Optional<String> newName = findNewName(node, variable);
      if (newName.isEmpty()) {
        useless.add(variable);
      } else if (newName.get().endsWith(CLUSTER_ID)) {
        steps.add("rename %s to %s".formatted(variable, newName.get()));
      } else {
        settings.add(variable);
      }
    }
    if (!useless.isEmpty()) {
      steps.add(0, "remove " + Texts.joinWithAnd(useless));
    }
    if (!settings.isEmpty()) {
      steps.add(describeRenames(node, settings));
    }
    return String.join(". Then ", steps);
  }

  private static String describeRenames(KafkaNode node, List<String> variables) {
    String first = variables.get(0);
    String example = "rename %s to %s".formatted(first, findNewName(node, first).orElseThrow());
    return variables.size() == 1
        ? example
        : "%s, and change the prefix of %s in the same way"
            .formatted(example, Texts.joinWithAnd(variables.subList(1, variables.size())));
  }

  /** Returns the name that a variable needs in the node's image, unless that name is in use. */
  private static Optional<String> findNewName(KafkaNode node, String variable) {
    return equivalentVariable(node.image(), variable).filter(name -> !isSet(node, name));
  }

  private static boolean movesLogDirectory(KafkaNode node, String variable) {
    return intendedProperty(node.image(), variable)
        .filter(LogDirectory::isSetBy)
        .isPresent();
  }

  /**
   * Returns the rule id KK4017 if the property is set through an environment variable that only a
   * different Kafka image reads. Otherwise returns an empty string.
   */
  public static String findCausingRuleId(KafkaNode node, String option) {
    for (EnvVariable variable : node.environment().all()) {
      if (imageThatReads(node, variable.name()).isPresent()
          && imageWithOtherNamingScheme(node.image())
              .propertyForVariable(variable.name())
              .filter(option::equals)
              .isPresent()) {
        return "KK4017";
      }
    }
    return "";
  }

  /** Returns the image that reads a variable, if the node's own image does not read it. */
  private static Optional<String> imageThatReads(KafkaNode node, String name) {
    if (WURSTMEISTER_VARIABLES.contains(name)
        && node.image().outputVariableOfCommand(name).isEmpty()) {
      return Optional.of("wurstmeister/kafka");
    }
    if (node.image().mapsAllKafkaVariables() && KafkaImage.BITNAMI.isImageSpecificVariable(name)) {
      return Optional.of(KafkaImage.BITNAMI.displayName());
    }
    boolean isOfOthers = node.image() == KafkaImage.BITNAMI
        && (name.equals(CLUSTER_ID) || isConfluentStyleVariable(node, name));
    return isOfOthers ? Optional.of(CONFLUENT_OR_APACHE) : Optional.empty();
  }

  private static boolean isConfluentStyleVariable(KafkaNode node, String name) {
    return KafkaImage.BITNAMI.propertyForVariable(name).isEmpty()
        && KafkaImage.CONFLUENT
            .propertyForVariable(name)
            .flatMap(option -> node.effectiveConfig().catalogue().findBrokerProperty(option))
            .isPresent();
  }

  private static Reporter.FindingBuilder report(
      Reporter reporter, KafkaNode node, EnvVariable variable) {
    String reader = imageThatReads(node, variable.name()).orElseThrow();
    String image = node.container().image().shortRepository();
    String made = node.image()
        .propertyForVariable(variable.name())
        .map(option -> "Kafka ignores the unknown setting %s, and ".formatted(option))
        .orElse("");
    return reporter
        .at(
            variable.location(),
            "the variable %s works only with %s, but this container runs %s"
                .formatted(variable.name(), reader, image))
        .consequence(made + describeEffectiveValue(node, variable.name()))
        .about(node.image().propertyForVariable(variable.name()).orElse(variable.name()));
  }

  private static boolean isSet(KafkaNode node, String variable) {
    return node.environment().get(variable).isPresent()
        || node.image()
            .propertyForVariable(variable)
            .flatMap(node.effectiveConfig()::findExplicit)
            .isPresent();
  }

  /** Returns the name of the environment variable that has the same effect in the given image. */
  private static Optional<String> equivalentVariable(KafkaImage image, String name) {
    return switch (name) {
      case CLUSTER_ID -> Optional.of(BITNAMI_CLUSTER_ID);
      case BITNAMI_CLUSTER_ID -> Optional.of(CLUSTER_ID);
      default -> intendedProperty(image, name).flatMap(image::variableForProperty);
    };
  }

  /** Returns the property that the variable sets in the image that reads it. */
  private static Optional<String> intendedProperty(KafkaImage image, String name) {
    return WURSTMEISTER_VARIABLES.contains(name)
        ? Optional.empty()
        : imageWithOtherNamingScheme(image).propertyForVariable(name);
  }

  private static KafkaImage imageWithOtherNamingScheme(KafkaImage kind) {
    return kind == KafkaImage.BITNAMI ? KafkaImage.CONFLUENT : KafkaImage.BITNAMI;
  }

  /** Describes the value that takes effect instead of the ignored variable. */
  private static String describeEffectiveValue(KafkaNode node, String name) {
    if (name.equals(CLUSTER_ID)) {
      return "the disk is formatted with another cluster id. If no other id is set, a random id is used";
    }
    Optional<String> option = intendedProperty(node.image(), name);
    return option
        .flatMap(node.effectiveConfig()::findOrDefault)
        .flatMap(setting -> setting.isExplicit()
            ? Optional.of("Kafka takes %s from another variable or file".formatted(option.get()))
            : setting.value().map(value -> "Kafka runs with %s=%s".formatted(option.get(), value)))
        .or(() -> option.map(each -> each + " is not set"))
        .orElse("the variable has no effect");
  }
}
