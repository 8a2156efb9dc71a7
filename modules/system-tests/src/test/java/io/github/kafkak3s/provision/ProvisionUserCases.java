package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.Provisioner;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.CertificateAuthority.KeyType;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DynamicTest;

/**
 * Test cases in which the provisioner applies passwords, ACLs and quotas to a real broker with TLS
 * and authentication. The cases share the broker, but each case uses its own users.
 */
final class ProvisionUserCases {
  private static final String SUCCESS_MESSAGE = "The cluster matches the declared state.";
  private static final String AUTHENTICATION_ERROR = "SaslAuthenticationException";
  private static final int EXIT_INVALID_STATE = 2;

  private final Locale originalLocale = Locale.getDefault();
  private final String release;
  private final boolean runsInTestJvm;
  private final Path directory;
  private final LocalCluster cluster;

  /** Every password that was ever declared, keyed by user name. */
  private final Map<String, byte[]> passwords = new TreeMap<>();

  private final List<String> secrets = new ArrayList<>();
  private final List<ProvisionerRun> runs = new ArrayList<>();

  private ProvisionUserCases(String release, boolean runsInTestJvm) throws Exception {
    this.release = release;
    this.runsInTestJvm = runsInTestJvm;
    // Override the default locale, because Kafka's SCRAM client formats numbers with it and brokers
    // reject non-ASCII digits.
    Locale.setDefault(Locale.ROOT);
    this.directory = CaseFiles.forkDirectory("provision-users").resolve(release);
    this.cluster = cluster("secured", release, directory);
  }

  /**
   * Returns the cases that every build with slow tests runs. To save time, they run the provisioner
   * in the test JVM. The broker runs until the stream is closed.
   */
  static Stream<DynamicTest> essentialCasesFor(String release) throws Exception {
    ProvisionUserCases cases = new ProvisionUserCases(release, true);
    return Stream.of(
            Stream.of(dynamicTest(
                "starts the broker", () -> LocalBundles.startAndAwaitReady(cases.cluster))),
            cases.essentialCases(),
            new WatchCases(cases.cluster, cases.directory, cases::client).cases(),
            new IncidentCases(cases.cluster, cases.directory, cases::client).cases())
        .flatMap(group -> group)
        .onClose(cases::close);
  }

  /**
   * Returns all cases for a Kafka release. They run the provisioner as a process, with the client
   * jars of the release. The broker runs until the stream is closed.
   */
  static Stream<DynamicTest> casesFor(String release) throws Exception {
    ProvisionUserCases cases = new ProvisionUserCases(release, false);
    return Stream.of(
            Stream.of(
                dynamicTest("waits for a cluster that is not up yet", cases::waitsForCluster)),
            cases.essentialCases(),
            cases.remainingCases())
        .flatMap(group -> group)
        .onClose(cases::close);
  }

  private Stream<DynamicTest> essentialCases() {
    return Stream.of(
        dynamicTest("creates a user, and changes nothing in a second run", this::createsUser),
        dynamicTest("sets only the password that changed", this::changesPassword),
        dynamicTest("grants and revokes permissions", this::changesPermissions),
        dynamicTest("denies access, optionally per host", this::enforcesDenyAcls),
        dynamicTest("changes and removes quotas", this::changesQuotas),
        dynamicTest(
            "revokes the password, ACLs and quotas of an absent user", this::deletesAbsentUser),
        dynamicTest("leaves third-party users, ACLs and quotas alone", this::keepsThirdPartyUser),
        dynamicTest("refuses an unknown operation", this::refusesUnknownOperation),
        dynamicTest(
            "applies the rest of a batch that has rejected entries",
            this::isolatesRejectedEntries));
  }

