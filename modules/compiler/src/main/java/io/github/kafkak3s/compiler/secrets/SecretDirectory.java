package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** The local directory with a cluster's Secrets, one file per Secret. */
public final class SecretDirectory {
  private static final String SUFFIX = ".yaml";

  /**
   * The output file of {@link #fetchCommand}, deleted once it is split into one file per Secret.
   */
  private static final String FETCHED_SECRETS_FILE = "from_cluster.yaml";

  /** An optional file with the previous CA, which new Secrets also trust during a CA rotation. */
  private static final String OLD_CA_FILE = "old-ca.crt";

  private final Path path;
  private final ClusterSecrets secrets;
  private final CommittedCaState committed;

  /**
   * The result of generating Secrets.
   *
   * @param createdSecrets the Secrets that were created
   * @param existingSecrets the Secrets that already existed
   * @param createdCaSecret the name of the CA Secret, if it was created
   * @param wroteCaCertificate whether the public CA certificate was written and should be committed
   * @param secretsWithOtherCa existing Secrets that trust a different CA
   * @param passwordMismatches existing Secrets whose client files do not match their
   *     {@code password} key
   * @param lacksCa whether the client Secrets have no CA certificate, because the CA of the
   *     cert-manager issuer has not been fetched
   */
  public record Result(
      List<String> createdSecrets,
      List<String> existingSecrets,
      Optional<String> createdCaSecret,
      boolean wroteCaCertificate,
      List<String> secretsWithOtherCa,
      List<String> passwordMismatches,
      boolean lacksCa) {}

  /**
   * Creates a handle for a cluster's Secret directory.
   *
   * @param path the directory, which need not exist
   * @param cluster a cluster with {@code tls}
   * @param committed the state of the cluster's CA in Git
   */
  public SecretDirectory(Path path, Cluster cluster, CommittedCaState committed) {
    this.path = path;
    this.secrets = new ClusterSecrets(cluster);
    this.committed = committed;
  }

  /** Returns whether the directory has none of the cluster's Secrets. */
  public boolean isEmpty() {
    return !hasCompleteSecret(secrets.caSecretName())
        && secrets.secretNamesExceptCa().stream().noneMatch(this::hasCompleteSecret);
  }

  /**
   * Returns whether the cluster's existing Secrets must be fetched before new Secrets are
   * generated.
   */
  public boolean mustFetchExistingSecrets() {
    return committed.hasExistingSecrets()
        && isEmpty()
        && !Files.exists(path.resolve(FETCHED_SECRETS_FILE));
  }

  /** Returns the other namespaces that get a copy of a user's Secret. */
  public List<String> userSecretNamespaces() {
    return secrets.targetNamespaceBySecretName().values().stream().distinct().toList();
  }

  /** Creates the directory if needed, with owner-only permissions and ignored by Git. */
  public void create() throws IOException {
    open();
  }

  /** Also writes the input of {@link #fetchCommand}. */
  private PrivateDirectory open() throws IOException {
    PrivateDirectory directory = PrivateDirectory.openOrCreate(path);
    secrets.namesToFetch().writeIfLong(directory);
    return directory;
  }

  /**
   * Returns the command that fetches the cluster's Secrets into this directory.
   *
   * @param quotedPath the directory path, quoted for a shell
   */
  public String fetchCommand(String quotedPath) {
    return secrets.fetchSecretsCommand(quotedPath) + " > " + quotedPath + "/"
        + FETCHED_SECRETS_FILE;
  }

  /**
   * Returns the command that fetches the CA certificate of the cert-manager issuer into this
   * directory.
   *
   * @param quotedPath the directory path, quoted for a shell
   */
  public String fetchCaCommand(String quotedPath) {
    return secrets.fetchCaCommand() + " > " + quotedPath + "/"
        + ClusterSecrets.CA_CERTIFICATE_ENTRY;
  }

