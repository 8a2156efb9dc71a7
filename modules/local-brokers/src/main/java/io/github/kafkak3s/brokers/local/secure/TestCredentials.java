package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalChanges;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.RunDirectory;
import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.CertificateAuthority.KeyType;
import io.github.kafkak3s.core.certificates.Passwords;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Creates the certificates and passwords that replace the bundle's Secrets in a local run.
 * Protocols, mechanisms, mapping rules, the authorizer and user names are kept from the bundle. Not
 * thread-safe.
 */
public final class TestCredentials implements AutoCloseable {
  /** The user name and certificate common name of the super user test client. */
  public static final String SUPER_USER_CLIENT = "kafka-k3s-client";

  /** The user name and certificate common name of an authenticated test client without ACLs. */
  public static final String UNAUTHORIZED_CLIENT = "kafka-k3s-unauthorized";

  /** The value that denotes certificate authentication in the provisioner's state file. */
  public static final String MUTUAL_TLS = "mutual-tls";

  private static final String PASSWORDS_NOT_IN_BUNDLE =
      "passwords come from Secrets that are not in the manifests";

  /** Kafka's development-only validator for unsigned OAuth tokens. */
  private static final String UNSIGNED_TOKEN_VALIDATOR =
      "org.apache.kafka.common.security.oauthbearer.internals"
          + ".unsecured.OAuthBearerUnsecuredValidatorCallbackHandler";

  /** Properties that may name a custom class that is not in Kafka's jars. */
  private static final List<String> CUSTOM_CLASS_PROPERTIES =
      List.of("authorizer.class.name", "principal.builder.class", "ssl.engine.factory.class");

  private final List<KafkaNode> nodes;

  /** Passwords by user name. A user has the same password on every listener. */
  private final Map<String, String> passwords = new LinkedHashMap<>();

  private final CertificateSubjectChooser subjects;
  private final ScramUsers scram;
  private final Map<String, ListenerSecurity> forClients = new LinkedHashMap<>();
  private final List<SecretFiles> written = new ArrayList<>();
  private final SecretFiles clientFiles;
  private final SecretFiles userFiles;
  private final SecretFiles passwordFiles;
  private final LocalChanges replacements;
  private final SavedState saved;
  private CertificateAuthority authority;

  private TestCredentials(
      ManifestModel bundle, List<KafkaNode> nodes, Path directory, SavedState saved) {
    this.nodes = nodes;
    this.saved = saved;
    this.clientFiles = new SecretFiles(directory);
    this.userFiles = new SecretFiles(directory.resolveSibling("users"));
    this.passwordFiles = new SecretFiles(directory.resolveSibling("passwords"));
    this.written.addAll(List.of(clientFiles, userFiles, passwordFiles));
    this.replacements = new LocalChanges(directory);
    this.subjects = new CertificateSubjectChooser(bundle);
    this.scram = new ScramUsers(bundle);
  }

  /**
   * Reads the security settings of the Kafka nodes, without writing any file.
   *
   * @param nodes the Kafka nodes that run locally
   * @param directory the directory for client files; created on demand and deleted on close
   * @throws LocalException if the Kafka nodes cannot authenticate to each other locally
   */
  public static TestCredentials of(ManifestModel bundle, List<KafkaNode> nodes, Path directory)
      throws LocalException {
    return of(bundle, nodes, directory, SavedState.temporary());
  }

  /** Like {@link #of(ManifestModel, List, Path)}, but reuses and extends saved credentials. */
  public static TestCredentials of(
      ManifestModel bundle, List<KafkaNode> nodes, Path directory, SavedState saved)
      throws LocalException {
    TestCredentials credentials = new TestCredentials(bundle, nodes, directory, saved);
    for (KafkaNode node : nodes) {
      for (ListenerSecurity listener : ListenerSecurity.listenersOf(node)) {
        rejectUnsupportedSecurity(node, listener);
        credentials.scram.addListenerUsers(node, listener);
        if (node.isBroker() && listener.use() != ListenerSecurity.PeerType.CONTROLLERS) {
          credentials.forClients.putIfAbsent(listener.name(), listener);
        }
      }
    }
    return credentials;
  }

