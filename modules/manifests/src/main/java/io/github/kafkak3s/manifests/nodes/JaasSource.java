package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.Section;
import io.github.kafkak3s.manifests.start.ConfigFile;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The source of a SASL listener's login modules. As in Kafka's {@code JaasContext}, the
 * per-mechanism config property takes precedence over the JVM's JAAS file.
 *
 * @param sourceName the name of the config property, or the path of the JAAS file
 * @param jaas the parsed JAAS configuration
 * @param lineLocations maps a 1-based line number to its source location
 */
public record JaasSource(
    String sourceName,
    boolean isFile,
    ParsedJaasConfig jaas,
    IntFunction<SourceLocation> lineLocations) {
  /** The JAAS config property. Brokers read it only with a listener and mechanism prefix. */
  public static final String JAAS_CONFIG_PROPERTY = "sasl.jaas.config";

  /** The JAAS file section used by listeners that have no section of their own. */
  public static final String DEFAULT_SECTION = "KafkaServer";

  public static String jaasPropertyName(NodeListener listener, String mechanism) {
    return listener.prefixedPropertyName(
        mechanism.toLowerCase(Locale.ROOT) + "." + JAAS_CONFIG_PROPERTY);
  }

  /**
   * Returns the JAAS configuration for a listener and mechanism, if everything except passwords is
   * known.
   */
  public static Optional<JaasSource> of(KafkaNode node, NodeListener listener, String mechanism) {
    String name = jaasPropertyName(listener, mechanism);
    Optional<NodeProperty> written = node.declaredConfig().findExplicit(name);
    return written.isEmpty()
        ? ofFile(node)
        : ParsedJaasConfig.parsePropertyValue(written.get().text().raw())
            .map(jaas ->
                new JaasSource(name, false, jaas, line -> written.get().definitionLocation()));
  }

  /** Returns the JAAS file, if the bundle contains it. */
  private static Optional<JaasSource> ofFile(KafkaNode node) {
    Optional<RequiredFile> needed = RequiredFile.jaasFile(node);
    for (ConfigFile file : node.files()) {
      if (needed.isPresent() && file.path().equals(needed.get().path())) {
        return ParsedJaasConfig.parseFile(file.text().text().raw())
            .map(jaas -> new JaasSource(file.path(), true, jaas, file.text()::locationOfLine));
      }
    }
    return Optional.empty();
  }

  /** Returns the login modules that Kafka would find for a listener; may be empty. */
  public List<LoginModuleEntry> modules(NodeListener listener) {
    String own = listener.name().toLowerCase(Locale.ROOT) + "." + DEFAULT_SECTION;
    List<LoginModuleEntry> shared = List.of();
    for (Section section : jaas.sections()) {
      if (!isFile || section.name().equals(own) && !section.modules().isEmpty()) {
        return section.modules();
      }
      if (section.name().equals(DEFAULT_SECTION)) {
        shared = section.modules();
      }
    }
    return shared;
  }
}
