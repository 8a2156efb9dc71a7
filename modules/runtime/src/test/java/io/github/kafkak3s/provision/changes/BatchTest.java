package io.github.kafkak3s.provision.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.provision.changes.ChangeSet.PropagationCheck;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** Tests how a change set combines its writes into requests. */
class BatchTest {
  private final ChangeSet changes = new ChangeSet(false);
  private final List<List<String>> requests = new ArrayList<>();
  private BiPredicate<List<String>, String> fails = (request, entry) -> false;
  private Throwable error = new PolicyViolationException("rejected");

  @Test
  void fillsEachRequestUpToTheLimit() throws Exception {
    addTopics(450, 10);

    assertEquals(450, apply().size());
    assertEquals(List.of(200, 200, 50), requestSizes());
  }

  @Test
  void sendsWriteAboveTheLimitAlone() throws Exception {
    addTopics(2, Integer.MAX_VALUE);

    assertEquals(2, apply().size());
    assertEquals(List.of(1, 1), requestSizes());
  }

  @Test
  void separatesStagesApisAndWritesOfOneResource() throws Exception {
    changes.add(Subject.user("a"), Stage.SET, "a", write("acls", "a", 1));
    changes.add(Subject.user("b"), Stage.SET, "b", write("quotas", "b", 1));
    changes.add(Subject.user("c"), Stage.SET, "c", write("acls", "c", 1), write("acls", "c", 1));
    changes.add(Subject.user("d"), Stage.REVOKE, "d", write("acls", "d", 1));

    assertEquals(List.of("d", "a", "b", "c"), apply());
    assertEquals("[[d], [a, c], [b], [c]]", requests.toString());
  }

  @Test
  void repeatsNothingIfOneEntryIsRejected() throws Exception {
    fails = (request, entry) -> entry.equals("t7");
    addTopics(64, 1);

    assertEquals(63, apply().size());
    assertEquals(List.of(64), requestSizes());
  }

  @Test
  void isolatesEntryThatFailsItsWholeRequest() throws Exception {
    fails = (request, entry) -> request.contains("t7");
    addTopics(64, 1);

    assertEquals(63, apply().size());
    assertEquals("[failed: t7: rejected]", changes.unapplied().toString());
    assertEquals(13, requests.size());
  }

  @Test
  void splitsRequestThatIsLargerThanEstimated() throws Exception {
    fails = (request, entry) -> request.size() > 40;
    addTopics(64, 1);

    assertEquals(64, apply().size());
    assertEquals(List.of(64, 32, 32), requestSizes());
  }

  @Test
  void doesNotSplitAfterTemporaryError() throws Exception {
    fails = (request, entry) -> true;
    error = new InvalidReplicationFactorException("only 1 broker is registered");
    addTopics(300, 10);

    assertEquals(List.of(), apply());
    assertEquals(List.of(200, 100), requestSizes());
  }

  @Test
  void sendsNoFurtherBatchAfterTimeout() throws Exception {
    fails = (request, entry) -> true;
    error = new TimeoutException("no response");
    addTopics(300, 10);

    assertEquals(List.of(), apply());
    assertEquals(300, changes.unapplied().size());
    assertEquals(List.of(200), requestSizes());
  }

  @Test
  void checksPropagationOnceForTheAcceptedWrites() throws Exception {
    fails = (request, entry) -> entry.equals("b");
    List<List<Subject>> checked = new ArrayList<>();
    PropagationCheck check = checked::add;
    for (String user : List.of("a", "b", "c")) {
      changes.addChecked(Subject.user(user), Stage.PASSWORDS, user, write("scram", user, 1), check);
    }

    assertEquals(List.of("a", "c"), apply());
    assertEquals("[[user a, user c]]", checked.toString());
  }

  private void addTopics(int count, int weight) {
    for (int i = 0; i < count; i++) {
      changes.add(Subject.topic("t" + i), Stage.SET, "t" + i, write("topics", "t" + i, weight));
    }
  }

  private Write<String> write(String api, String name, int weight) {
    return new Write<>(api, name, weight, name, request -> {
      requests.add(request);
      return entry -> {
        KafkaFutureImpl<Void> result = new KafkaFutureImpl<>();
        if (fails.test(request, entry)) {
          result.completeExceptionally(error);
        } else {
          result.complete(null);
        }
        return result;
      };
    });
  }

  /** Returns the descriptions of the applied changes. */
  private List<String> apply() throws InterruptedException {
    RecordedLog output = new RecordedLog();
    changes.apply(output.log());
    return output.lines();
  }

  private List<Integer> requestSizes() {
    return requests.stream().map(List::size).toList();
  }
}
