package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.Passwords;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.kafka.ClientOptions;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/** Generates the Secret manifests of one cluster. */
final class ClusterSecrets {
  static final String CA_CERTIFICATE_ENTRY = "ca.crt";
  static final String CERTIFICATE_ENTRY = "tls.crt";
  static final String PRIVATE_KEY_ENTRY = "tls.key";
  private static final String TLS_SECRET_TYPE = "kubernetes.io/tls";

  /**
   * The path at which a client must mount the CA certificate if the client's Secret does not
   * contain it.
   */
  private static final String MOUNTED_CA_PATH = "/etc/kafka-ca/ca.crt";

  private final Cluster cluster;
  private final Security security;

  /** Creates a generator for a cluster that has {@code tls} enabled. */
  ClusterSecrets(Cluster cluster) {
    this.cluster = cluster;
    this.security = cluster.security().orElseThrow();
  }

  String clusterName() {
    return cluster.name();
  }

  /** Returns whether the plugin, rather than cert-manager, issues the brokers' certificate. */
  boolean needsGeneratedCa() {
    return security.issuer().isEmpty();
  }

  /**
   * Returns the name of the Secret with the CA certificate and key. This Secret is created before
   * the others, and a cert-manager issuer can use it unchanged.
   */
  String caSecretName() {
    return cluster.name() + "-ca";
  }

  /** Returns the name of the Secret with the certificate of brokers and controllers. */
  String nodeSecretName() {
    return security.secretName();
  }

  /** Returns the kubectl command that exports the Secrets from the running cluster. */
  String fetchSecretsCommand(String quotedDirectory) {
    return namesToFetch()
        .appendTo(
            "kubectl -n " + cluster.namespace() + " get secret --ignore-not-found -o yaml",
            quotedDirectory);
  }

  ArgumentList namesToFetch() {
    Set<String> names = new LinkedHashSet<>();
    if (needsGeneratedCa()) {
      names.add(caSecretName());
    }
    // Always request the brokers' certificate Secret. Every TLS cluster has it, so an empty result
    // means that the kubectl context is wrong.
    names.add(nodeSecretName());
    names.addAll(secretNamesExceptCa());
    return new ArgumentList("all-secrets.txt", Optional.empty(), List.copyOf(names));
  }

  /** Returns the kubectl command that prints the CA certificate of the running cluster. */
  String fetchCaCommand() {
    return "kubectl -n %s get secret %s -o 'go-template={{index .data \"%s\" | base64decode}}'"
        .formatted(cluster.namespace(), nodeSecretName(), CA_CERTIFICATE_ENTRY);
  }

  String generateCaManifest(CertificateAuthority authority) throws GeneralSecurityException {
    return renderSecret(
        caSecretName(), TLS_SECRET_TYPE, certificateAndKeyEntries(authority.identity()));
  }

  /**
   * Reads the CA from its Secret.
   *
   * @param text a generated manifest or kubectl output
   */
  CertificateAuthority parseCaSecret(String text) throws GeneralSecurityException {
    Optional<String> certificate = SecretManifest.readValue(text, CERTIFICATE_ENTRY);
    Optional<String> key = SecretManifest.readValue(text, PRIVATE_KEY_ENTRY);
    if (certificate.isEmpty() || key.isEmpty()) {
      throw new GeneralSecurityException("the file is not a Secret with a readable "
          + CERTIFICATE_ENTRY + " and " + PRIVATE_KEY_ENTRY);
    }
    return CertificateAuthority.fromPem(certificate.get(), key.get());
  }

  /** Returns the names of all Secrets except the CA, in display order. */
  List<String> secretNamesExceptCa() {
    List<String> names = new ArrayList<>();
    if (needsGeneratedCa()) {
      names.add(security.secretName());
    }
    if (security.authentication() == Authentication.NONE) {
      names.add(clientSecretName());
    }
    if (!UserCertificates.areIssuedByCertManager(security)) {
      security
          .presentUsers()
          .forEach(user -> names.add(User.secretName(cluster.name(), user.name())));
    }
    return names;
  }