  /** Starts loading the code that signs certificates, which takes about half a second. */
  public static void preloadInBackground() {
    Thread thread = new Thread(
        () -> {
          try {
            CertificateAuthority.createForTests(KeyType.EC);
          } catch (GeneralSecurityException e) {
            // The same error is reported when the real CA is created.
          }
        },
        "kafka-k3s-preload");
    thread.setDaemon(true);
    thread.start();
  }

  private static void rejectUnsupportedSecurity(KafkaNode node, ListenerSecurity listener)
      throws LocalException {
    Optional<String> peers = listener.peerMechanism();
    if (peers.isPresent() && !listener.supportedMechanisms().contains(peers.get())) {
      boolean isAccepted = listener.mechanisms().contains(peers.get());
      throw new LocalException(
          listener.peerMechanismLocation() + ": nodes authenticate to each other at listener "
              + listener.name() + " of pod " + node.podName() + " by " + peers.get()
              + (isAccepted
                  ? ", for which there are no test credentials. Use an environment whose nodes use"
                      + " SSL, PLAIN or SCRAM."
                  : ", but it accepts only " + String.join(", ", listener.mechanisms())
                      + ", so Kafka exits. Set " + listener.peerMechanismProperty()
                      + " to a mechanism of sasl.enabled.mechanisms."));
    }
    for (String option : CUSTOM_CLASS_PROPERTIES) {
      Optional<NodeProperty> fact = listener.option(option);
      String name = fact.flatMap(NodeProperty::value).orElse("").trim();
      boolean isOfKafka =
          name.isEmpty() || name.startsWith("org.apache.kafka.") || name.startsWith("kafka.");
      if (!isOfKafka && !name.equals(CertificateReload.ENGINE_FACTORY_CLASS)) {
        throw new LocalException(
            fact.get().valueLocation() + ": " + option + " of pod " + node.podName() + " is " + name
                + ", which is not part of Kafka, so the pod cannot run locally. Choose an"
                + " environment of kafka.yaml that does not use this class.");
      }
    }
  }

  /** Returns whether a listener is omitted from the local configuration. */
  public boolean isOmitted(String listener) {
    return findClientListener(listener).filter(ListenerSecurity::isOmitted).isPresent();
  }

  /** Returns whether a listener uses TLS or authentication. */
  public boolean isSecured(String listener) {
    return findClientListener(listener)
        .filter(each -> each.isTls() || each.isSasl())
        .isPresent();
  }

  public boolean hasSecuredListener() {
    return forClients.keySet().stream().anyMatch(this::isSecured);
  }

  /** Describes the SCRAM users that are written to the disks when they are formatted. */
  public String describeFormattedUsers() {
    return scram.describeAddedUsers();
  }

  public boolean authenticatesClients(String listener) {
    return findClientListener(listener)
        .filter(ListenerSecurity::authenticatesClients)
        .isPresent();
  }

  private Optional<ListenerSecurity> findClientListener(String listener) {
    return Optional.ofNullable(forClients.get(listener.toUpperCase(Locale.ROOT)));
  }

  /** Describes each listener that has SASL mechanisms that cannot be tested locally. */
  public List<String> describeUnsupportedMechanisms() {
    List<String> sentences = new ArrayList<>();
    for (ListenerSecurity listener : forClients.values()) {
      List<String> missing = new ArrayList<>(listener.isSasl() ? listener.mechanisms() : List.of());
      missing.removeAll(listener.supportedMechanisms());
      if (!missing.isEmpty()) {
        sentences.add("listener " + listener.name() + ": there are no test credentials for "
            + String.join(" and ", missing)
            + (listener.isOmitted() ? ", so the listener is left out" : ""));
      }
    }
    return List.copyOf(sentences);
  }

