package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.kafka.ClientOptions;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The config of a local client that reaches the brokers through forwarded ports. The client uses
 * plaintext and the forwarder handles TLS, so broker certificates need no local host name.
 *
 * @param client the client's properties
 * @param tls the forwarder's TLS properties; empty if the brokers use plaintext
 */
public record PortForwardClientConfig(ClientOptions client, Map<String, String> tls) {
  /** The file with the forwarder's TLS properties. */
  public static final String TLS_PROPERTIES_FILE = "tls.properties";

  /** Fetches a Secret from the cluster. */
  public interface SecretReader {
    /** Returns the Secret's manifest, or throws if it cannot be read. */
    String read(String name) throws IOException;
  }

  /**
   * Creates the config from the cluster's Secrets.
   *
   * @param user the user to authenticate as; empty if clients do not authenticate
   * @param servers the local address of each broker
   */
  public static PortForwardClientConfig of(
      Cluster cluster, Optional<String> user, String servers, SecretReader secrets)
      throws IOException {
    Map<String, String> client = new LinkedHashMap<>(Map.of("bootstrap.servers", servers));
    Map<String, String> tls = new TreeMap<>();
    Listener listener = clientListenerOf(cluster);
    if (listener.isEncrypted()) {
      String name = user.map(each -> User.secretName(cluster.name(), each))
          .orElse(new ClusterSecrets(cluster).clientSecretName());
      String secret = secrets.read(name);
      Properties options = SecretManifest.readClientProperties(secret);
      for (String option : new TreeSet<>(options.stringPropertyNames())) {
        // Use putIfAbsent, so that the Secret's bootstrap.servers does not replace the forwarded
        // addresses.
        (option.startsWith("ssl.") ? tls : client).putIfAbsent(option, options.getProperty(option));
      }
      addTrustedCa(tls, secret, cluster.security().orElseThrow(), secrets);
      if (listener.requiresCertificate()) {
        addClientCertificate(tls, name, secret);
      }
    }
    client.put(
        "security.protocol",
        SecurityProtocol.of(false, listener.protocol().isSasl()).name());
    return new PortForwardClientConfig(new ClientOptions(client), tls);
  }

  /** Returns the listener that the client connects to. */
  public static Listener clientListenerOf(Cluster cluster) {
    return cluster.mostSecureListener(Listener.Purpose.CLIENTS);
  }

  /** Writes the client files with owner-only permissions. */
  public void writeClientFiles(Path directory) throws IOException {
    PrivateDirectory files = PrivateDirectory.openOrCreate(directory);
    Map<String, String> texts = new LinkedHashMap<>(client.renderClientFiles(""));
    texts.put(TLS_PROPERTIES_FILE, new ClientOptions(tls).toJavaProperties());
    for (Map.Entry<String, String> file : texts.entrySet()) {
      Files.deleteIfExists(files.pathOf(file.getKey()));
      files.create(file.getKey(), file.getValue());
    }
  }

  /**
   * Adds the CA certificate to the TLS properties if they only refer to a mounted CA file, as they
   * do with cert-manager. The certificate is read from the client's Secret or, if it is missing
   * there, from the brokers' Secret.
   */
  private static void addTrustedCa(
      Map<String, String> tls, String secret, Security security, SecretReader secrets)
      throws IOException {
    if (!tls.containsKey("ssl.truststore.certificates")) {
      Optional<String> own = SecretManifest.readValue(secret, ClusterSecrets.CA_CERTIFICATE_ENTRY);
      String authority = own.isPresent()
          ? own.get()
          : SecretManifest.readValue(
                  secrets.read(security.secretName()), ClusterSecrets.CA_CERTIFICATE_ENTRY)
              .orElseThrow(() -> new IOException("the Secret " + security.secretName() + " has no "
                  + ClusterSecrets.CA_CERTIFICATE_ENTRY));
      tls.remove("ssl.truststore.location");
      tls.put("ssl.truststore.type", "PEM");
      tls.put("ssl.truststore.certificates", authority);
    }
  }

  /** Adds the client certificate that cert-manager wrote, which the client properties lack. */
  private static void addClientCertificate(Map<String, String> tls, String name, String secret)
      throws IOException {
    if (tls.containsKey("ssl.keystore.key")) {
      return;
    }
    Optional<String> chain = SecretManifest.readValue(secret, ClusterSecrets.CERTIFICATE_ENTRY);
    Optional<String> key = SecretManifest.readValue(secret, ClusterSecrets.PRIVATE_KEY_ENTRY);
    if (chain.isEmpty() || key.isEmpty()) {
      throw new IOException("the Secret " + name
          + " has no certificate yet\n  help: to see why cert-manager has not issued the "
          + "certificate, run kubectl get certificaterequest -A -o wide");
    }
    if (!key.get().contains("BEGIN PRIVATE KEY")) {
      throw new IOException("the key in the Secret " + name
          + " is not in PKCS#8 format, which Java requires\n  help: set \"privateKey: "
          + "{encoding: PKCS8}\" in the cert-manager Certificate for that Secret");
    }
    tls.remove("ssl.keystore.location");
    tls.put("ssl.keystore.type", "PEM");
    tls.put("ssl.keystore.certificate.chain", chain.get());
    tls.put("ssl.keystore.key", key.get());
  }
}