  boolean isPasswordSecret(String name) {
    return security.authentication() == Authentication.SCRAM_SHA_512
        && !name.equals(security.secretName());
  }

  /**
   * Returns a map from the name of a user's Secret to the other namespace that needs a copy of that
   * Secret.
   */
  Map<String, String> targetNamespaceBySecretName() {
    Map<String, String> copies = new LinkedHashMap<>();
    for (User user : security.presentUsers()) {
      user.namespace()
          .filter(namespace -> !namespace.equals(cluster.namespace()))
          .ifPresent(
              namespace -> copies.put(User.secretName(cluster.name(), user.name()), namespace));
    }
    return copies;
  }

  /** Returns the name of the Secret for unauthenticated clients. */
  String clientSecretName() {
    return cluster.name() + "-client";
  }

  /**
   * Generates a Secret manifest.
   *
   * @param name a name from {@link #secretNamesExceptCa}
   * @param authority the CA that signs the Secret's certificates; empty if cert-manager issues them
   * @param otherCas other CA certificates to trust, as PEM: those of cert-manager's issuer, or the
   *     old CA during a rotation
   * @param providedPassword the user's password; empty to generate a random password
   */
  String generateManifest(
      String name,
      Optional<CertificateAuthority> authority,
      Optional<String> otherCas,
      Optional<String> providedPassword)
      throws GeneralSecurityException {
    Optional<String> trusted = authority.isPresent()
        ? Optional.of(otherCas.orElse("") + TlsIdentity.toPem(authority.get().certificate()))
        : otherCas;
    if (name.equals(security.secretName())) {
      return generateNodeSecret(authority.orElseThrow(), trusted.orElseThrow());
    }
    Map<String, String> data = new LinkedHashMap<>();
    Map<String, String> client = baseClientProperties();
    if (trusted.isPresent()) {
      data.put(CA_CERTIFICATE_ENTRY, trusted.get());
      client.put("ssl.truststore.certificates", trusted.get());
    } else {
      client.put("ssl.truststore.location", MOUNTED_CA_PATH);
    }
    String type = "Opaque";
    if (!name.equals(clientSecretName())) {
      String user = security.presentUsers().stream()
          .map(User::name)
          .filter(each -> User.secretName(cluster.name(), each).equals(name))
          .findFirst()
          .orElseThrow();
      if (security.authentication() == Authentication.OAUTH) {
        client.putAll(security.oauth().orElseThrow().clientProperties(user));
      } else if (security.authentication() == Authentication.SCRAM_SHA_512) {
        addOAuthClientFiles(user, client, data);
        type = "kubernetes.io/basic-auth";
        addScramCredentials(user, providedPassword.orElseGet(Passwords::random), data, client);
      } else {
        type = TLS_SECRET_TYPE;
        addClientCertificate(user, authority.orElseThrow(), data, client);
      }
    }
    data.putAll(new ClientOptions(client).renderClientFiles(""));
    data.putAll(externalClientFiles(client));
    return renderSecret(name, type, data);
  }

  /** Returns the properties that every client has, in a map that the caller may modify. */
  Map<String, String> baseClientProperties() {
    Listener inside = cluster.mostSecureListener(Listener.Purpose.CLIENTS);
    Map<String, String> client = new LinkedHashMap<>();
    client.put("bootstrap.servers", bootstrapAddress(inside));
    // The bootstrap Service includes a lost broker, and the default makes a client wait 10 s for
    // it.
    client.put(ClientOptions.CONNECTION_TIMEOUT, "2000");
    client.put("security.protocol", "SSL");
    client.put("ssl.truststore.type", "PEM");
    return client;
  }

  /**
   * Returns the bootstrap address without the cluster domain. With {@code ndots:5}, a fully
   * qualified name would first be tried in the Kubernetes node's search domains, where the musl
   * resolver (Alpine) may give up. The short name resolves earlier, because the cluster domain
   * comes first in the search list.
   */
  private String bootstrapAddress(Listener listener) {
    return "%s-bootstrap.%s.svc:%s".formatted(cluster.name(), cluster.namespace(), listener.port());
  }

