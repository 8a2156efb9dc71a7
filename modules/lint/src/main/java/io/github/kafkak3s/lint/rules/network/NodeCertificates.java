package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.rules.security.SecretVolumes;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Finds the cert-manager Certificates in a bundle that belong to a Kafka node. */
public final class NodeCertificates {
  /**
   * Maps the {@code spec.subject} fields of a cert-manager Certificate to X.500 attributes, in RFC
   * 2253 order. That is the reverse of the order in which Go's {@code pkix.Name} encodes them.
   */
  private static final List<String[]> X500_SUBJECT_ATTRIBUTES = List.of(
      new String[] {"postalCodes", "2.5.4.17"},
      new String[] {"streetAddresses", "STREET"},
      new String[] {"provinces", "ST"},
      new String[] {"localities", "L"},
      new String[] {"organizationalUnits", "OU"},
      new String[] {"organizations", "O"},
      new String[] {"countries", "C"});

  private static final String KEY_STORE = "ssl.keystore.";

  private NodeCertificates() {}

  /**
   * Returns the server certificates that a Kafka node mounts. Pod-specific certificates come first,
   * followed by certificates that a keystore property refers to.
   */
  public static List<K8sObject> findServerCertificates(ManifestModel bundle, KafkaNode node) {
    if (bundle.set().ofKind("Certificate").isEmpty()) {
      return List.of();
    }
    Set<String> secrets = new HashSet<>();
    Stream.concat(Stream.of(node.container()), node.workload().initContainers().stream())
        .flatMap(container -> container.mounts().stream())
        .map(Container.Mount::volume)
        .forEach(volume -> secrets.addAll(SecretVolumes.secretNamesIn(node.workload(), volume)));
    return bundle.set().ofKind("Certificate").stream()
        .filter(object -> object.group().equals("cert-manager.io"))
        .filter(object -> K8sObject.mayBeSameNamespace(object.namespace(), node.namespace()))
        .filter(object -> secrets.contains(secretNameOf(object)))
        .filter(NodeCertificates::isServerCertificate)
        .sorted(Comparator.comparing(
                (K8sObject object) -> !secretNameOf(object).contains(node.podName()))
            .thenComparing(object -> !isKeyStoreSecret(node, secretNameOf(object))))
        .toList();
  }

  /**
   * Returns the server certificates that the keystores for connections between Kafka nodes refer
   * to.
   */
  public static List<K8sObject> findKeyStoreCertificates(ManifestModel bundle, KafkaNode node) {
    return findServerCertificates(bundle, node).stream()
        .filter(certificate -> isKeyStoreSecret(node, secretNameOf(certificate)))
        .filter(certificate -> mayBeUsedBetweenNodes(node, certificate))
        .toList();
  }

  static boolean mayBeUsedBetweenNodes(KafkaNode node, K8sObject certificate) {
    return node.listeners().stream()
        .filter(node::isInterNodeListener)
        .anyMatch(listener -> mayBePresentedBy(node, listener, certificate));
  }

  /**
   * Returns false for a certificate that only the keystores of other listeners refer to. A
   * certificate that no keystore refers to may be the input of a start script.
   */
  static boolean mayBePresentedBy(KafkaNode node, NodeListener listener, K8sObject certificate) {
    String secret = secretNameOf(certificate);
    List<NodeProperty> all = keyStoreProperties(node);
    Set<String> names = all.stream().map(NodeProperty::name).collect(Collectors.toSet());
    List<NodeProperty> effective = all.stream()
        .filter(property -> property.name().startsWith(listener.prefixedPropertyName(KEY_STORE))
            || (property.name().startsWith(KEY_STORE)
                && !names.contains(listener.prefixedPropertyName(property.name()))))
        .toList();
    return refersToSecret(node, effective, secret) || !refersToSecret(node, all, secret);
  }

  /**
   * Returns whether a listener can use a certificate, which excludes CA and client-only
   * certificates.
   */
  private static boolean isServerCertificate(K8sObject certificate) {
    Set<String> usages = new HashSet<>();
    for (YamlNode item : certificate.node().itemsAt("spec", "usages")) {
      usages.add(item instanceof YamlScalar text ? text.text().toLowerCase(Locale.ROOT) : "");
    }
    return !certificate.node().textAt("spec", "isCA").equals("true")
        && (!usages.contains("client auth") || usages.contains("server auth"));
  }

  private static String secretNameOf(K8sObject certificate) {
    return certificate.node().textAt("spec", "secretName");
  }

  /** Returns whether an {@code ssl.keystore.*} property refers to a file from the given Secret. */
  private static boolean isKeyStoreSecret(KafkaNode node, String secret) {
    return refersToSecret(node, keyStoreProperties(node), secret);
  }

  private static List<NodeProperty> keyStoreProperties(KafkaNode node) {
    return node.effectiveConfig().allProperties().stream()
        .filter(property -> property.name().contains(KEY_STORE))
        .toList();
  }

  private static boolean refersToSecret(
      KafkaNode node, List<NodeProperty> properties, String secret) {
    return node.container().mounts().stream()
        .filter(mount ->
            SecretVolumes.secretNamesIn(node.workload(), mount.volume()).contains(secret))
        .anyMatch(mount -> properties.stream()
            .map(NodeProperty::rawValue)
            .anyMatch(
                raw -> raw.contains(mount.path() + "/") || raw.contains(":" + mount.path() + ":")));
  }

  /** Returns the subject of a Certificate, or empty if it cannot be parsed. */
  public static Optional<X500Principal> parseSubject(K8sObject object) {
    YamlMap certificate = object.node();
    String literal = certificate.textAt("spec", "literalSubject");
    List<String> parts = new ArrayList<>();
    addAttribute(parts, "SERIALNUMBER", certificate.textAt("spec", "subject", "serialNumber"));
    addAttribute(parts, "CN", certificate.textAt("spec", "commonName"));
    for (String[] attribute : X500_SUBJECT_ATTRIBUTES) {
      List<String> values = new ArrayList<>();
      for (YamlNode value : certificate.itemsAt("spec", "subject", attribute[0])) {
        addAttribute(values, attribute[1], value.textAt());
      }
      if (!values.isEmpty()) {
        parts.add(String.join("+", values));
      }
    }
    try {
      return Optional.of(new X500Principal(literal.isEmpty() ? String.join(",", parts) : literal));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static void addAttribute(List<String> parts, String type, String value) {
    if (!value.isEmpty()) {
      parts.add(type + "=" + escapeDistinguishedName(value));
    }
  }

  /** Escapes the characters that are special in a distinguished name (RFC 2253, section 2.4). */
  private static String escapeDistinguishedName(String value) {
    String escaped = value.replaceAll("[,+\"\\\\<>;=]", "\\\\$0");
    return escaped.startsWith("#") || escaped.startsWith(" ") ? "\\" + escaped : escaped;
  }
}