  /**
   * Creates a pod's credentials and returns the resulting config overrides, in order. The overrides
   * contain only references to secrets.
   *
   * @param node the Kafka node that the pod runs
   * @param names the pod's host names
   * @param addresses the pod's IP addresses
   * @param directory a new directory for the pod's secrets, deleted on close
   */
  public Map<String, String> writePodCredentials(
      KafkaNode node, Collection<String> names, Collection<String> addresses, Path directory)
      throws LocalException {
    List<ListenerSecurity> listeners = ListenerSecurity.listenersOf(node);
    SecurityOverrides replaced = new SecurityOverrides(node, replacements);
    SecretFiles files = new SecretFiles(directory);
    written.add(files);
    return writeSecrets(files, () -> {
      KafkaNodeConfig options = node.effectiveConfig();
      Optional<X500Principal> subject = Optional.empty();
      if (KeyStoreRewriter.areStoresNeeded(options, listeners)) {
        TlsIdentity identity = issueNodeCertificate(node, listeners, names, addresses);
        subject = Optional.of(identity.chain().get(0).getSubjectX500Principal());
        String password = password("the stores of " + node.podName());
        // Bitnami's image generates its own TLS properties and files, so it needs a key store even
        // if the config does not name one.
        new KeyStoreRewriter(
                options,
                replaced,
                files,
                password,
                identity,
                certificateAuthority().certificate())
            .replaceStores(listeners, node.image() == KafkaImage.BITNAMI);
      }
      for (ListenerSecurity listener : listeners) {
        if (listener.isSasl() && !listener.isOmitted()) {
          replaceJaasConfigs(node, listener, replaced, files);
        }
      }
      List<ListenerSecurity> open =
          forClients.values().stream().filter(each -> !each.isOmitted()).toList();
      new Authorization(options).addTestClientAsSuperUser(listeners, subject, open, replaced);
      new ConfigProviderRewriter(node, replaced, files)
          .rewriteProviders(
              listeners.stream().filter(ListenerSecurity::isOmitted).toList());
      return replaced.values();
    });
  }

  /** An operation that creates and writes secrets. */
  private interface SecretWriter<T> {
    T run() throws IOException, GeneralSecurityException, LocalException;
  }

  private static <T> T writeSecrets(SecretFiles files, SecretWriter<T> writing)
      throws LocalException {
    try {
      return writing.run();
    } catch (IOException | GeneralSecurityException e) {
      throw new LocalException(
          "Test certificates and passwords cannot be written to " + files.path() + ": "
              + e.getMessage(),
          e);
    }
  }

  private String password(String user) {
    String key = "password." + user;
    String password = saved.get(key).orElseGet(Passwords::random);
    saved.put(key, password);
    passwords.put(user, password);
    return password;
  }

  private CertificateAuthority certificateAuthority() throws GeneralSecurityException {
    if (authority == null) {
      KeyType type = nodes.stream().anyMatch(TestCredentials::needsRsa) ? KeyType.RSA : KeyType.EC;
      authority = saved.isPersistent()
          ? loadOrCreateAuthority(type)
          : CertificateAuthority.createForTests(type);
    }
    return authority;
  }

  private CertificateAuthority loadOrCreateAuthority(KeyType type) throws GeneralSecurityException {
    String certificate = "ca." + type + ".certificate";
    String key = "ca." + type + ".key";
    if (saved.get(key).isPresent()) {
      return CertificateAuthority.fromPem(
          saved.get(certificate).orElseThrow(), saved.get(key).orElseThrow());
    }
    CertificateAuthority created = CertificateAuthority.createForDevelopment(type);
    saved.put(certificate, created.identity().chainPem());
    saved.put(key, created.identity().keyPem(Optional.empty()));
    return created;
  }

  /**
   * Returns whether the cipher suites require RSA keys. TLS 1.2 suite names include the key type,
   * while TLS 1.3 suites accept any key.
   */
  private static boolean needsRsa(KafkaNode node) {
    return node.effectiveConfig().allProperties().stream()
        .filter(fact -> fact.name().endsWith("ssl.cipher.suites"))
        .flatMap(fact -> fact.value().stream())
        .anyMatch(suites -> suites.contains("_RSA_")
            && Stream.of(suites.split(","))
                .allMatch(suite -> suite.contains("_WITH_") && !suite.contains("_ECDSA_")));
  }