  /** Returns a client's files for the external listeners that accept its credentials. */
  Map<String, String> externalClientFiles(Map<String, String> client) {
    Listener inside = cluster.mostSecureListener(Listener.Purpose.CLIENTS);
    Map<String, String> data = new LinkedHashMap<>();
    for (Listener listener : cluster.listenersFor(Listener.Purpose.EXTERNAL)) {
      if (listener.authentication() == inside.authentication()) {
        Exposure exposure = listener.exposure().orElseThrow();
        Map<String, String> options = new LinkedHashMap<>(client);
        options.put("bootstrap.servers", exposure.host() + ":" + exposure.port());
        if (exposure.certificate().isPresent()) {
          // Remove the truststore settings, because this listener has its own certificate, which
          // the client's default truststore is expected to trust.
          options.keySet().removeIf(option -> option.startsWith("ssl.truststore."));
        }
        data.putAll(new ClientOptions(options).renderClientFiles(listener.portName()));
      }
    }
    return data;
  }

  /**
   * Adds the client files for OAuth authentication to a user's Secret, if a client listener accepts
   * tokens.
   */
  void addOAuthClientFiles(String user, Map<String, String> client, Map<String, String> data) {
    cluster.listenersFor(Listener.Purpose.CLIENTS).stream()
        .filter(security::acceptsTokens)
        .findFirst()
        .ifPresent(listener -> {
          Map<String, String> options = new LinkedHashMap<>(client);
          options.put("bootstrap.servers", bootstrapAddress(listener));
          options.putAll(security.oauth().orElseThrow().clientProperties(user));
          data.putAll(new ClientOptions(options).renderClientFiles("oauth"));
        });
  }

  private String generateNodeSecret(CertificateAuthority authority, String trustedCas)
      throws GeneralSecurityException {
    TlsIdentity identity = authority.issue(
        toX500Subject(cluster.name()), cluster.hostNames(), cluster.certificateIpAddresses());
    Map<String, String> data = certificateAndKeyEntries(identity);
    data.put(CA_CERTIFICATE_ENTRY, trustedCas);
    return renderSecret(security.secretName(), TLS_SECRET_TYPE, data);
  }

  private static void addScramCredentials(
      String user, String password, Map<String, String> data, Map<String, String> client) {
    Map<String, String> login = new LinkedHashMap<>();
    login.put("username", user);
    login.put("password", password);
    data.putAll(login);
    client.put("security.protocol", "SASL_SSL");
    client.put("sasl.mechanism", "SCRAM-SHA-512");
    client.put(
        "sasl.jaas.config",
        ParsedJaasConfig.LoginModuleEntry.forMechanism("SCRAM-SHA-512", login).toPropertyValue());
  }

  private static void addClientCertificate(
      String user,
      CertificateAuthority authority,
      Map<String, String> data,
      Map<String, String> client)
      throws GeneralSecurityException {
    TlsIdentity identity = authority.issue(toX500Subject(user), List.of(), List.of());
    data.putAll(certificateAndKeyEntries(identity));
    client.putAll(identity.keystoreProperties());
  }

  private static Map<String, String> certificateAndKeyEntries(TlsIdentity identity)
      throws GeneralSecurityException {
    Map<String, String> data = new LinkedHashMap<>();
    data.put(CERTIFICATE_ENTRY, identity.chainPem());
    data.put(PRIVATE_KEY_ENTRY, identity.keyPem(Optional.empty()));
    return data;
  }

  private static X500Principal toX500Subject(String name) {
    return new X500Principal("CN=" + name);
  }

  private String renderSecret(String name, String type, Map<String, String> data) {
    return SecretManifest.render(
        cluster.namespace(), name, cluster.name(), Optional.of(type), data);
  }
}
