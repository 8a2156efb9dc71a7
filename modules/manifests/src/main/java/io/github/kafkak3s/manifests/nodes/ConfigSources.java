package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ConfigFile.Properties;
import io.github.kafkak3s.manifests.start.NamespaceInference;
import io.github.kafkak3s.manifests.start.PodStartupTracer;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the effective and the declared configuration of one Kafka node. */
final class ConfigSources {
  private final ResolvedPod node;
  private final OptionCatalogue catalogue;
  private final NamespaceInference namespace;
  private final PodStartupTracer tracer;
  private final Set<UnresolvedConstruct> unresolved = new LinkedHashSet<>();

  ConfigSources(
      ResolvedPod node,
      OptionCatalogue catalogue,
      NamespaceInference namespace,
      PodStartupTracer tracer) {
    this.tracer = tracer;
    this.node = node;
    this.catalogue = catalogue;
    this.namespace = namespace;
  }

  /** Returns the config sources that could not be analyzed so far. */
  Set<UnresolvedConstruct> unresolved() {
    return unresolved;
  }

  /** Returns the configuration that Kafka actually receives. */
  KafkaNodeConfigBuilder collectEffectiveConfig() {
    return collectConfig(false, Optional.empty());
  }

  /**
   * Returns the configuration that the author of the manifests intended, including settings that
   * never reach Kafka.
   *
   * @param unreadFile a mounted properties file that appears to be meant for this node but is never
   *     read
   */
  KafkaNodeConfigBuilder collectDeclaredConfig(Optional<ConfigFile> unreadFile) {
    return collectConfig(true, unreadFile);
  }

  /** Returns the configuration that a bypassed entrypoint would build from the environment. */
  KafkaNodeConfigBuilder collectConfigOfEntrypoint() {
    KafkaNodeConfigBuilder options = newBuilder(true);
    addEntrypointConfig(options);
    return options;
  }

  private KafkaNodeConfigBuilder newBuilder(boolean isDeclared) {
    return new KafkaNodeConfigBuilder(
        node.mainLaunch().environment(),
        isDeclared,
        node.pod().namespace().isEmpty() ? Optional.of(namespace) : Optional.empty());
  }

  private KafkaNodeConfigBuilder collectConfig(
      boolean isDeclared, Optional<ConfigFile> unreadFile) {
    KafkaNodeConfigBuilder options = newBuilder(isDeclared);
    if (unreadFile.isPresent() && unreadFile.get().properties().isPresent()) {
      options.addPropertiesFile(unreadFile.get().properties().get(), PropertyOrigin.FILE);
    }
    switch (node.startMethod().mechanism()) {
      case IMAGE -> addEntrypointConfig(options);
      case COMMAND -> addCommandConfig(options);
      case UNKNOWN -> {
        if (isDeclared && !node.image().hasKnownEntrypoint()) {
          addPropertiesGuessedFromEnvironment(options);
        }
        options.markIncomplete();
        if (node.mainLaunch().kind() == ProcessLaunch.Kind.OTHER) {
          recordUnresolved("how this command starts Kafka");
        }
        if (node.mainLaunch().kind() == ProcessLaunch.Kind.ENTRYPOINT) {
          recordUnresolved(
              "how the image " + node.container().image().repository() + " starts Kafka");
        }
      }
    }
    return options;
  }

  private void recordUnresolved(String description) {
    unresolved.add(new UnresolvedConstruct(node.mainLaunch().program().location(), description));
  }

  /**
   * Adds the properties that a custom image probably derives from environment variables, assuming
   * that it follows the conventions of the known images. If Bitnami's {@code KAFKA_CFG_} prefix is
   * in use, a plain {@code KAFKA_} variable counts only if it names a Kafka property.
   */
  private void addPropertiesGuessedFromEnvironment(KafkaNodeConfigBuilder options) {
    boolean hasBoth = node.mainLaunch().environment().all().stream()
        .anyMatch(variable -> variable.name().startsWith("KAFKA_CFG_"));
    options.addEnvironmentVariables(variable -> KafkaImage.CONFLUENT
        .propertyForVariable(variable)
        .filter(name -> !hasBoth
            || catalogue.findBrokerProperty(name).isPresent()
            || name.startsWith("listener.name.")));
    if (hasBoth) {
      options.addEnvironmentVariables(KafkaImage.BITNAMI::propertyForVariable);
    }
  }