  private TlsIdentity issueNodeCertificate(
      KafkaNode node,
      List<ListenerSecurity> listeners,
      Collection<String> names,
      Collection<String> addresses)
      throws GeneralSecurityException {
    Authorization access = new Authorization(node.effectiveConfig());
    CertificateSubjectChooser.Subject subject = subjects.chooseSubject(
        node, listeners, access.deniesByDefault() ? access.authorizedPeerNames() : List.of());
    String name = subject.name().getName();
    replacements.add(
        node.podName(),
        "certificate",
        "",
        (name.isEmpty() ? "no subject" : "subject " + name) + ", names and addresses of the pod"
            + (saved.isPersistent() ? "" : ", valid for a day"),
        subject.reason());
    return certificateAuthority().issue(subject.name(), names, addresses);
  }

  private void replaceJaasConfigs(
      KafkaNode node, ListenerSecurity listener, SecurityOverrides replaced, SecretFiles files)
      throws IOException {
    List<String> supported = listener.supportedMechanisms();
    if (!supported.equals(listener.mechanisms())) {
      String enabled = String.join(",", supported);
      replaced.put(
          listener.configPrefix() + "sasl.enabled.mechanisms",
          enabled,
          enabled,
          "there are no test credentials for other mechanisms");
    }
    for (String mechanism : supported) {
      boolean isWritten = node.effectiveConfig()
          .findExplicitOrImageDefault(listener.jaasPropertyName(mechanism))
          .isPresent();
      // Only write a JAAS config if the bundle has one, as a property or a file. Otherwise Kafka
      // must fail to start locally, as it would in the real cluster.
      if (isWritten || mayHaveJaasFile(node)) {
        JaasUsers jaas = buildLoginModules(listener, mechanism);
        Set<String> users = new LinkedHashSet<>(jaas.users());
        jaas.username().ifPresent(users::add);
        Map<String, String> references = new LinkedHashMap<>();
        for (String user : users) {
          String password = password(user);
          // Number the files, because a user name may not be a valid file name.
          int number = List.copyOf(passwords.keySet()).indexOf(user);
          references.put(user, files.writeAndGetReference("password-" + number, password));
        }
        replaced.put(
            listener.jaasPropertyName(mechanism),
            jaas.toJaasConfig(mechanism, references::get),
            users.isEmpty()
                ? "only the login module"
                : "test passwords for " + String.join(", ", users),
            PASSWORDS_NOT_IN_BUNDLE);
      }
      if (mechanism.equals(ListenerSecurity.OAUTH_MECHANISM)) {
        replaced.put(
            listener.configPrefix() + "oauthbearer.sasl.server.callback.handler.class",
            UNSIGNED_TOKEN_VALIDATOR,
            "tokens without a signature",
            "no provider is queried");
      }
    }
  }

  private static JaasUsers buildLoginModules(ListenerSecurity listener, String mechanism) {
    JaasUsers written = listener.parseJaasUsers(mechanism);
    Optional<String> username = listener
        .peerMechanism()
        .filter(mechanism::equals)
        .map(peers -> new Authorization(listener.options()).peerUserName(listener, peers));
    Set<String> users = new LinkedHashSet<>();
    if (mechanism.equals("PLAIN")) {
      users.addAll(written.users());
      if (users.isEmpty()) {
        // The users in the JAAS config are unknown, so assume that they include the user that the
        // Kafka nodes authenticate as.
        username.ifPresent(users::add);
      }
      if (listener.use() != ListenerSecurity.PeerType.CONTROLLERS) {
        users.add(SUPER_USER_CLIENT);
        users.add(UNAUTHORIZED_CLIENT);
      }
    }
    return new JaasUsers(username, List.copyOf(users));
  }

  /** Returns whether a JAAS file might be passed to the JVM or generated by the image. */
  private static boolean mayHaveJaasFile(KafkaNode node) {
    return node.image() == KafkaImage.BITNAMI
        || !node.environment().isComplete()
        || node.environment().all().stream()
            .anyMatch(variable -> variable
                .value()
                .map(text -> text.contains("java.security.auth.login.config"))
                .orElse(variable.name().endsWith("_OPTS")));
  }

