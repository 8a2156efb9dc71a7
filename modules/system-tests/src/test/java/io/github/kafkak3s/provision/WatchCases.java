package io.github.kafkak3s.provision;

import static io.github.kafkak3s.provision.PlaintextCluster.awaitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** Test cases for the provisioner that keeps running, on a shared broker with authentication. */
final class WatchCases {
  interface ClientFactory {
    UserClient create(String user, String password) throws Exception;
  }

  private static final String TOPIC = "watched";
  private static final String NOT_AUTHENTICATED = "SaslAuthenticationException";

  private final LocalCluster cluster;
  private final Path base;
  private final ClientFactory clients;
  private Path pod;
  private Path clientProperties;
  private Admin admin;
  private ProvisionerRun run;

  WatchCases(LocalCluster cluster, Path base, ClientFactory clients) {
    this.cluster = cluster;
    this.base = base;
    this.clients = clients;
  }

  Stream<DynamicTest> cases() {
    return Stream.of(
        inNewPod("revokes access while other items wait or fail", this::revokesDespiteObstacles),
        inNewPod("follows a Secret that appears, changes and disappears", this::followsSecret),
        inNewPod("reverts manual changes and recreates lost items", this::correctsDrift),
        inNewPod("creates no user in a rebuilt cluster before the restore", this::awaitsRecovery),
        inNewPod("deletes an absent topic only once", this::keepsReappearedTopic),
        inNewPod("only revokes absent users while paused", this::pausesCorrections),
        inNewPod("writes and logs nothing in 100 passes without a difference", this::staysQuiet),
        inNewPod("revokes undeclared users only on request", this::revokesUndeclaredUsers));
  }

  private DynamicTest inNewPod(String name, Executable test) {
    return dynamicTest(name, () -> {
      pod = Files.createTempDirectory(base, "pod-");
      Files.createDirectory(pod.resolve("passwords"));
      clientProperties = cluster.writeClientProperties(cluster.preferredClientListener());
      admin = Admin.create(UserClient.of(clientProperties).options());
      try {
        writeState();
        start();
        test.execute();
      } finally {
        run.stop();
        admin.close();
      }
    });
  }

  private void revokesDespiteObstacles() throws Exception {
    createManually("intern", "by hand");
    declare(
        "backup enabled",
        "restore never",
        "restoring lost",
        "topic lost",
        "topic invalid segment.ms=x",
        "topic unrelated",
        "feature metadata.version=99",
        "user intern absent",
        "user unmounted");

    awaitItems(
        "lost awaiting-restore",
        "invalid rejected",
        "unmounted secret-missing",
        "features retrying");
    assertEquals(NOT_AUTHENTICATED, produce("intern", "by hand"));
    assertEquals(List.of(), aclsOf("intern"));
    assertTrue(topicExists("unrelated"));
    assertFalse(topicExists("lost"));
  }

  private void followsSecret() throws Exception {
    declare("user late", "allow late write topic watched");
    awaitItems("late secret-missing");

    writePassword("late", "first");
    awaitItems();
    assertEquals(UserClient.SUCCESS, produce("late", "first"));

    writePassword("late", "second");
    awaitItems();
    assertEquals(NOT_AUTHENTICATED, produce("late", "first"));

    Files.delete(pod.resolve("passwords/late"));
    awaitItems("late secret-missing");
    assertEquals(UserClient.SUCCESS, produce("late", "second"));
  }

