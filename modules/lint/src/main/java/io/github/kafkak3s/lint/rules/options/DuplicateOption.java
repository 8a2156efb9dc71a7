package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ConfigFile.Entry;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** KK3012: reports a property that is set twice. */
public final class DuplicateOption implements NodeRule {
  private static final List<DurationPropertyPair> DURATION_PROPERTY_PAIRS = List.of(
      new DurationPropertyPair("log.retention.ms", "log.retention.minutes", 60_000),
      new DurationPropertyPair("log.retention.ms", "log.retention.hours", 3_600_000),
      new DurationPropertyPair("log.retention.minutes", "log.retention.hours", 60),
      new DurationPropertyPair("log.roll.ms", "log.roll.hours", 3_600_000));

  /**
   * Two properties that set the same duration in different units. The property with the smaller
   * unit takes precedence.
   */
  private record DurationPropertyPair(
      String smallerUnitProperty, String largerUnitProperty, double factor) {
    boolean valuesDiffer(KafkaNodeConfig options) {
      Optional<Long> time = options.longValue(smallerUnitProperty);
      Optional<Long> other = options.longValue(largerUnitProperty);
      return time.isPresent()
          && other.isPresent()
          && (time.get() < 0 ? other.get() >= 0 : time.get() != other.get() * factor);
    }
  }

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (node.propertiesFileInUse().isPresent()) {
      checkDuplicatesInFile(node.propertiesFileInUse().get(), reporter);
    }
    for (ConfigFile file : node.intendedConfigFiles()) {
      checkDuplicatesInFile(file, reporter);
    }
    if (node.image() == KafkaImage.BITNAMI) {
      checkBitnamiAliases(node, reporter);
    }
    checkAlias("node.id", "broker.id", node, reporter);
    checkAlias("log.dirs", "log.dir", node, reporter);
    for (DurationPropertyPair unit : DURATION_PROPERTY_PAIRS) {
      if (unit.valuesDiffer(node.declaredConfig())) {
        checkAlias(unit.smallerUnitProperty(), unit.largerUnitProperty(), node, reporter);
      }
    }
  }

  private static void checkDuplicatesInFile(ConfigFile file, Reporter reporter) {
    if (file.properties().isEmpty()) {
      return;
    }
    Map<String, Entry> first = new HashMap<>();
    for (Entry entry : file.properties().get().entries()) {
      Entry before = first.putIfAbsent(entry.name(), entry);
      if (before != null) {
        reporter
            .at(entry.location(), entry.name() + " is set twice in the file")
            .about(entry.name())
            .related(before.location(), "also set here")
            .consequence("Kafka uses the last line, so editing the first one changes nothing")
            .help("remove the first of the two lines, which Kafka ignores");
      }
    }
  }

  /**
   * Reports two Bitnami variables that set the same property to different values. The image accepts
   * a short name for some properties, and the short name wins.
   */
  private static void checkBitnamiAliases(KafkaNode node, Reporter reporter) {
    for (EnvVariable variable : node.environment().all()) {
      node.image()
          .propertyForVariable(variable.name())
          .flatMap(node.declaredConfig()::findExplicit)
          .filter(option -> option.isFromVariable() && !option.text().equals(variable.text()))
          .flatMap(NodeProperty::variable)
          .filter(winner -> !winner.name().equals(variable.name()))
          .ifPresent(winner -> reporter
              .at(
                  winner.location(),
                  "%s overrides %s, which has a different value"
                      .formatted(winner.name(), variable.name()))
              .related(variable.location(), "the overridden variable")
              .consequence("editing " + variable.name() + " changes nothing")
              .help("remove one of the two variables"));
    }
  }

  private static void checkAlias(
      String effectiveName, String alias, KafkaNode node, Reporter reporter) {
    Optional<NodeProperty> one = node.declaredConfig().findExplicit(effectiveName);
    Optional<NodeProperty> other = node.declaredConfig().findExplicit(alias);
    if (one.isEmpty() || other.isEmpty() || node.usesZooKeeper()) {
      return;
    }
    boolean isId = effectiveName.equals("node.id");
    // Compare the values in every pod, because a constant broker.id may match the node.id of only
    // one pod.
    boolean differs = reporter.bundle().nodesOf(node.workload()).stream()
        .anyMatch(each -> haveDifferentValues(
            each.declaredConfig().findExplicit(effectiveName),
            each.declaredConfig().findExplicit(alias)));
    reporter
        .at(
            other.get().keyLocation(),
            alias + " is set, but so is the equivalent setting " + effectiveName)
        .about(alias)
        .severity(isId && differs ? ERROR : WARNING)
        .impact(isId && differs ? Impact.CANNOT_RUN : Impact.OTHER)
        .related(one.get().keyLocation(), effectiveName + " is set here")
        .consequence(
            !isId
                ? "Kafka reads " + effectiveName + " and ignores " + alias
                : differs
                    ? "Kafka exits with \"You must set node.id to the same value as broker.id\""
                    : "Kafka fails to start as soon as someone changes only one of the two settings")
        .help("remove " + alias);
  }

  private static boolean haveDifferentValues(
      Optional<NodeProperty> one, Optional<NodeProperty> other) {
    Optional<String> value = one.flatMap(NodeProperty::value).map(String::trim);
    Optional<String> otherValue = other.flatMap(NodeProperty::value).map(String::trim);
    return value.isPresent() && otherValue.isPresent() && !value.equals(otherValue);
  }
}