  /**
   * Returns the {@code kafka-storage format} arguments with the bundle's {@code --add-scram} users
   * replaced by test users. The new {@code --add-scram} arguments are passed in a file, because
   * they contain passwords and command lines are visible to all OS users.
   */
  public List<String> withTestScramUsers(KafkaNode node, List<String> arguments)
      throws LocalException {
    List<String> all = new ArrayList<>(ScramUsers.withoutScramArguments(arguments));
    List<String> added = scram.formatArguments(this::password);
    if (!added.isEmpty()) {
      // Write one argument per line, which is the file format of argparse4j, the argument parser of
      // Kafka's tools.
      String text = String.join("\n", added) + "\n";
      all.add("@" + writeSecrets(clientFiles, () -> clientFiles.write("format.args", text)));
      replacements.add(
          node.podName(),
          "--add-scram",
          ScramUsers.describeUsersOf(node),
          scram.describeAddedUsers(),
          PASSWORDS_NOT_IN_BUNDLE);
    }
    return List.copyOf(all);
  }

  /**
   * Writes the super user's client config file, including {@code bootstrap.servers}.
   *
   * @param listener the listener to connect to, which must not be an omitted listener
   * @param bootstrap the bootstrap servers, as {@code host:port,…}
   */
  public Path writeClientProperties(String listener, String bootstrap) throws LocalException {
    return writeSecrets(
        clientFiles,
        () -> clientConfigWriter(clientFiles)
            .writeValidClientConfig(
                findClientListener(listener).orElseThrow(), SUPER_USER_CLIENT, bootstrap));
  }

  /**
   * Returns whether a listener supports an authentication method.
   *
   * @param method {@code mutual-tls} or a SASL mechanism name
   */
  public boolean supportsAuthentication(String listener, String method) {
    return findClientListener(listener)
        .filter(each -> method.equals(MUTUAL_TLS)
            ? each.acceptsClientCertificate()
            : each.isSasl() && each.supportedMechanisms().contains(method.toUpperCase(Locale.ROOT)))
        .isPresent();
  }

  /**
   * Writes a {@code <user>.properties} client config for each declared user.
   *
   * @param listener the listener that the users authenticate on
   * @param bootstrap the bootstrap servers, as {@code host:port,…}
   * @return the directory that contains the files
   */
  public Path writeUserConfigs(Iterable<String> users, String listener, String bootstrap)
      throws LocalException {
    return writeSecrets(userFiles, () -> {
      for (String user : users) {
        clientConfigWriter(userFiles)
            .writeDeclaredUserConfigs(findClientListener(listener).orElseThrow(), user, bootstrap);
      }
      return userFiles.path();
    });
  }

  /** Writes each declared user's password to a file named after the user. Returns the directory. */
  public Path writePasswordFiles(Iterable<String> users) throws LocalException {
    return writeSecrets(passwordFiles, () -> {
      for (String user : users) {
        passwordFiles.write(user, password(user));
      }
      return passwordFiles.path();
    });
  }

  /**
   * Writes a config file for each client that a listener must reject. Returns an empty list if the
   * listener is not secured.
   */
  public List<RefusedClient> writeRefusedClientConfigs(String listener, String bootstrap)
      throws LocalException {
    if (!isSecured(listener) || isOmitted(listener)) {
      return List.of();
    }
    return writeSecrets(
        clientFiles,
        () -> clientConfigWriter(clientFiles)
            .writeRejectedClientConfigs(findClientListener(listener).orElseThrow(), bootstrap));
  }

  private ClientConfigWriter clientConfigWriter(SecretFiles files) throws GeneralSecurityException {
    return new ClientConfigWriter(certificateAuthority(), this::password, files, saved);
  }

  /** Returns the differences from the bundle, without secrets. */
  public List<LocalChange> localChanges() {
    return replacements.list();
  }

  @Override
  public void close() {
    for (SecretFiles files : written) {
      try {
        RunDirectory.deleteRecursively(files.path());
      } catch (IOException e) {
        // Ignore the failure: leftover files are readable only by their owner, and no broker
        // is running.
      }
    }
  }
}