  /**
   * Generates the missing Secrets, and completes Secrets that have only a password or lack the CA
   * of the cert-manager issuer. All other Secrets are left unchanged.
   *
   * @throws GeneralSecurityException if the cluster's existing Secrets have not been fetched, or
   *     the CA cannot sign
   */
  public Result generateMissingSecrets() throws IOException, GeneralSecurityException {
    Set<String> names = new HashSet<>(Set.of(secrets.caSecretName()));
    for (String name : secrets.secretNamesExceptCa()) {
      if (!names.add(name)) {
        throw new GeneralSecurityException("the Secret " + name
            + " in tls.secret has the same name as the CA Secret or a user's Secret");
      }
    }
    PrivateDirectory directory = open();
    if (mustFetchExistingSecrets()) {
      throw new GeneralSecurityException(
          secrets.needsGeneratedCa()
              ? "the cluster already has a CA, but the CA's private key is not in that directory"
              : "the cluster already has users, but their passwords are not in that directory");
    }
    importFetched(directory);
    Optional<String> issuerCa =
        secrets.needsGeneratedCa() ? Optional.empty() : new IssuerCaFile(directory).readPem();
    Optional<String> otherCas = secrets.needsGeneratedCa() ? readOldCa() : issuerCa;
    List<String> missing = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    for (String name : secrets.secretNamesExceptCa()) {
      (hasCompleteSecret(name) && !needsIssuerCaUpdate(name, issuerCa) ? kept : missing).add(name);
    }
    Optional<String> newAuthority = Optional.empty();
    Optional<CertificateAuthority> authority = Optional.empty();
    boolean isCommittable = false;
    if (secrets.needsGeneratedCa()) {
      String name = secrets.caSecretName();
      if (hasCompleteSecret(name)) {
        authority = missing.isEmpty() ? tryReadCa(name) : Optional.of(readCa(name));
        isCommittable = authority.isPresent()
            && committed.verifyOrWriteCertificate(authority.get().certificate());
      } else if (!missing.isEmpty()) {
        // Brokers and clients must trust the same CA, so a missing CA is never regenerated.
        if (!kept.isEmpty()) {
          throw new GeneralSecurityException(
              name + SUFFIX
                  + " is missing. That file holds the CA that signed the certificates in the other Secrets");
        }
        CertificateAuthority made = CertificateAuthority.createForCluster(secrets.clusterName());
        directory.create(name + SUFFIX, secrets.generateCaManifest(made));
        committed.write(made.certificate());
        newAuthority = Optional.of(name);
        authority = Optional.of(made);
        isCommittable = true;
      }
    }
    for (String name : missing) {
      if (Files.exists(secretFileOf(name))) {
        directory.replace(
            name + SUFFIX,
            secrets.generateManifest(
                name, authority, otherCas, parsePassword(readSecretFile(name))));
      } else {
        directory.create(
            name + SUFFIX, secrets.generateManifest(name, authority, otherCas, Optional.empty()));
      }
    }
    writeNamespaceCopies(directory, missing);
    return new Result(
        missing,
        kept,
        newAuthority,
        isCommittable,
        findSecretsWithOtherCa(kept, authority),
        findPasswordMismatches(kept),
        !secrets.needsGeneratedCa()
            && issuerCa.isEmpty()
            && !secrets.secretNamesExceptCa().isEmpty());
  }

