package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.render.CertificateRenderer;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.kafka.ClientOptions;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Generates the manifests for users whose client certificates are issued by cert-manager. Each user
 * gets a Secret with the client config files, and a Certificate that makes cert-manager add the
 * private key, the certificate and the CA to that Secret. This works because cert-manager preserves
 * the other keys of an existing Secret.
 *
 * <p>The manifests contain nothing confidential. They are not part of the bundle, because a
 * client's namespace may not exist yet or may belong to another team.
 */
public record UserCertificates(Cluster cluster) {
  /** The path at which clients mount their Secret. */
  private static final String MOUNT_PATH = "/etc/kafka-client/";

  /** The key under which cert-manager writes the private key and the certificate as one file. */
  static final String COMBINED_PEM_KEY = "tls-combined.pem";

  /** Returns whether cert-manager issues the certificates of the cluster's users. */
  public static boolean areIssuedByCertManager(Security security) {
    return security.issuer().isPresent() && security.authentication() == Authentication.MUTUAL_TLS;
  }

  /** Writes one file for each user and namespace, and returns the file names. */
  public List<String> writeManifests(Path path) throws IOException {
    PrivateDirectory directory = PrivateDirectory.openOrCreate(path);
    Map<String, String> files = new LinkedHashMap<>();
    for (User user : usersExceptExporter()) {
      String name = User.secretName(cluster.name(), user.name()) + ".yaml";
      files.put(name, renderManifest(user, cluster.namespace()));
      otherNamespace(user)
          .ifPresent(
              namespace -> files.put(namespace + "_" + name, renderManifest(user, namespace)));
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      directory.replace(file.getKey(), file.getValue());
    }
    return new ArrayList<>(files.keySet());
  }

  /**
   * Returns the users' namespaces in which the issuer cannot sign certificates. An Issuer, unlike a
   * ClusterIssuer, works only in its own namespace.
   */
  public List<String> namespacesWithoutIssuer() {
    return cluster.security().flatMap(Security::issuer).orElseThrow().isNamespaced()
        ? usersExceptExporter().stream()
            .flatMap(user -> otherNamespace(user).stream())
            .distinct()
            .toList()
        : List.of();
  }

  /** Returns the users, except for the exporter, whose Certificate is in the bundle. */
  private List<User> usersExceptExporter() {
    return cluster.security().orElseThrow().presentUsers().stream()
        .filter(user -> !(cluster.hasExporter() && user.name().equals(Metrics.EXPORTER_USER)))
        .toList();
  }

  private Optional<String> otherNamespace(User user) {
    return user.namespace().filter(namespace -> !namespace.equals(cluster.namespace()));
  }

  private String renderManifest(User user, String namespace) {
    Map<String, String> data = new LinkedHashMap<>(
        new ClientOptions(clientPropertiesFor(MOUNT_PATH)).renderClientFiles(""));
    // Use relative paths for external clients, which keep the certificate files in their working
    // directory.
    data.putAll(new ClusterSecrets(cluster).externalClientFiles(clientPropertiesFor("")));
    String name = User.secretName(cluster.name(), user.name());
    // The Secret manifest has no type, so that it can also be applied on top of a Secret that
    // cert-manager has already created.
    return SecretManifest.render(namespace, name, cluster.name(), Optional.empty(), data)
        + "---\n"
        + YamlWriter.write(
            CertificateRenderer.renderClientCertificate(cluster, user.name(), namespace));
  }

  private Map<String, String> clientPropertiesFor(String directory) {
    Map<String, String> options = new ClusterSecrets(cluster).baseClientProperties();
    options.put("ssl.truststore.location", directory + ClusterSecrets.CA_CERTIFICATE_ENTRY);
    options.put("ssl.keystore.type", "PEM");
    options.put("ssl.keystore.location", directory + COMBINED_PEM_KEY);
    return options;
  }
}