  private void correctsDrift() throws Exception {
    writePassword("drifting", "declared");
    declare("user drifting", "allow drifting write topic watched");
    List<AclBinding> declared = aclsOf("drifting");

    createManually("drifting", "by hand");
    run.awaitLine("no longer allow User:drifting all topic *");
    awaitItems();
    assertEquals(NOT_AUTHENTICATED, produce("drifting", "by hand"));

    // With the provisioner's own iteration count, only authenticating reveals the change.
    long resets = countPasswordResets();
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
            "drifting", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4097), "disguised")))
        .all()
        .get();
    awaitUntil("the password is reset", () -> countPasswordResets() > resets);

    admin.deleteAcls(List.of(declared.get(0).toFilter())).all().get();
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion("drifting", ScramMechanism.SCRAM_SHA_512)))
        .all()
        .get();
    admin.deleteTopics(List.of(TOPIC)).all().get();
    awaitUntil("the ACL is back", () -> aclsOf("drifting").equals(declared));
    awaitItems();
    assertEquals(UserClient.SUCCESS, produce("drifting", "declared"));
  }

  private long countPasswordResets() throws IOException {
    return run.lines().stream()
        .filter("set the password of user drifting"::equals)
        .count();
  }

  private void awaitsRecovery() throws Exception {
    writePassword("eager", "declared");
    declare("backup enabled", "history guarded", "user eager");

    awaitItems("eager awaiting-check");
    assertEquals(NOT_AUTHENTICATED, produce("eager", "declared"));
  }

  private void keepsReappearedTopic() throws Exception {
    declare("topic phoenix");
    declare("topic phoenix absent");
    run.awaitLine("delete topic phoenix");

    admin.createTopics(List.of(new NewTopic("phoenix", 1, (short) 1))).all().get();
    awaitItems("phoenix topic-reappeared");
    restartContainer();
    awaitItems("phoenix topic-reappeared");
    assertTrue(topicExists("phoenix"));
  }

  private void pausesCorrections() throws Exception {
    createManually("responder", "by hand");
    createManually("intruder", "by hand");
    writePassword("responder", "declared");
    declare("corrections paused", "user responder", "user intruder absent", "topic postponed");

    awaitItems("responder paused", "postponed paused");
    assertEquals(UserClient.SUCCESS, produce("responder", "by hand"));
    assertEquals(NOT_AUTHENTICATED, produce("intruder", "by hand"));
    assertFalse(topicExists("postponed"));
  }

  /** The passes run with read-only permissions, so Kafka would reject any write. */
  private void staysQuiet() throws Exception {
    writePassword("observer", "declared");
    declare(
        "default min.insync.replicas=1",
        "topic tuned partitions=2 replicas=1 min.insync.replicas=1 cleanup.policy=compact,delete",
        "topic former absent",
        "user former absent",
        "user observer producer_byte_rate=1000",
        "allow observer describe cluster *",
        "allow observer describe-configs cluster *",
        "allow observer describe topic *",
        "allow observer describe-configs topic *");
    clientProperties = pod.resolve("observer.properties");
    try (Writer writer = Files.newBufferedWriter(clientProperties)) {
      clients.create("observer", "declared").options().store(writer, null);
    }
    restartContainer();

    awaitPasses(100);
    assertEquals(
        List.of(Provision.APPLIED_MESSAGE, Provision.SETTLED_MESSAGE),
        Files.readAllLines(pod.resolve("log")));

    declare("topic forbidden");
    awaitItems("forbidden rejected");
  }

  private void revokesUndeclaredUsers() throws Exception {
    String oddName = "odd \"name\"";
    createManually("stray", "by hand");
    createManually("tool-1", "by hand");
    createManually(oddName, "by hand");
    declare("exempt tool-*");
    List<String> undeclared = new ArrayList<>(names("undeclaredUsers"));
    assertTrue(undeclared.remove("stray") && undeclared.remove(oddName), undeclared::toString);
    assertFalse(undeclared.contains("tool-1"));
    assertTrue(names("undeclaredTopics").contains("unrelated"));
    assertEquals(UserClient.SUCCESS, produce("stray", "by hand"));

    // The other users include the user with which this test connects.
    List<String> state = new ArrayList<>(List.of("undeclared revoke", "exempt tool-*"));
    undeclared.forEach(name -> state.add("exempt " + name));
    declare(state.toArray(String[]::new));

    assertEquals(NOT_AUTHENTICATED, produce("stray", "by hand"));
    assertEquals(List.of(), aclsOf(oddName));
    assertEquals(UserClient.SUCCESS, produce("tool-1", "by hand"));
    assertEquals(1, aclsOf("*").size(), "a deny rule for everyone must stay");
  }

  private void start() throws Exception {
    run = ProvisionerRun.inTestJvm(
        List.of(
            "--watch=" + pod,
            "--interval-ms=20",
            pod.resolve("cluster.state").toString(),
            clientProperties.toString(),
            pod.resolve("passwords").toString(),
            cluster.bootstrapServers().get(cluster.preferredClientListener())),
        pod.resolve("log"));
    awaitUntil("there is a report", () -> Files.exists(pod.resolve("report.json")));
  }

  private void restartContainer() throws Exception {
    run.stop();
    awaitUntil("the provisioner has stopped", run::hasEnded);
    Files.delete(pod.resolve("report.json"));
    start();
  }

  private void declare(String... lines) throws Exception {
    writeState(lines);
    awaitPasses(5);
  }

  private void writeState(String... lines) throws IOException {
    replace(
        "cluster.state", "login scram-sha-512\ntopic " + TOPIC + "\n" + String.join("\n", lines));
  }

  private void writePassword(String user, String password) throws IOException {
    replace("passwords/" + user, password);
  }

  private void replace(String file, String text) throws IOException {
    Files.move(
        Files.writeString(pod.resolve("new"), text),
        pod.resolve(file),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private YamlNode report() throws IOException {
    return YamlReader.readSingleDocument(
            "", Files.readString(pod.resolve("report.json")), YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  private List<ProvisionerReport.Item> itemsAsStatusReadsThem() throws IOException {
    return ProvisionerReport.parse(Files.readString(pod.resolve("report.json")))
        .orElseThrow()
        .items();
  }

  private List<String> names(String field) throws IOException {
    return report().scalarsAt(field).stream().map(YamlScalar::text).toList();
  }

  private void awaitPasses(int count) throws Exception {
    int last = Integer.parseInt(report().textAt("pass")) + count;
    awaitUntil(
        "pass " + last + " has ended", () -> Integer.parseInt(report().textAt("pass")) >= last);
  }

  /** Waits until the report has exactly these names and codes, and checks the readiness file. */
  private void awaitItems(String... expected) throws Exception {
    Set<String> items;
    int attempts = 0;
    do {
      awaitPasses(5);
      items = itemsAsStatusReadsThem().stream()
          .map(item -> item.name() + " " + item.reason())
          .collect(Collectors.toSet());
    } while (!items.equals(Set.of(expected)) && ++attempts < 30);
    assertEquals(Set.of(expected), items, run.lines().toString());
    assertEquals(items.isEmpty(), Files.exists(pod.resolve("ready")));
  }

  /** Sets a password, and allows the user all operations on all topics. */
  private void createManually(String user, String password) throws Exception {
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
            user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
        .all()
        .get();
    admin
        .createAcls(List.of(new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
            new AccessControlEntry(
                "User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW))))
        .all()
        .get();
  }

  private List<AclBinding> aclsOf(String user) throws Exception {
    return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
        .filter(acl -> acl.entry().principal().equals("User:" + user))
        .toList();
  }

  private boolean topicExists(String name) throws Exception {
    return admin.listTopics().names().get().contains(name);
  }

  private String produce(String user, String password) throws Exception {
    return clients.create(user, password).produce(TOPIC, "one");
  }
}