  private Stream<DynamicTest> remainingCases() {
    return Stream.of(
        dynamicTest(
            "adds deny rules first and removes them last",
            this::neverWidensAccessWhileChangingDenyAcls),
        dynamicTest(
            "revokes passwords of two mechanisms", this::deletesCredentialsOfBothScramMechanisms),
        dynamicTest("reports an untrusted certificate", this::reportsUntrustedCertificate),
        dynamicTest("accepts unusual names and passwords", this::acceptsUnusualCredentials),
        dynamicTest(
            "refuses passwords that clients cannot send",
            this::rejectsEmptyOrNonPrintablePasswords),
        dynamicTest("sets passwords when a topic fails", this::continuesAfterRejectedTopicConfig),
        dynamicTest("tolerates a concurrent run", this::toleratesConcurrentRun),
        dynamicTest("exceeds the records of one controller operation", this::changesManyAcls),
        dynamicTest("creates a hundred topics", this::createsManyTopics),
        dynamicTest("leaks no password", this::leaksNoPassword),
        dynamicTest("identifies users by certificate", this::identifiesUsersByCertificate));
  }

  private void close() {
    runs.forEach(ProvisionerRun::stop);
    cluster.close();
    Locale.setDefault(originalLocale);
  }

  private static LocalCluster cluster(String bundle, String release, Path directory)
      throws Exception {
    ManifestModel observed = LocalBundles.loadGolden(bundle);
    return LocalCluster.prepare(
        observed,
        observed.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(directory.resolve(bundle), Addressing.OWN_PORTS, Optional.empty(), true));
  }

  private void waitsForCluster() throws Exception {
    declarePassword("early", "first");
    ProvisionerRun run = startProvisioner("user early");
    run.awaitLine("waiting for the cluster: ");
    LocalBundles.startAndAwaitReady(cluster);
    assertEquals(List.of("set the password of user early", SUCCESS_MESSAGE), run.awaitExit(0));
  }