  private Optional<String> readOldCa() throws IOException {
    Path file = path.resolve(OLD_CA_FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(
        IssuerCaFile.normalizePem(Files.readString(file, StandardCharsets.ISO_8859_1))
            .orElseThrow(() -> new IOException(OLD_CA_FILE
                + " does not contain PEM certificates. Fetch it again, or delete it if you are not"
                + " rotating the CA")));
  }

  /**
   * Returns whether a Secret must be rewritten to get the issuer's CA. A Secret that is encrypted,
   * or whose password would be lost, is never rewritten.
   */
  private boolean needsIssuerCaUpdate(String name, Optional<String> issuerCa) throws IOException {
    if (issuerCa.isEmpty()) {
      return false;
    }
    String text = readSecretFile(name);
    return SecretManifest.readClientProperties(text).containsKey("bootstrap.servers")
        && (!secrets.isPasswordSecret(name) || parsePassword(text).isPresent())
        && !SecretManifest.readValue(text, ClusterSecrets.CA_CERTIFICATE_ENTRY).equals(issuerCa);
  }

  /**
   * Writes copies of the users' Secrets for other namespaces. The file name of a copy contains an
   * underscore, so it cannot collide with the name of a Secret.
   */
  private void writeNamespaceCopies(PrivateDirectory directory, List<String> written)
      throws IOException {
    for (Map.Entry<String, String> each : secrets.targetNamespaceBySecretName().entrySet()) {
      String original = each.getKey();
      String name = each.getValue() + "_" + original;
      Optional<String> copy = Files.exists(secretFileOf(original))
          ? SecretManifest.copyToNamespace(each.getValue(), readSecretFile(original))
          : Optional.empty();
      if (copy.isPresent()
          && !(Files.exists(secretFileOf(name)) && readSecretFile(name).equals(copy.get()))) {
        directory.replace(name + SUFFIX, copy.get());
        written.add(name);
      }
    }
  }

  /** Splits the fetched Secrets into separate files, without overwriting existing files. */
  private void importFetched(PrivateDirectory directory)
      throws IOException, GeneralSecurityException {
    Path fetched = path.resolve(FETCHED_SECRETS_FILE);
    if (!Files.exists(fetched)) {
      return;
    }
    Map<String, String> found = SecretManifest.splitKubectlOutput(Files.readString(fetched));
    if (found.isEmpty() && !committed.isDeclaredNew()) {
      throw new GeneralSecurityException(FETCHED_SECRETS_FILE
          + " contains no Secret. Either kubectl failed to fetch the Secrets, or its context "
          + "points to another cluster");
    }
    List<String> names = new ArrayList<>(secrets.secretNamesExceptCa());
    if (secrets.needsGeneratedCa()) {
      names.add(0, secrets.caSecretName());
      requireMatchingCa(found.getOrDefault(secrets.caSecretName(), ""));
    } else {
      new IssuerCaFile(directory)
          .importFromBrokerSecret(found.getOrDefault(secrets.nodeSecretName(), ""));
    }
    for (String name : names) {
      if (found.containsKey(name) && !Files.exists(secretFileOf(name))) {
        directory.create(name + SUFFIX, found.get(name));
      }
    }
    Files.delete(fetched);
  }

  private void requireMatchingCa(String fetched) throws IOException, GeneralSecurityException {
    String name = secrets.caSecretName();
    Optional<String> certificate =
        SecretManifest.readValue(fetched, ClusterSecrets.CERTIFICATE_ENTRY);
    if (certificate.isPresent()
        && hasCompleteSecret(name)
        && !certificate.equals(
            SecretManifest.readValue(readSecretFile(name), ClusterSecrets.CERTIFICATE_ENTRY))) {
      throw new GeneralSecurityException(
          name + SUFFIX + " holds a different certificate authority than the cluster uses");
    }
  }

  private Path secretFileOf(String name) {
    return path.resolve(name + SUFFIX);
  }

  private String readSecretFile(String name) throws IOException {
    return Files.readString(secretFileOf(name));
  }

  /**
   * Returns whether a Secret's file exists and is complete, as opposed to a hand-written file that
   * contains only a password.
   */
  private boolean hasCompleteSecret(String name) {
    return Files.exists(secretFileOf(name)) && readUserProvidedPassword(name).isEmpty();
  }

  /** Returns the password of a hand-written Secret that contains only credentials. */
  private Optional<String> readUserProvidedPassword(String name) {
    if (!secrets.isPasswordSecret(name) || !Files.exists(secretFileOf(name))) {
      return Optional.empty();
    }
    try {
      String text = readSecretFile(name);
      return Set.of("username", "password").containsAll(SecretManifest.readKeys(text))
          ? parsePassword(text)
          : Optional.empty();
    } catch (IOException e) {
      // Treat an unreadable file as a complete Secret, so that it is not overwritten.
      return Optional.empty();
    }
  }

  /** Returns the Secret's password, or empty if it is encrypted. */
  private static Optional<String> parsePassword(String text) {
    return SecretManifest.readValue(text, "password").filter(each -> !each.startsWith("ENC["));
  }

  /**
   * Returns the Secrets in which the password in the client files differs from the {@code password}
   * key.
   */
  private List<String> findPasswordMismatches(List<String> names) throws IOException {
    List<String> inconsistent = new ArrayList<>();
    for (String name : names) {
      if (secrets.isPasswordSecret(name)) {
        String text = readSecretFile(name);
        Optional<String> password = parsePassword(text);
        Properties client = SecretManifest.readClientProperties(text);
        Optional<String> ofClient = ParsedJaasConfig.parsePropertyValue(
                client.getProperty("sasl.jaas.config", ""))
            .flatMap(jaas -> jaas.sections().stream().findFirst())
            .flatMap(section -> section.modules().stream().findFirst())
            .map(module -> module.options().get("password"));
        if (password.isPresent() && ofClient.isPresent() && !ofClient.equals(password)) {
          inconsistent.add(name);
        }
      }
    }
    return inconsistent;
  }

  private CertificateAuthority readCa(String name) throws IOException, GeneralSecurityException {
    try {
      return secrets.parseCaSecret(readSecretFile(name));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new GeneralSecurityException(
          name + SUFFIX + " cannot be used to sign certificates: " + e.getMessage(), e);
    }
  }

  /**
   * Reads the CA, or returns empty if it is unreadable. An encrypted CA Secret is acceptable when
   * no certificate needs to be signed.
   */
  private Optional<CertificateAuthority> tryReadCa(String name) throws IOException {
    try {
      return Optional.of(readCa(name));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** Returns the Secrets that do not trust the cluster's CA. */
  private List<String> findSecretsWithOtherCa(
      List<String> names, Optional<CertificateAuthority> authority) throws IOException {
    List<String> untrusted = new ArrayList<>();
    for (String name : authority.isEmpty() ? List.<String>of() : names) {
      // Skip encrypted Secrets, whose CA is unreadable.
      Optional<String> trusted = SecretManifest.readValue(
              readSecretFile(name), ClusterSecrets.CA_CERTIFICATE_ENTRY)
          .filter(text -> text.contains("BEGIN CERTIFICATE"));
      try {
        if (trusted.isPresent()
            && !CommittedCaState.isKeyInCaList(
                authority.get().certificate(), TlsIdentity.parseCertificates(trusted.get()))) {
          untrusted.add(name);
        }
      } catch (GeneralSecurityException e) {
        untrusted.add(name);
      }
    }
    return untrusted;
  }
}
