package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.provision.ChangeSet.Failure;
import io.github.kafkak3s.provision.ChangeSet.Stage;
import java.io.IOException;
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
  private final ChangeSet changes = new ChangeSet();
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
  @MethodSource("errorsOfStartingCluster")
  void classifiesErrorOfStartingClusterAsTemporary(Throwable error) throws Exception {
    Failure failure = failureOf(Stage.SET, error);
    assertTrue(failure.isTemporary());
    assertFalse(failure.isAlreadyApplied());
  }

  @ParameterizedTest
  @MethodSource("errorsOfConcurrentRun")
  void classifiesErrorOfConcurrentRunAsAlreadyApplied(Throwable error) throws Exception {
    Failure failure = failureOf(Stage.SET, error);
    assertFalse(failure.isTemporary());
    assertTrue(failure.isAlreadyApplied());
  }

  @ParameterizedTest
  @MethodSource("errorsThatUserMustCorrect")
  void classifiesOtherErrorsAsPermanent(Throwable error) throws Exception {
    Failure failure = failureOf(Stage.SET, error);
    assertFalse(failure.isTemporary());
    assertFalse(failure.isAlreadyApplied());
  }

  @Test
  void classifiesRejectedFeatureLevelAsTemporary() throws Exception {
    Throwable error = new InvalidUpdateVersionException("broker 2 runs the old release");
    assertTrue(failureOf(Stage.FEATURES, error).isTemporary());
  }

  @Test
  void appliesChangesInStageOrder() throws Exception {
    addAccepted(Stage.FEATURES, "raise feature");
    addAccepted(Stage.PASSWORDS, "set password");
    addAccepted(Stage.RELAX, "remove deny rule");
    addAccepted(Stage.SET, "add allow rule");
    addAccepted(Stage.RESTRICT, "add deny rule");
    assertEquals(List.of(), changes.apply(output.log()));
    assertEquals(
        List.of(
            "add deny rule", "add allow rule", "remove deny rule", "set password", "raise feature"),
        sent);
    assertEquals(sent, output.lines());
  }

  /** Without the rejected deny rule, the later ACL changes would grant too much access. */
  @Test
  void skipsLaterStagesExceptPasswordsAfterFailure() throws Exception {
    addRejected(Stage.RESTRICT, "add deny rule", new TimeoutException("no response"));
    addAccepted(Stage.RESTRICT, "delete topic");
    addAccepted(Stage.SET, "add allow rule");
    addAccepted(Stage.RELAX, "remove deny rule");
    addAccepted(Stage.PASSWORDS, "set password");
    addAccepted(Stage.FEATURES, "raise feature");
    assertEquals("[add deny rule: no response]", changes.apply(output.log()).toString());
    assertEquals(List.of("add deny rule", "delete topic", "set password"), sent);
    assertEquals(List.of("delete topic", "set password"), output.lines());
  }

  @Test
  void appliesAllStagesAfterRefusalOrFailedComparison() throws Exception {
    changes.recordRefusal("Kafka cannot remove partitions.");
    changes.recordFailure(Stage.PASSWORDS, "users cannot connect", new IOException("untrusted"));
    addAccepted(Stage.SET, "create topic");
    addAccepted(Stage.FEATURES, "raise feature");
    assertEquals(
        "[users cannot connect: untrusted]", changes.apply(output.log()).toString());
    assertEquals(List.of("create topic", "raise feature"), output.lines());
  }

  @Test
  void startsNextStageOnlyAfterChangeHasPropagated() throws Exception {
    changes.add(Stage.PASSWORDS, "set password", () -> KafkaFuture.completedFuture(null), () -> {
      sent.add("check");
      return sent.size() == 2;
    });
    addAccepted(Stage.FEATURES, "raise feature");
    assertEquals(List.of(), changes.apply(output.log()));
    assertEquals(List.of("check", "check", "raise feature"), sent);
  }

  private Failure failureOf(Stage stage, Throwable error) throws InterruptedException {
    addRejected(stage, "change", error);
    return changes.apply(output.log()).get(0);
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
    changes.add(stage, description, () -> {
      sent.add(description);
      return response;
    });
  }
}
