package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * KK8021: reports private keys, key stores and trust stores in ConfigMaps, which are less protected
 * than Secrets.
 */
public final class KeyInConfigMap implements LintRule {
  private static final List<String> KEY_STORE_EXTENSIONS =
      List.of(".jks", ".p12", ".pfx", ".keystore", ".truststore");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject map : bundle.set().ofKind("ConfigMap")) {
      for (ConfigKey entry : ConfigKey.of(map).values()) {
        boolean isStore = isKeyOrTrustStore(entry);
        if (isStore || ReadableSecretEntry.isPrivateKey(entry.text().orElse(""))) {
          boolean isForTrust = isStore && isTrustStoreName(entry.key());
          String store = isForTrust ? "trust store" : "key store";
          String message = "%s in %s contains a %s, which belongs in a Secret"
              .formatted(
                  Texts.shortenForDisplay(entry.key()),
                  map.quotedName(),
                  isStore ? store : "private key");
          addSeverityAndAdvice(reporter.at(map, entry.keyLocation(), message), isForTrust);
        }
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      for (NodeProperty fact : node.declaredConfig().allProperties()) {
        boolean isKeys = fact.name().endsWith("ssl.keystore.location");
        if (fact.isExplicit() && (isKeys || fact.name().endsWith("ssl.truststore.location"))) {
          findSourceConfigMap(node, fact)

              // Skip ConfigMaps that the manifests define, because the first loop has already
              // checked their content.
              .filter(
                  name -> bundle.set().find("ConfigMap", node.namespace(), name).isEmpty())
              .ifPresent(name -> addSeverityAndAdvice(
                  reporter
                      .at(
                          fact.definitionLocation(),
                          "%s points to a file in the ConfigMap \"%s\", but that file belongs in a Secret"
                              .formatted(fact.name(), name))
                      .about(fact.name()),
                  !isKeys));
        }
      }
    }
  }

  private static void addSeverityAndAdvice(Reporter.FindingBuilder report, boolean isTrustStore) {
    report
        .severity(isTrustStore ? WARNING : ERROR)
        .consequence(
            isTrustStore
                ? "a user with write access to ConfigMaps can change which certificates Kafka "
                    + "trusts"
                : "a user with read access to ConfigMaps or the repository can impersonate the "
                    + "broker")
        .help(
            "move the file to a Secret, and mount that Secret. Do not commit the Secret in plain text");
  }

  /** Returns the name of the ConfigMap from which the file in a property's value is mounted. */
  private static Optional<String> findSourceConfigMap(KafkaNode node, NodeProperty setting) {
    return setting
        .value()
        .map(String::trim)
        .filter(path -> path.startsWith("/"))
        .flatMap(node::volumeAt)
        .map(volume -> volume.textAt("configMap", "name"))
        .filter(name -> !name.isEmpty());
  }

  /**
   * Returns whether a binary entry has a key store file extension or starts with the JKS magic
   * number (FE ED FE ED).
   */
  private static boolean isKeyOrTrustStore(ConfigKey entry) {
    String key = entry.key().toLowerCase(Locale.ROOT);
    String written = entry.scalar().text().strip();
    boolean isBinary = entry.object().node().at("binaryData", entry.key()) != null;
    return isBinary
        && (written.startsWith("/u3+7") || KEY_STORE_EXTENSIONS.stream().anyMatch(key::endsWith));
  }

  private static boolean isTrustStoreName(String key) {
    String name = key.toLowerCase(Locale.ROOT);
    return name.contains("trust") || name.startsWith("ca.") || name.startsWith("ca-");
  }
}
