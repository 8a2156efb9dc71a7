package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Placeholders;
import io.github.kafkak3s.manifests.start.Placeholders.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adapts a Kafka node's {@code config.providers} for a local run, and adds the provider that reads
 * the test credentials (KIP-297, KIP-421).
 *
 * <p>Only files that are part of the bundle exist locally, and a broker exits if a provider's file
 * is missing. Unused properties that reference any other file are therefore cleared.
 */
record ConfigProviderRewriter(KafkaNode node, SecurityOverrides replaced, SecretFiles files) {
  private static final String PROVIDERS_PROPERTY = "config.providers";
  private static final String KAFKA_PROVIDER_PACKAGE = "org.apache.kafka.common.config.provider.";
  private static final String OVERRIDE_REASON = "its files are not on this machine";

  /**
   * Rewrites the providers and any references to missing files. Must run after all other overrides.
   */
  void rewriteProviders(List<ListenerSecurity> omittedListeners) throws LocalException {
    List<String> all = node.effectiveConfig().listValue(PROVIDERS_PROPERTY).orElse(List.of());
    for (NodeProperty fact : node.effectiveConfig().allProperties()) {
      if (!replaced.has(fact.name()) && !fact.name().startsWith(PROVIDERS_PROPERTY + ".")) {
        clearOrRejectMissingReference(fact, all, omittedListeners);
      }
    }
    List<String> kept = new ArrayList<>(all);
    kept.removeIf(provider -> !providerClassOf(provider).startsWith(KAFKA_PROVIDER_PACKAGE));
    for (String provider : kept) {
      String paths = PROVIDERS_PROPERTY + "." + provider + ".param.allowed.paths";
      if (node.effectiveConfig().findExplicitOrImageDefault(paths).isPresent()) {
        replaced.put(
            paths,
            ProviderPaths.forAllowedPaths(files.path().getParent()),
            "the directory of the pod",
            OVERRIDE_REASON);
      }
    }
    if (replaced.values().values().stream().anyMatch(SecretFiles::isReference)) {
      kept.add(SecretFiles.PROVIDER);
      String option = PROVIDERS_PROPERTY + "." + SecretFiles.PROVIDER + ".class";
      String type = KAFKA_PROVIDER_PACKAGE + "DirectoryConfigProvider";
      replaced.put(option, type, type, "the properties file holds no secret itself");
    }
    if (!kept.equals(all)) {
      String list = String.join(",", kept);
      replaced.put(
          PROVIDERS_PROPERTY,
          list,
          list,
          "test credentials need an extra provider, and only Kafka's providers are available");
    }
  }

  private String providerClassOf(String provider) {
    return node.effectiveConfig()
        .value(PROVIDERS_PROPERTY + "." + provider + ".class")
        .orElse("")
        .trim();
  }

  private void clearOrRejectMissingReference(
      NodeProperty option, List<String> providers, List<ListenerSecurity> omittedListeners)
      throws LocalException {
    Optional<Reference> missing = Placeholders.findReferences(option.rawValue()).stream()
        .filter(reference ->
            providers.contains(reference.provider()) && !isResolvableLocally(reference))
        .findFirst();
    boolean isOfSecret = option.value().isEmpty()
        && option.variable().filter(EnvVariable::isSecret).isPresent();
    if (!isOfSecret && missing.isEmpty()) {
      return;
    }
    if (isUnused(option, omittedListeners)) {
      replaced.put(
          option.name(),
          "",
          "empty",
          "local brokers do not use it, and its Secret is not available");
    } else if (missing.isPresent()) {
      throw new LocalException(option.valueLocation() + ": " + option.name() + " of pod "
          + node.podName()
          + " is " + missing.get().text()
          + ", which refers to a file that is not in the manifests. Write the value itself,"
          + " or add the file to the manifests.");
    }
  }

  /** Returns whether a config provider can resolve a reference locally. */
  private boolean isResolvableLocally(Reference reference) {
    String path = reference.name().substring(0, Math.max(0, reference.name().lastIndexOf(':')));
    return switch (providerClassOf(reference.provider()).replace(KAFKA_PROVIDER_PACKAGE, "")) {
      case "EnvVarConfigProvider" -> true;
      case "FileConfigProvider" -> hasFile(path);
      case "DirectoryConfigProvider" ->
        hasFile(path + "/" + reference.name().substring(path.length() + 1));
      default -> false;
    };
  }

  private boolean hasFile(String path) {
    return node.files().stream()
        .anyMatch(file -> file.path().equals(path) && file.text().text().isKnown());
  }

  private boolean isUnused(NodeProperty option, List<ListenerSecurity> omittedListeners) {
    boolean isOfListener = option.name().startsWith("listener.name.");
    return option.name().startsWith("sasl.")
        || omittedListeners.stream()
            .anyMatch(listener -> option.name().startsWith(listener.configPrefix()))
        || isOfListener && option.name().contains(".sasl.")
        || !isOfListener
            && node.effectiveConfig()
                .catalogue()
                .findBrokerProperty(option.name())
                .isEmpty();
  }
}
