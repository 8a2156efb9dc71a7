package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Unresolved;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ConfigFile.Properties;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import io.github.kafkak3s.manifests.start.UnsetNamespace;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the effective and the declared configuration of one Kafka node. */
final class ConfigSources {
  private final ResolvedPod node;
  private final OptionCatalogue catalogue;
  private final UnsetNamespace namespace;
  private final Set<Unresolved> unresolved = new LinkedHashSet<>();

  ConfigSources(ResolvedPod node, OptionCatalogue catalogue, UnsetNamespace namespace) {
    this.node = node;
    this.catalogue = catalogue;
    this.namespace = namespace;
  }

  /** Returns the config sources that could not be analyzed so far. */
  Set<Unresolved> unresolved() {
    return unresolved;
  }

  /** Returns the configuration that Kafka actually receives. */
  OptionsBuilder collectEffectiveConfig() {
    return collect(false, Optional.empty());
  }

  /**
   * Returns the configuration that the author of the manifests intended, including settings that
   * never reach Kafka.
   *
   * @param unreadFile a mounted properties file that appears to be meant for this node but is never
   *     read
   */
  OptionsBuilder collectDeclaredConfig(Optional<ConfigFile> unreadFile) {
    return collect(true, unreadFile);
  }

  private OptionsBuilder collect(boolean isDeclared, Optional<ConfigFile> unreadFile) {
    OptionsBuilder options = new OptionsBuilder(
        node.main().environment(),
        isDeclared,
        node.pod().namespace().isEmpty() ? Optional.of(namespace) : Optional.empty());
    if (unreadFile.isPresent() && unreadFile.get().properties().isPresent()) {
      options.addPropertiesFile(unreadFile.get().properties().get(), OptionOrigin.FILE);
    }
    switch (node.start().by()) {
      case IMAGE -> addEntrypointConfig(options);
      case COMMAND -> addCommandConfig(options);
      case UNKNOWN -> {
        if (isDeclared && !node.image().isKnown()) {
          addGuessedVariables(options);
        }
        options.markIncomplete();
        if (node.main().kind() == ProcessLaunch.Kind.OTHER) {
          recordUnresolved("how this command starts Kafka");
        }
        if (node.main().kind() == ProcessLaunch.Kind.ENTRYPOINT) {
          recordUnresolved(
              "how the image " + node.container().image().repository() + " starts Kafka");
        }
      }
    }
    return options;
  }

  private void recordUnresolved(String description) {
    unresolved.add(new Unresolved(node.main().program().place(), description));
  }

  /**
   * Adds the properties that a custom image probably derives from environment variables, assuming
   * that it follows the conventions of the known images. If Bitnami's {@code KAFKA_CFG_} prefix is
   * in use, a plain {@code KAFKA_} variable counts only if it names a Kafka property.
   */
  private void addGuessedVariables(OptionsBuilder options) {
    boolean hasBoth = node.main().environment().all().stream()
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
  private boolean addFile(OptionsBuilder options) {
    Optional<LocatedText> text = node.propertiesFileText();
    Optional<ConfigFile> mounted = node.propertiesFileInUse();
    if (text.isPresent()) {
      Optional<Properties> known =
          mounted.isPresent() ? mounted.get().properties() : Optional.empty();
      Properties properties = known.isPresent() ? known.get() : Properties.of(text.get());
      options.addPropertiesFile(
          properties, mounted.isPresent() ? OptionOrigin.FILE : OptionOrigin.SCRIPT);
      if (properties.isPartial()) {
        recordUnresolved("the whole file " + node.propertiesFilePath().orElseThrow()
            + ", which a script writes");
      }
    }
    return text.isPresent();
  }

  private void addCommandConfig(OptionsBuilder options) {
    if (!addFile(options)) {
      options.markIncomplete();
      node.propertiesFilePath()
          .map(path -> SampleConfig.propertiesAt(path, node.container(), node.main(), catalogue))
          .ifPresent(
              sample -> options.addImageDefaults(sample, node.main().program().place()));
      recordUnresolved(node.propertiesFilePath()
          .map(path -> "the file " + path + ", which is not in the bundle")
          .orElse("the properties file that Kafka is started with"));
    }
    options.addOverrides(node.main().arguments());
  }

  private void addEntrypointConfig(OptionsBuilder options) {
    KafkaImage image = node.image();
    if (node.changesEntrypoint()) {
      recordUnresolved("the image's entrypoint, parts of which the start script changes");
    }
    boolean hasFile = addFile(options);
    boolean mayHaveFile = !hasFile && recordUnavailableFile(options);
    boolean fileWins = hasFile && image == KafkaImage.BITNAMI;
    if (!fileWins) {
      options.addEnvironmentVariables(image::propertyForVariable);
    }
    // Add the image defaults. Apache images use them only if nothing else is configured.
    if (image.isApache() ? options.isEmpty() && !mayHaveFile : !fileWins) {
      options.addImageDefaults(image.defaultOptions(catalogue), node.container().envPlace());
    }
    if (image.mapsAllKafkaVariables()) {
      addDerivedListeners(options);
    }
  }

  /**
   * Looks for a properties file that the image may read from a mount whose content is not in the
   * bundle. Records the first such file as unresolved, and returns whether there is one.
   */
  private boolean recordUnavailableFile(OptionsBuilder options) {
    for (String path : node.image().mountedPropertiesFiles()) {
      if (node.files().mayHold(path)) {
        Optional<Container.Mount> mount = node.container().mountOf(path);
        options.markIncomplete();
        unresolved.add(new Unresolved(
            mount.isPresent() ? mount.get().place() : node.container().envPlace(),
            "the file " + path + ", which is not in the bundle"));
        return true;
      }
    }
    return false;
  }

  /**
   * Adds the default for {@code listeners}. If that property is unset, the Apache and Confluent
   * images derive it from the advertised ports and bind to 0.0.0.0.
   */
  private void addDerivedListeners(OptionsBuilder options) {
    Optional<NodeOption> advertised = options.get("advertised.listeners");
    if (options.get("listeners").isPresent()
        || isController(options)
        || advertised.isEmpty()
        || advertised.get().origin() == OptionOrigin.FILE) {
      return;
    }
    List<String> bound = new ArrayList<>();
    for (ListenerAddress address : advertised.get().addresses()) {
      bound.add(address.name() + "://0.0.0.0:" + address.port());
    }
    if (!bound.isEmpty()) {
      options.addImageDefaults(
          Map.of("listeners", String.join(",", bound)), node.container().envPlace());
    }
  }

  private static boolean isController(OptionsBuilder options) {
    Optional<NodeOption> roles = options.get("process.roles");
    return roles.isPresent() && roles.get().value().equals(Optional.of("controller"));
  }
}
