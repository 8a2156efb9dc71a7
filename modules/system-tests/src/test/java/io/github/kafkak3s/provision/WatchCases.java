package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.access.ManualChanges;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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

  private static final String TOPIC = WatchingPod.TOPIC;
  private static final String NOT_AUTHORIZED = "TopicAuthorizationException";
  private static final String NOT_AUTHENTICATED = "SaslAuthenticationException";

  private final LocalCluster cluster;
  private final Path base;
  private final ClientFactory clients;
  private WatchingPod pod;
  private Admin admin;

  WatchCases(LocalCluster cluster, Path base, ClientFactory clients) {
    this.cluster = cluster;
    this.base = base;
    this.clients = clients;
  }

  Stream<DynamicTest> cases() {
    return Stream.of(
        inNewPod("revokes access while other items wait or fail", this::revokesDespiteObstacles),
        inNewPod("follows a Secret that appears, changes and disappears", this::followsSecret),
        inNewPod("removes surplus access and recreates lost items", this::correctsDrift),
        inNewPod("keeps manual restrictions whatever is committed", this::keepsManualRestrictions),
        inNewPod(
            "keeps a manual password with its own iteration count", this::keepsDisguisedPassword),
        inNewPod(
            "keeps a revoked user's deny rule if everyone has access",
            this::keepsDenyRuleOfRevokedUser),
        inNewPod("stops writing when a newer pod has started", this::yieldsToNewerPod),
        inNewPod("replaces a pod whose clock was ahead", this::replacesPodWithWrongClock),
        inNewPod(
            "yields at its first contact to a newer pod that runs", this::yieldsAtFirstContact),
        inNewPod("creates no user in a rebuilt cluster before the restore", this::awaitsRecovery),
        inNewPod("deletes an absent topic only once", this::keepsReappearedTopic),
        inNewPod("only revokes access and sets passwords while paused", this::pausesCorrections),
        inNewPod("writes and logs nothing in passes without a difference", this::staysQuiet),
        inNewPod("revokes undeclared users only on request", this::revokesUndeclaredUsers),
        inNewPod("sets a password before it has verified all others", this::spreadsVerification));
  }

  private DynamicTest inNewPod(String name, Executable test) {
    return dynamicTest(name, () -> {
      String listener = cluster.preferredClientListener();
      Path clientProperties = cluster.writeClientProperties(listener);
      pod = new WatchingPod(
          base, clientProperties, cluster.bootstrapServers().get(listener), Duration.ofMillis(20));
      admin = Admin.create(UserClient.of(clientProperties).options());
      try {
        pod.start();
        test.execute();
      } finally {
        pod.close();
        admin.close();
      }
    });
  }

  private void revokesDespiteObstacles() throws Exception {
    createManually("intern", "by hand");
    pod.declare(
        "backup enabled",
        "restore never",
        "restoring lost",
        "topic lost",
        "topic invalid segment.ms=x",
        "topic unrelated",
        "feature metadata.version=99",
        "user intern absent",
        "user unmounted");

    pod.awaitItems(
        "lost awaiting-restore",
        "invalid rejected",
        "unmounted secret-missing",
        "features retrying");
    assertEquals(NOT_AUTHENTICATED, produce("intern", "by hand"));
    assertEquals(List.of(), aclsOf("intern"));
    assertTrue(topicExists("unrelated"));
    assertFalse(topicExists("lost"));
  }

  private void spreadsVerification() throws Exception {
    String[] users = new String[25];
    for (int i = 0; i < users.length; i++) {
      users[i] = "user crowd" + (10 + i);
      pod.writePassword("crowd" + (10 + i), "first");
    }
    pod.declare(users);
    pod.awaitItems();
    pod.stopContainer();
    // Only authentication can detect a manual password with the provisioner's iteration count.
    ScramCredentialInfo disguise =
        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, CredentialMark.DECLARED);
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialUpsertion("crowd33", disguise, "by hand")))
        .all()
        .get();
    pod.writePassword("crowd34", "second");

    pod.start();

    pod.awaitItems("crowd33 manual-password");
    assertEquals(
        List.of("set the password of user crowd34", Provision.APPLIED_MESSAGE),
        pod.run().lines().subList(0, 2));
  }

  private void followsSecret() throws Exception {
    pod.declare("user late", "allow late write topic watched");
    pod.awaitItems("late secret-missing");

    pod.writePassword("late", "first");
    pod.awaitItems();
    assertEquals(UserClient.SUCCESS, produce("late", "first"));

    pod.writePassword("late", "second");
    pod.awaitItems();
    assertEquals(NOT_AUTHENTICATED, produce("late", "first"));

    Files.delete(pod.resolve("passwords/late"));
    pod.awaitItems("late secret-missing");
    assertEquals(UserClient.SUCCESS, produce("late", "second"));
  }

  private void correctsDrift() throws Exception {
    pod.writePassword("drifting", "declared");
    pod.declare("user drifting", "allow drifting write topic watched");
    List<AclBinding> declared = aclsOf("drifting");

    createAcl("drifting", AclPermissionType.ALLOW);
    pod.run().awaitLine("no longer allow User:drifting all topic *");
    pod.awaitItems();
    assertTrue(
        Files.readString(pod.resolve("report.json")).contains("no longer allow User:drifting"));

    // A provisioner of an earlier release sets this iteration count.
    setPassword("drifting", "outdated", 4097);
    pod.run().awaitLine("restore the password of user drifting");
    assertEquals(NOT_AUTHENTICATED, produce("drifting", "outdated"));

    admin.deleteAcls(List.of(declared.get(0).toFilter())).all().get();
    deletePassword("drifting");
    admin.deleteTopics(List.of(TOPIC)).all().get();
    Polling.until("the ACL is back", () -> aclsOf("drifting").equals(declared));
    pod.awaitItems();
    assertEquals(UserClient.SUCCESS, produce("drifting", "declared"));
  }

  private void keepsManualRestrictions() throws Exception {
    pod.writePassword("leaked", "first");
    String[] state = {"user leaked producer_byte_rate=900000", "allow leaked write topic watched"};
    pod.declare(state);
    createAcl("leaked", AclPermissionType.DENY);
    setPassword("leaked", "by hand", 4096);
    ManualChanges byHand = new ManualChanges(admin, "leaked");
    byHand.setProducerQuota(500_000);
    assertLockedOut();

    pod.stopContainer();
    pod = pod.copy();
    pod.writeState(state[1], state[0], "topic unrelated");
    pod.start();
    assertLockedOut();

    loseMemory();
    pod.start();
    assertLockedOut();

    // Neither a lost credential nor a new permission brings the leaked password back.
    deletePassword("leaked");
    pod.declare(state[0], state[1], "allow leaked read group leaked");
    pod.awaitItems("leaked manual-deny", "leaked manual-password", "leaked manual-quota");
    assertEquals(NOT_AUTHENTICATED, produce("leaked", "first"));

    pod.writePassword("leaked", "second");
    pod.awaitItems("leaked manual-deny", "leaked manual-quota");
    byHand.liftDeny();
    byHand.setProducerQuota(900_000);
    pod.awaitItems();
    assertEquals(UserClient.SUCCESS, produce("leaked", "second"));
  }

  private void assertLockedOut() throws Exception {
    pod.awaitItems("leaked manual-deny", "leaked manual-password", "leaked manual-quota");
    assertTrue(Files.exists(pod.resolve("access-enforced")));
    assertEquals(NOT_AUTHENTICATED, produce("leaked", "first"));
    assertEquals(NOT_AUTHORIZED, produce("leaked", "by hand"));
  }

  private void keepsDisguisedPassword() throws Exception {
    pod.writePassword("disguised", "first");
    pod.declare("user disguised");
    setPassword("disguised", "by hand", CredentialMark.DECLARED);

    pod.awaitItems("disguised manual-password");
    assertEquals(NOT_AUTHENTICATED, produce("disguised", "first"));
  }

  private void keepsDenyRuleOfRevokedUser() throws Exception {
    pod.declare("user banned");
    AclBinding everyone = createAcl("*", AclPermissionType.ALLOW);
    AclBinding deny = createAcl("banned", AclPermissionType.DENY);
    pod.awaitItems("banned manual-deny", "banned secret-missing");
    pod.declare("user banned absent");

    assertEquals(List.of(deny), aclsOf("banned"));
    admin.deleteAcls(List.of(everyone.toFilter())).all().get();
  }

  private void yieldsToNewerPod() throws Exception {
    pod.writePassword("former", "declared");
    pod.declare("user former", "allow former write topic watched");
    try (WatchingPod newer = pod.copy()) {
      newer.writeState("user former absent");
      newer.start();
      pod.awaitItems("kafka superseded");
      newer.awaitItems();
      newer.stopContainer();
    }

    loseMemory();
    pod.start();
    pod.awaitItems("kafka superseded");
    assertEquals(NOT_AUTHENTICATED, produce("former", "declared"));
    assertEquals(List.of(), aclsOf("former"));
    assertFalse(Files.exists(pod.resolve("access-enforced")));

    try (WatchingPod reverted = pod.copy()) {
      reverted.start();
      reverted.awaitItems();
      assertEquals(UserClient.SUCCESS, produce("former", "declared"));
    }
  }

  private void replacesPodWithWrongClock() throws Exception {
    Memory memory = Memory.read(admin);
    Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofHours(1));
    Fence predecessor = new Fence(Files.createTempDirectory(base, "pod-"), ahead);
    assertEquals(Fence.Claim.GRANTED, predecessor.claim(memory));
    memory.save();
    pod.stopContainer();

    pod = pod.copy();
    pod.start();
    pod.awaitItems();
    assertEquals(Fence.Claim.SUPERSEDED, predecessor.claim(Memory.read(admin)));
    loseMemory();
  }

  private void yieldsAtFirstContact() throws Exception {
    try (WatchingPod older = pod.copy()) {
      Files.writeString(older.resolve("first-start"), "1");
      older.writeState("topic outdated");
      older.start();
      older.awaitItems("kafka superseded");
    }
    pod.awaitItems();
    assertFalse(topicExists("outdated"));
  }

  /** Stops the container, and removes everything that provisioners have stored in Kafka. */
  private void loseMemory() throws Exception {
    pod.stopContainer();
    Memory memory = Memory.read(admin);
    Stream.of(Fact.values()).forEach(fact -> memory.retain(fact, Set.of()));
    memory.save();
  }

  private void awaitsRecovery() throws Exception {
    pod.writePassword("eager", "declared");
    setPassword("operator", "by hand", 4096);
    pod.declare("backup enabled", "history guarded", "user eager", "user operator");

    pod.awaitItems("eager awaiting-check", "operator awaiting-check");
    assertEquals(NOT_AUTHENTICATED, produce("eager", "declared"));
  }

  private void keepsReappearedTopic() throws Exception {
    pod.declare("topic phoenix");
    pod.declare("topic phoenix absent");
    pod.run().awaitLine("delete topic phoenix");

    admin.createTopics(List.of(new NewTopic("phoenix", 1, (short) 1))).all().get();
    pod.awaitItems("phoenix topic-reappeared");
    pod.restartContainer();
    pod.awaitItems("phoenix topic-reappeared");
    assertTrue(topicExists("phoenix"));
  }

  private void pausesCorrections() throws Exception {
    createManually("intruder", "by hand");
    pod.writePassword("responder", "first");
    pod.declare("user responder", "allow responder write topic *");
    pod.declare(
        "corrections paused",
        "user responder",
        "allow responder write topic watched",
        "user intruder absent",
        "topic postponed");
    pod.writePassword("responder", "second");

    pod.awaitItems("postponed paused");
    assertEquals(NOT_AUTHENTICATED, produce("responder", "first"));
    assertEquals(UserClient.SUCCESS, produce("responder", "second"));
    assertEquals(
        List.of(TOPIC),
        aclsOf("responder").stream().map(acl -> acl.pattern().name()).toList());
    assertEquals(NOT_AUTHENTICATED, produce("intruder", "by hand"));
    assertFalse(topicExists("postponed"));
  }

  /** The passes run with read-only permissions, so Kafka would reject any write. */
  private void staysQuiet() throws Exception {
    pod.writePassword("observer", "declared");
    pod.declare(
        "default min.insync.replicas=1",
        "topic tuned partitions=2 replicas=1 min.insync.replicas=1 cleanup.policy=compact,delete",
        "topic former absent",
        "user former absent",
        "user observer producer_byte_rate=1000",
        "allow observer describe cluster *",
        "allow observer describe-configs cluster *",
        "allow observer describe topic *",
        "allow observer describe-configs topic *");
    Path clientProperties = pod.resolve("observer.properties");
    pod.useClient(clientProperties);
    try (Writer writer = Files.newBufferedWriter(clientProperties)) {
      clients.create("observer", "declared").options().store(writer, null);
    }
    pod.restartContainer();

    pod.awaitPasses(100);
    assertEquals(
        List.of(Provision.APPLIED_MESSAGE, Provision.SETTLED_MESSAGE),
        Files.readAllLines(pod.resolve("log")));

    Files.writeString(pod.resolve("cluster.state"), "\ntopic forbidden", StandardOpenOption.APPEND);
    pod.run().awaitLine("failed: create topic forbidden");
  }

  private void revokesUndeclaredUsers() throws Exception {
    String oddName = "odd \"name\"";
    createManually("stray", "by hand");
    createManually("tool-1", "by hand");
    createManually(oddName, "by hand");
    pod.declare("exempt tool-*");
    List<String> undeclared = new ArrayList<>(pod.names("undeclaredUsers"));
    assertTrue(undeclared.remove("stray") && undeclared.remove(oddName), undeclared::toString);
    assertFalse(undeclared.contains("tool-1"));
    assertTrue(pod.names("undeclaredTopics").contains("unrelated"));
    assertEquals(UserClient.SUCCESS, produce("stray", "by hand"));

    // The other users include the user with which this test connects.
    List<String> state = new ArrayList<>(List.of("undeclared revoke", "exempt tool-*"));
    undeclared.forEach(name -> state.add("exempt " + name));
    pod.declare(state.toArray(String[]::new));

    assertEquals(NOT_AUTHENTICATED, produce("stray", "by hand"));
    assertEquals(List.of(), aclsOf(oddName));
    assertEquals(UserClient.SUCCESS, produce("tool-1", "by hand"));
    assertEquals(1, aclsOf("*").size(), "a deny rule for everyone must stay");
  }

  /** Sets a password, and allows the user all operations on all topics. */
  private void createManually(String user, String password) throws Exception {
    setPassword(user, password, 4096);
    createAcl(user, AclPermissionType.ALLOW);
  }

  private void setPassword(String user, String password, int iterations) throws Exception {
    ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, iterations);
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, password)))
        .all()
        .get();
  }

  private void deletePassword(String user) throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512)))
        .all()
        .get();
  }

  /** Allows or denies all operations on all topics. */
  private AclBinding createAcl(String user, AclPermissionType type) throws Exception {
    AclBinding acl = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
        new AccessControlEntry("User:" + user, "*", AclOperation.ALL, type));
    admin.createAcls(List.of(acl)).all().get();
    return acl;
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