  /** Adds the properties file that Kafka reads. Returns false if there is none. */
  private boolean addPropertiesFileIfPresent(KafkaNodeConfigBuilder options) {
    Optional<LocatedText> text = node.propertiesFileText();
    Optional<ConfigFile> mounted = node.propertiesFileInUse();
    if (text.isPresent()) {
      Optional<Properties> known =
          mounted.isPresent() ? mounted.get().properties() : Optional.empty();
      Properties properties = known.isPresent() ? known.get() : Properties.of(text.get());
      options.addPropertiesFile(
          properties, mounted.isPresent() ? PropertyOrigin.FILE : PropertyOrigin.SCRIPT);
      if (properties.mayHaveUnknownProperties()) {
        recordUnresolved("the whole content of the file "
            + node.propertiesFilePath().orElseThrow() + ", which a script writes");
        for (NodeProperty property : SampleConfig.propertiesAfterEdits(node, tracer, catalogue)) {
          if (options.get(property.name()).isEmpty()) {
            options.put(property);
          }
        }
      } else {
        recordOptionalProperties(properties);
      }
    }
    return text.isPresent();
  }

  private void recordOptionalProperties(Properties properties) {
    List<String> names = properties.byName().values().stream()
        .filter(ConfigFile.Entry::isOptional)
        .map(ConfigFile.Entry::name)
        .toList();
    if (!names.isEmpty()) {
      recordUnresolved(
          "whether a script sets " + Texts.shortenForDisplay(String.join(", ", names)));
    }
  }

  private void addCommandConfig(KafkaNodeConfigBuilder options) {
    if (!addPropertiesFileIfPresent(options)) {
      options.markIncomplete();
      node.propertiesFilePath()
          .map(path ->
              SampleConfig.propertiesAt(path, node.container(), node.mainLaunch(), catalogue))
          .ifPresent(sample ->
              options.addImageDefaults(sample, node.mainLaunch().program().location()));
      recordUnresolved(node.propertiesFilePath()
          .map(path -> "the file " + path + ", which is not in the manifests")
          .orElse("the properties file that Kafka is started with"));
    }
    options.addCommandLineOverrides(node.mainLaunch().arguments());
  }

  private void addEntrypointConfig(KafkaNodeConfigBuilder options) {
    KafkaImage image = node.image();
    if (node.modifiesEntrypointScripts()) {
      recordUnresolved("the image's entrypoint, because the start script changes parts of it");
    }
    boolean hasFile = addPropertiesFileIfPresent(options);
    boolean mayHaveFile = !hasFile && recordUnavailableFile(options);
    boolean fileWins = hasFile && image == KafkaImage.BITNAMI;
    if (!fileWins) {
      options.addEnvironmentVariables(image::propertyForVariable);
    }
    // Add the image defaults. Apache images use them only if nothing else is configured.
    if (image.isApache() ? options.isEmpty() && !mayHaveFile : !fileWins) {
      options.addImageDefaults(image.defaultOptions(catalogue), node.container().envLocation());
    }
    if (image.mapsAllKafkaVariables()) {
      addDerivedListeners(options);
    }
  }

  /**
   * Looks for a properties file that the image may read from a mount whose content is not in the
   * bundle. Records the first such file as unresolved, and returns whether there is one.
   */
  private boolean recordUnavailableFile(KafkaNodeConfigBuilder options) {
    for (String path : node.image().mountedPropertiesFiles()) {
      if (node.files().isUnderUnknownMount(path)) {
        Optional<Container.Mount> mount = node.container().mountOf(path);
        options.markIncomplete();
        unresolved.add(new UnresolvedConstruct(
            mount.isPresent() ? mount.get().location() : node.container().envLocation(),
            "the file " + path + ", which is not in the manifests"));
        return true;
      }
    }
    return false;
  }

  /**
   * Adds the default for {@code listeners}. If that property is unset, or its variable is empty,
   * the Apache and Confluent images derive it from the advertised ports and bind to 0.0.0.0.
   */
  private void addDerivedListeners(KafkaNodeConfigBuilder options) {
    Optional<NodeProperty> advertised = options.get("advertised.listeners");
    if (options.get("listeners").filter(own -> !isEmptyVariable(own)).isPresent()
        || isDedicatedController(options)
        || advertised.isEmpty()
        || advertised.get().origin() == PropertyOrigin.FILE) {
      return;
    }
    List<String> bound = new ArrayList<>();
    for (ListenerAddress address : advertised.get().parseListenerAddresses()) {
      bound.add(address.name() + "://0.0.0.0:" + address.port());
    }
    if (!bound.isEmpty()) {
      options.put(NodeProperty.ofDefault(
          "listeners",
          String.join(",", bound),
          node.container().envLocation(),
          PropertyOrigin.IMAGE));
    }
  }

  private static boolean isEmptyVariable(NodeProperty property) {
    return property.isFromVariable() && property.value().equals(Optional.of(""));
  }

  private static boolean isDedicatedController(KafkaNodeConfigBuilder options) {
    Optional<NodeProperty> roles = options.get("process.roles");
    return roles.isPresent() && roles.get().value().equals(Optional.of("controller"));
  }
}