  private void createsUser() throws Exception {
    declarePassword("shop", "secret of the shop");
    String[] state = {
      "topic placed",
      "topic billed",
      "user shop producer_byte_rate=10485760",
      "allow shop write topic placed",
      "allow shop write transactional-id shop-*"
    };
    assertEquals(
        List.of(
            "create topic placed",
            "create topic billed",
            "user shop: producer_byte_rate=10485760",
            "allow User:shop write topic placed",
            "allow User:shop write transactional-id shop-*",
            "set the password of user shop",
            SUCCESS_MESSAGE),
        runExpectingExitCode(0, state));
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state));
    UserClient shop = client("shop", "secret of the shop");
    assertEquals(UserClient.SUCCESS, shop.produce("placed", "one"));
    assertEquals(UserClient.SUCCESS, shop.produceInTransaction("placed", "one", "shop-1"));
    assertEquals(
        "TransactionalIdAuthorizationException",
        shop.produceInTransaction("placed", "one", "other"));
    assertEquals("TopicAuthorizationException", shop.produce("billed", "one"));
  }

  private void changesPassword() throws Exception {
    declarePassword("changed", "before");
    declarePassword("same", "always");
    String[] state = {"user changed", "user same", "allow changed write topic placed"};
    runExpectingExitCode(0, state);
    declarePassword("changed", "after");
    assertEquals(
        List.of("set the password of user changed", SUCCESS_MESSAGE),
        runExpectingExitCode(0, state));
    assertEquals(AUTHENTICATION_ERROR, client("changed", "before").produce("placed", "one"));
    assertEquals(UserClient.SUCCESS, client("changed", "after").produce("placed", "one"));
  }

  private void changesPermissions() throws Exception {
    declarePassword("reader", "reads");
    runExpectingExitCode(
        0, "user reader", "allow reader read topic placed", "allow reader read group mine");
    assertEquals("one", client("reader", "reads").consumeFirstRecord("placed", "mine"));
    assertEquals(
        List.of(
            SUCCESS_MESSAGE,
            "allow User:reader read topic place*",
            "no longer allow User:reader read group mine",
            "no longer allow User:reader read topic placed"),
        runExpectingExitCode(0, "user reader", "allow reader read topic place*").stream()
            .sorted()
            .toList());
    assertEquals(
        "GroupAuthorizationException",
        client("reader", "reads").consumeFirstRecord("placed", "mine"));
  }

  private void enforcesDenyAcls() throws Exception {
    declarePassword("guest_1@example.org", "guest");
    String user = "guest_1@example.org";
    String[] state = {
      "user " + user,
      "allow " + user + " write topic *",
      "deny " + user + " write topic billed",
      "deny " + user + " write topic placed 192.0.2.9"
    };
    assertEquals(
        List.of(
            "deny User:" + user + " write topic billed",
            "deny User:" + user + " write topic placed from 192.0.2.9",
            "allow User:" + user + " write topic *",
            "set the password of user " + user,
            SUCCESS_MESSAGE),
        runExpectingExitCode(0, state));
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state));
    UserClient guest = client(user, "guest");
    assertEquals(UserClient.SUCCESS, guest.produce("placed", "one"));
    assertEquals("TopicAuthorizationException", guest.produce("billed", "one"));
  }

  /**
   * While the ACLs change, the user must never have more access than before or after the change.
   */
  private void neverWidensAccessWhileChangingDenyAcls() throws Exception {
    declarePassword("partner", "partner");
    String[] state = {
      "user partner",
      "allow partner read topic place*",
      "allow partner read group *",
      "deny partner read topic placed 127.0.0.1",
      "deny partner read topic placed 192.0.2.1"
    };
    List<String> changes = runExpectingExitCode(0, state);
    assertEquals(
        List.of(
            "deny User:partner read topic placed from 127.0.0.1",
            "deny User:partner read topic placed from 192.0.2.1"),
        changes.subList(0, 2));
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state));
    assertEquals(
        List.of("no longer deny User:partner read topic placed from 127.0.0.1", SUCCESS_MESSAGE),
        runExpectingExitCode(0, state[0], state[1], state[2], state[4]));
    assertEquals("one", client("partner", "partner").consumeFirstRecord("placed", "theirs"));
    runExpectingExitCode(0, state[0], state[1], state[2], "deny partner read topic placed");
    assertEquals(
        "TopicAuthorizationException",
        client("partner", "partner").consumeFirstRecord("placed", "theirs"));
  }

  /**
   * Bitnami's image creates users with both SCRAM mechanisms, and Kafka rejects a request that
   * deletes both at once.
   */
  private void deletesCredentialsOfBothScramMechanisms() throws Exception {
    declarePassword("both", "both");
    runExpectingExitCode(0, "user both");
    try (Admin admin = connectAsSuperUser()) {
      admin
          .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
              "both", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "both")))
          .all()
          .get();
    }
    assertEquals(
        List.of("revoke the password of user both", SUCCESS_MESSAGE),
        runExpectingExitCode(0, "user both absent"));
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, "user both absent"));
  }

  /** A failed TLS handshake must not be mistaken for a wrong password. */
  private void reportsUntrustedCertificate() throws Exception {
    declarePassword("named", "named");
    runExpectingExitCode(0, "user named");
    TlsIdentity other = CertificateAuthority.createForTests(KeyType.EC)
        .issue(new X500Principal("CN=other"), List.of("localhost"), List.of());
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry(
        "other", other.key(), new char[0], other.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    try (ServerSocket server =
        tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread answers = new Thread(() -> {
        while (!server.isClosed()) {
          try (Socket client = server.accept()) {
            client.getInputStream().read();
          } catch (IOException e) {
            // Ignore the error: either the client has rejected the certificate, as expected, or the
            // test is over.
          }
        }
      });
      answers.start();
      String servers = "localhost:" + server.getLocalPort();
      List<String> output = startProvisionerWithServers(servers, "user named", "topic named.anyway")
          .awaitExit(EXIT_INVALID_STATE);
      assertEquals("create topic named.anyway", output.get(0));
      String last = output.get(output.size() - 1);
      assertTrue(
          last.startsWith("failed: users cannot connect to " + servers + ": ")
              && last.contains("PKIX path"),
          output::toString);
    }
  }

  private void changesQuotas() throws Exception {
    declarePassword("quick", "quick");
    runExpectingExitCode(0, "user quick consumer_byte_rate=1000 producer_byte_rate=20000000");
    assertEquals(
        List.of(
            "user quick: consumer_byte_rate=7 (was 1000)",
            "user quick: producer_byte_rate removed (was 20000000)",
            SUCCESS_MESSAGE),
        runExpectingExitCode(0, "user quick consumer_byte_rate=7"));
    assertEquals(
        List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, "user quick consumer_byte_rate=7"));
  }

  private void deletesAbsentUser() throws Exception {
    declarePassword("gone", "gone");
    runExpectingExitCode(0, "user gone request_percentage=50", "allow gone write topic placed");
    List<String> changes = runExpectingExitCode(0, "user gone absent");
    assertEquals(
        List.of(
            SUCCESS_MESSAGE,
            "no longer allow User:gone write topic placed",
            "revoke the password of user gone",
            "user gone: request_percentage removed (was 50)"),
        changes.stream().sorted().toList());
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, "user gone absent"));
    assertEquals(AUTHENTICATION_ERROR, client("gone", "gone").produce("placed", "one"));
  }

  /** The third-party user's name starts with the name of a declared user. */
  private void keepsThirdPartyUser() throws Exception {
    ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, "placed", PatternType.LITERAL);
    List<AclBinding> acls = Stream.of(
            new AccessControlEntry(
                "User:team-tool", "*", AclOperation.WRITE, AclPermissionType.ALLOW),
            new AccessControlEntry("User:*", "*", AclOperation.DELETE, AclPermissionType.DENY))
        .map(entry -> new AclBinding(topic, entry))
        .toList();
    ClientQuotaEntity tool = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "team-tool"));
    try (Admin admin = connectAsSuperUser()) {
      admin
          .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
              "team-tool", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "tool")))
          .all()
          .get();
      admin.createAcls(acls).all().get();
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(
              tool, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 5.0)))))
          .all()
          .get();
      declarePassword("team", "team");
      runExpectingExitCode(0, "user team", "allow team write topic placed");
      assertEquals(
          List.of(
              "revoke the password of user team",
              "no longer allow User:team write topic placed",
              SUCCESS_MESSAGE),
          runExpectingExitCode(0, "user team absent"));
      assertTrue(admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(acls));
      assertEquals(
          Map.of("consumer_byte_rate", 5.0),
          admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().get(tool));
    }
    assertEquals(UserClient.SUCCESS, client("team-tool", "tool").produce("placed", "one"));
  }

  private void refusesUnknownOperation() throws Exception {
    declarePassword("modern", "modern");
    assertEquals(
        List.of(
            "allow User:modern describe-configs cluster kafka-cluster",
            "set the password of user modern",
            "Everything is applied, except:",
            "This release of Kafka does not support the operation future of user modern. Remove it,"
                + " or upgrade first."),
        runExpectingExitCode(
            EXIT_INVALID_STATE,
            "user modern",
            "allow modern future topic placed",
            "allow modern describe-configs cluster *"));
  }

  private void acceptsUnusualCredentials() throws Exception {
    List<String> awkward = List.of(
        "\"quoted\" 'twice'",
        "back\\slash\\\\ and one at the end\\",
        " blanks first and last ",
        "a=b,c;d:e#f!g$h%i&j*k?l~m^n|o`p<q>r(s)t[u]v{w}x/y@z+",
        "${tls:/etc:password}",
        "x".repeat(3_000));
    List<String> state = new ArrayList<>();
    for (String password : awkward) {
      String name = "0.a-" + state.size() + "x".repeat(58);
      declarePassword(name, password);
      state.add("user " + name);
    }
    declarePassword("typed", "with the line feed of an editor\n");
    state.add("user typed");
    runExpectingExitCode(0, state.toArray(String[]::new));
    // The second run authenticates with each password, so it proves that they work.
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state.toArray(String[]::new)));
    assertEquals(
        "TopicAuthorizationException",
        client("typed", "with the line feed of an editor").produce("placed", "one"));
  }

  private void rejectsEmptyOrNonPrintablePasswords() throws Exception {
    List<byte[]> refused = List.of(
        new byte[0],
        "\n".getBytes(StandardCharsets.UTF_8),
        "zwei\nZeilen".getBytes(StandardCharsets.UTF_8),
        "süß".getBytes(StandardCharsets.UTF_8),
        new byte[] {'a', (byte) 0xff, 'b'});
    for (byte[] password : refused) {
      passwords.put("wrong", password);
      assertEquals(
          List.of(
              "Everything is applied, except:",
              "The password of user wrong is empty or contains characters other than printable"
                  + " ASCII. Change the password in its Secret."),
          runExpectingExitCode(EXIT_INVALID_STATE, "user wrong"));
    }
  }

  /**
   * Uses a topic config value that the broker rejects. In a real project, the generate goal would
   * already have rejected the value.
   */
  private void continuesAfterRejectedTopicConfig() throws Exception {
    declarePassword("patient", "patient");
    List<String> output = runExpectingExitCode(
        EXIT_INVALID_STATE,
        "topic broken retention.ms=x",
        "user patient",
        "allow patient read group *");
    assertTrue(output.contains("set the password of user patient"), output::toString);
    assertTrue(
        output.stream().anyMatch(line -> line.startsWith("failed: create topic broken ")),
        output::toString);
    assertEquals(
        List.of("create topic broken retention.ms=5", SUCCESS_MESSAGE),
        runExpectingExitCode(
            0, "topic broken retention.ms=5", "user patient", "allow patient read group *"));
  }

  private void toleratesConcurrentRun() throws Exception {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      declarePassword("twin-" + i, "twin " + i);
      lines.add("user twin-" + i + " consumer_byte_rate=" + (i + 1));
      lines.add("allow twin-" + i + " read topic placed");
    }
    String[] state = lines.toArray(String[]::new);
    ProvisionerRun one = startProvisioner(state);
    ProvisionerRun other = startProvisioner(state);
    one.awaitExit(0);
    other.awaitExit(0);
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state));
  }

  private void isolatesRejectedEntries() throws Exception {
    declarePassword("sound", "sound");
    declarePassword("unsound", "unsound");

    List<String> output = runExpectingExitCode(
        EXIT_INVALID_STATE,
        "topic batch.a",
        "topic batch.huge partitions=20000",
        "topic batch.invalid retention.ms=x",
        "topic batch.twin",
        "topic batch_twin",
        "user unsound producer_byte_rate=1.5",
        "user sound producer_byte_rate=1000");

    assertEquals(
        List.of(
            "create topic batch.a",
            "create topic batch.twin",
            "user sound: producer_byte_rate=1000"),
        output.subList(0, 3));
    assertEquals(
        4, output.stream().filter(line -> line.startsWith("failed: ")).count(), output::toString);
  }

  private void changesManyAcls() throws Exception {
    declarePassword("wide", "wide");
    List<String> state = new ArrayList<>(List.of("user wide"));
    for (int i = 0; i < 10_001; i++) {
      state.add("allow wide read topic wide-" + i);
    }

    assertEquals(10_003, runExpectingExitCode(0, state.toArray(String[]::new)).size());
    assertEquals(10_002, runExpectingExitCode(0, "user wide").size());
  }

  private void createsManyTopics() throws Exception {
    String[] state = Stream.iterate(0, i -> i < 100, i -> i + 1)
        .map(i -> "topic many." + i)
        .toArray(String[]::new);
    assertEquals(101, runExpectingExitCode(0, state).size());
    assertEquals(List.of(SUCCESS_MESSAGE), runExpectingExitCode(0, state));
  }

  /** No password may appear in the provisioner's output or in a world-readable file. */
  private void leaksNoPassword() throws Exception {
    assertTrue(secrets.size() > 30);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        boolean isPrivate = !Files.getPosixFilePermissions(file).toString().contains("OTHERS_READ")
            || file.startsWith(directory.resolve("passwords"));
        if (!isPrivate && Files.size(file) < 1 << 20) {
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          for (String secret : secrets) {
            assertFalse(secret.length() > 8 && text.contains(secret), () -> file + ": " + secret);
          }
        }
      }
    }
  }

  private void identifiesUsersByCertificate() throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("cert-manager");
    // This is the last case, so the shared broker can stop.
    cluster.close();
    try (LocalCluster other = cluster("cert-manager", release, directory)) {
      LocalBundles.startAndAwaitReady(other);
      List<String> changes = provision(bundle, other);
      assertTrue(changes.contains("allow User:CN=shop write topic orders"), changes::toString);
      assertEquals(List.of(), provision(bundle, other));
      UserClient shop =
          UserClient.of(other.userConfigDirectory().orElseThrow().resolve("shop.properties"));
      assertEquals("TopicAuthorizationException", shop.produce("payments", "one"));
    }
  }

  private static List<String> provision(ManifestModel bundle, LocalCluster cluster)
      throws Exception {
    Provisioner provisioner = Provisioner.start(bundle, cluster).orElseThrow();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(180);
    while (!provisioner.isDone() && System.nanoTime() < end) {
      Thread.sleep(100);
    }
    return provisioner.stopAndGetChanges();
  }

  private void declarePassword(String user, String password) {
    passwords.put(user, password.getBytes(StandardCharsets.UTF_8));
    secrets.add(password.strip());
  }

  private Admin connectAsSuperUser() throws Exception {
    return Admin.create(
        UserClient.of(cluster.writeClientProperties(cluster.preferredClientListener()))
            .options());
  }

  /** Returns a client that has only the CA certificate, a user name and a password. */
  private UserClient client(String user, String password) throws Exception {
    Properties options = UserClient.of(
            cluster.writeClientProperties(cluster.preferredClientListener()))
        .options();
    options.keySet().removeIf(key -> key.toString().startsWith("ssl.keystore."));
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
            + "\" password=\"" + password + "\";");
    return new UserClient(options);
  }

  private List<String> runExpectingExitCode(int exit, String... state) throws Exception {
    return startProvisioner(state).awaitExit(exit);
  }

  private ProvisionerRun startProvisioner(String... state) throws Exception {
    return startProvisionerWithServers(
        cluster.bootstrapServers().get(cluster.preferredClientListener()), state);
  }

  private ProvisionerRun startProvisionerWithServers(String servers, String... state)
      throws Exception {
    int number = runs.size();
    Path own = Files.createDirectories(directory.resolve("passwords").resolve("" + number));
    for (Map.Entry<String, byte[]> password : passwords.entrySet()) {
      Files.write(own.resolve(password.getKey()), password.getValue());
    }
    Path file = directory.resolve("state-" + number);
    Files.write(
        file, Stream.concat(Stream.of("login scram-sha-512"), Stream.of(state)).toList());
    String listener = cluster.preferredClientListener();
    List<String> arguments = List.of(
        file.toString(),
        cluster.writeClientProperties(listener).toString(),
        own.toString(),
        servers);
    Path output = directory.resolve("output-" + number);
    ProvisionerRun run = runsInTestJvm
        ? ProvisionerRun.inTestJvm(arguments, output)
        : ProvisionerRun.asProcess(
            TestKafkaJars.of(release), arguments, output, directory.resolve("errors-" + number));
    runs.add(run);
    return run;
  }
}
