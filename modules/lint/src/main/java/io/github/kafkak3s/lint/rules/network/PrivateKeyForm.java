package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.ReferencedFiles;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * KK5019: reports a private key in a format that Kafka cannot read. By default, cert-manager writes
 * PKCS#1 keys, but Kafka reads only PKCS#8.
 */
public final class PrivateKeyForm implements LintRule {
  /** Keywords that indicate that a script converts a key or creates a Java key store. */
  private static final List<String> KEY_CONVERSION_KEYWORDS =
      List.of("pkcs8", "openssl", "keytool", "pkcs12");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      for (K8sObject certificate : NodeCertificates.findServerCertificates(bundle, node)) {
        Optional<NodeProperty> key = findPemKeyProperty(node, certificate);
        if (isPkcs1(certificate)
            && key.isPresent()
            && !mayConvertKey(node)
            && (node.reloadsCertificates()
                || node.listeners().stream().allMatch(node::usesBuiltInSslEngineFactory))) {
          reporter
              .at(
                  certificate,
                  certificate.keyLocationOf("spec", "privateKey"),
                  "%s creates a PKCS#1 key, but Kafka in %s reads only PKCS#8 keys from PEM files"
                      .formatted(certificate.quotedName(), node.workload().quotedName()))
              .consequence("Kafka exits at startup with \"Private key could not be loaded\"")
              .help(
                  "set spec.privateKey.encoding: PKCS8. Then delete the certificate's Secret to get a new key, unless "
                      + "rotationPolicy is Always")
              .related(key.get().keyLocation(), "the setting that reads the key");
        }
      }
    }
  }

  private static boolean isPkcs1(K8sObject certificate) {
    return !certificate.node().textAt("spec", "privateKey", "encoding").equals("PKCS8")
        && !certificate.node().textAt("spec", "privateKey", "algorithm").equals("Ed25519");
  }

  /** Returns the property that makes a node read a certificate's private key as PEM. */
  private static Optional<NodeProperty> findPemKeyProperty(KafkaNode node, K8sObject certificate) {
    for (NodeProperty fact : node.declaredConfig().allProperties()) {
      if (isPem(node, fact.name())
          && ReferencedFiles.pathsReferencedBy(node.declaredConfig(), fact).stream()
              .anyMatch(file -> mayComeFromCertificate(certificate, node, file))) {
        return Optional.of(fact);
      }
    }
    return Optional.empty();
  }

  private static boolean isPem(KafkaNode node, String option) {
    String prefix = option.endsWith("ssl.keystore.location")
        ? option.substring(0, option.length() - "location".length())
        : "";
    return option.endsWith("ssl.keystore.key")
        || !prefix.isEmpty()
            && node.declaredConfig()
                .value(prefix + "type")
                .or(() -> node.declaredConfig().value("ssl.keystore.type"))
                .filter(type -> type.trim().equals("PEM"))
                .isPresent();
  }

  /**
   * Returns whether a file comes from the certificate's Secret, or is on an emptyDir into which an
   * init container may have copied the Secret's files.
   */
  private static boolean mayComeFromCertificate(
      K8sObject certificate, KafkaNode node, String path) {
    Optional<YamlMap> volume = node.volumeAt(path);
    return volume.isPresent()
        && (volume.get().at("emptyDir") != null
            || volume
                .get()
                .textAt("secret", "secretName")
                .equals(certificate.node().textAt("spec", "secretName")));
  }

  private static boolean mayConvertKey(KafkaNode node) {
    List<String> texts = new ArrayList<>();
    for (ContainerRun run : node.runs()) {
      run.scripts().forEach(script -> texts.add(script.text().renderWithPlaceholder("")));
      run.container().commandLine().forEach(word -> texts.add(word.text()));
    }
    return texts.stream()
        .anyMatch(text -> KEY_CONVERSION_KEYWORDS.stream().anyMatch(text::contains));
  }
}
