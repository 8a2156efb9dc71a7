package io.github.kafkak3s.provision.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChangeSetTest {
  private static final Subject SHOP = Subject.user("shop");

  private ChangeSet changes = new ChangeSet(false);
  private final RecordedLog output = new RecordedLog();

  /** The descriptions of the changes whose requests were sent, in order. */
  private final List<String> sent = new ArrayList<>();

  static Stream<Throwable> errorsOfStartingCluster() {
    return Stream.of(
        new TimeoutException("no response"),
        new NotControllerException("the controller has moved"),
        new InvalidReplicationFactorException("only 1 broker is registered"),
        new SecurityDisabledException("no authorizer"));
  }

  static Stream<Throwable> errorsOfConcurrentRun() {
    return Stream.of(
        new TopicExistsException("already exists"),
        new InvalidPartitionsException("already has 5 partitions"));
  }

  static Stream<Throwable> errorsThatUserMustCorrect() {
    return Stream.of(
        new InvalidConfigurationException("not a number"),
        new ClusterAuthorizationException("not authorized"),
        new InvalidUpdateVersionException("unsupported level"));
  }

  @ParameterizedTest
  @MethodSource({"errorsOfStartingCluster", "errorsOfConcurrentRun"})
  void retriesTemporaryErrors(Throwable error) throws Exception {
    assertEquals(Code.RETRYING, codeOf(Stage.SET, error));
  }

  @ParameterizedTest
  @MethodSource("errorsThatUserMustCorrect")
  void classifiesOtherErrorsAsPermanent(Throwable error) throws Exception {
    assertEquals(Code.REJECTED, codeOf(Stage.SET, error));
  }

  @Test
  void classifiesRejectedFeatureLevelAsTemporary() throws Exception {
    Throwable error = new InvalidUpdateVersionException("broker 2 runs the old release");
    assertEquals(Code.RETRYING, codeOf(Stage.FEATURES, error));
  }

  @Test
  void appliesChangesInStageOrder() throws Exception {
    addAccepted(Stage.FEATURES, "raise feature");
    addAccepted(Stage.PASSWORDS, "set password");
    addAccepted(Stage.RELAX, "remove deny rule");
    addAccepted(Stage.SET, "add allow rule");
    addAccepted(Stage.DENY, "add deny rule");
    assertEquals(List.of(), apply());
    assertEquals(
        List.of(
            "add deny rule", "add allow rule", "set password", "remove deny rule", "raise feature"),
        sent);
    assertEquals(sent, output.lines());
  }

  /** Without the rejected deny rule, the later ACL changes would grant too much access. */
  @Test
  void skipsOnlyTheGrantsOfTheSameUserAfterFailure() throws Exception {
    addRejected(Stage.DENY, "add deny rule", new TimeoutException("no response"));
    addAccepted(Stage.REVOKE, "remove allow rule");
    addAccepted(Stage.SET, "add allow rule");
    addAccepted(Stage.RELAX, "remove deny rule");
    addAccepted(Stage.PASSWORDS, "set password");
    changes.add(
        Subject.topic("shop"),
        Stage.SET,
        "create topic",
        Write.separate(() -> KafkaFuture.completedFuture(null)));

    assertEquals("[waiting: add deny rule: no response]", apply().toString());
    assertTrue(changes.unapplied().get(0).isRevocation());
    assertEquals(List.of("remove allow rule", "create topic", "set password"), output.lines());
  }

  @Test
  void sendsOnlyProtectiveChangesWhilePaused() throws Exception {
    changes = new ChangeSet(true);
    Stream.of(Stage.values()).forEach(stage -> addAccepted(stage, stage.name()));

    assertEquals(
        "[paused: DELETE, paused: SET, paused: RELAX, paused: FEATURES]",
        apply().toString());
    assertEquals(
        List.of("DENY", "REPLACE", "REVOKE", "KEEP_MORE", "PASSWORDS", "RESTORE_PASSWORDS"), sent);
  }

  @Test
  void stopsSendingWhenKafkaDoesNotRespond() throws Exception {
    for (int i = 0; i < 200; i++) {
      addRejected(Stage.SET, "change " + i, new TimeoutException("no response"));
    }

    assertEquals(200, apply().size());
    assertEquals(50, sent.size());
  }

  @Test
  void startsNextStageOnlyAfterChangeHasPropagated() throws Exception {
    changes.addChecked(
        SHOP,
        Stage.PASSWORDS,
        "set password",
        Write.separate(() -> KafkaFuture.completedFuture(null)),
        subjects -> {
          sent.add("check");
          return sent.size() == 2;
        });
    addAccepted(Stage.FEATURES, "raise feature");
    assertEquals(List.of(), apply());
    assertEquals(List.of("check", "check", "raise feature"), sent);
  }

  private List<Unapplied> apply() throws InterruptedException {
    changes.apply(output.log());
    return changes.unapplied();
  }

  private Code codeOf(Stage stage, Throwable error) throws InterruptedException {
    addRejected(stage, "change", error);
    return apply().get(0).code();
  }

  private void addAccepted(Stage stage, String description) {
    add(stage, description, KafkaFuture.completedFuture(null));
  }

  private void addRejected(Stage stage, String description, Throwable error) {
    KafkaFutureImpl<Void> response = new KafkaFutureImpl<>();
    response.completeExceptionally(error);
    add(stage, description, response);
  }

  private void add(Stage stage, String description, KafkaFuture<Void> response) {
    changes.add(SHOP, stage, description, Write.separate(() -> {
      sent.add(description);
      return response;
    }));
  }
}
