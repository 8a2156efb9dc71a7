package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.UnreadVariables;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** KK4005: reports a mounted properties file or environment variables that Kafka does not read. */
public final class ConfigFileNotRead implements LintRule {
  /**
   * The properties for which the message contrasts the effective value with the value in the unread
   * file, most important first.
   */
  private static final List<String> COMPARED_PROPERTIES = List.of(
      "default.replication.factor",
      "min.insync.replicas",
      "auto.create.topics.enable",
      "log.dirs",
      "advertised.listeners");

  private static final int MAX_SHOWN = 3;

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Set<SourceLocation> done = new HashSet<>();
    bundle
        .nodes()
        .forEach(
            node -> node.propertiesFileInUse().ifPresent(file -> done.add(file.keyLocation())));
    for (KafkaNode node : bundle.nodes()) {
      for (ConfigFile file : node.unreadFiles()) {
        if (done.add(file.keyLocation())) {
          report(reporter, node, file);
        }
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      UnreadVariables unread = node.unreadVariables();
      if (!unread.byProperty().isEmpty()) {
        reportVariables(reporter, node, unread);
      }
    }
  }

  private static void reportVariables(Reporter reporter, KafkaNode node, UnreadVariables unread) {
    List<String> names =
        unread.byProperty().values().stream().map(EnvVariable::name).toList();
    String file = node.startMethod().configPath().orElse("its properties file");
    Reporter.FindingBuilder finding = reporter
        .at(
            node.startMethod().location(),
            "this command bypasses the entrypoint of %s, so nothing reads %s"
                .formatted(node.container().image().shortRepository(), Texts.joinWithAnd(names)))
        .movesDataIf(unread.byProperty().keySet().stream().anyMatch(LogDirectory::isSetBy));
    if (unread.areWholeConfig()) {
      finding
          .severity(Severity.ERROR)
          .consequence(
              "Kafka runs with the sample %s, which is for a single node and keeps the records in %s"
                  .formatted(file, node.image().isApache() ? "/tmp" : "its own log directory"))
          .help(
              "start Kafka with %s, without arguments, and remove any call of kafka-storage format. This entrypoint reads the variables and formats the disk"
                  .formatted(node.image().entrypointPrograms().get(0)));
    } else {
      finding
          .consequence("Kafka runs without these settings")
          .help("set %s in %s or with --override, and remove the variables"
              .formatted(Texts.joinWithAnd(List.copyOf(unread.byProperty().keySet())), file));
    }
  }

  private static void report(Reporter reporter, KafkaNode node, ConfigFile file) {
    List<ConfigFile.Entry> dead = file.properties().orElseThrow().entries();
    String instead = COMPARED_PROPERTIES.stream()
        .flatMap(name -> describeDifference(node, file, name).stream())
        .limit(MAX_SHOWN)
        .collect(Collectors.joining(", "));
    reporter
        .at(
            file.keyLocation(),
            "%s is mounted at %s, but Kafka does not read that file, so its %s no effect"
                .formatted(
                    file.key(),
                    file.path(),
                    dead.size() == 1 ? "setting has" : dead.size() + " settings have"))
        .severity(Severity.ERROR)
        .consequence(
            instead.isEmpty()
                ? "Kafka runs without the settings in this file"
                : "Kafka runs with " + instead)
        .help(
            node.startMethod().configPath().isPresent()
                ? "pass " + file.path() + " to kafka-server-start instead of "
                    + node.startMethod().configPath().get()
                : mountHelp(node))
        .movesDataIf(dead.stream()
            .map(ConfigFile.Entry::name)
            .anyMatch(name -> LogDirectory.isSetBy(name)
                && !node.effectiveConfig()
                    .value(name)
                    .equals(Optional.of(
                        file.properties().orElseThrow().byName().get(name).value()))))
        .related(file.mount().location(), "mounted here")
        .related(node.startMethod().location(), "started here");
  }

  /** Returns help text that explains how to make Kafka read a properties file. */
  static String mountHelp(KafkaNode node) {
    return node.image().mountedPropertiesFiles().isEmpty()
        ? "pass your properties file to kafka-server-start in the container's command, or configure Kafka with environment variables"
        : "mount your properties file as "
            + node.image().mountedPropertiesFiles().get(0)
            + ", where the image reads it. Alternatively, configure Kafka with environment variables";
  }

  /**
   * Describes the effective value of a property, if that value is known and differs from the value
   * in the file.
   */
  private static Optional<String> describeDifference(KafkaNode node, ConfigFile file, String name) {
    ConfigFile.Entry written = file.properties().orElseThrow().byName().get(name);
    return Optional.ofNullable(written)
        .flatMap(entry -> node.effectiveConfig().findOrDefault(name))
        .flatMap(NodeProperty::value)
        .filter(value -> !value.equals(written.value()))
        .map(value -> name + "=" + value + " (the file says " + written.value() + ")");
  }
}
