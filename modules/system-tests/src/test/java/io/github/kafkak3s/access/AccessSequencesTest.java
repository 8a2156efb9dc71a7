package io.github.kafkak3s.access;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.access.AccessSequence.Event;
import io.github.kafkak3s.loopback.BrokerJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that no commit, revert, pause or new password gives access that its plan does not list.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class AccessSequencesTest {
  private static final int EVENTS = 12;

  private static final List<String> REGRESSIONS = List.of(
      "DENY_BY_HAND,NEW_PASSWORD",
      "THROTTLE_BY_HAND,GRANT_ONE",
      "RESET_PASSWORD_BY_HAND,REMOVE_USER,REVERT",
      "TOGGLE_PAUSE,NARROW_BY_HAND");

  @Test
  void manualRestrictionsOutlastEveryCommit() throws Exception {
    List<String> sequences = new ArrayList<>(REGRESSIONS);
    int first = Integer.getInteger("kafka-k3s.access.seed", 1);
    for (int seed = first; seed < first + Integer.getInteger("kafka-k3s.access", 1); seed++) {
      sequences.add(new SplittableRandom(seed)
          .ints(EVENTS, 0, Event.values().length)
          .mapToObj(index -> Event.values()[index].name())
          .collect(Collectors.joining(",")));
    }
    Path directory = Files.createTempDirectory(
        Files.createDirectories(Path.of("target", "access").toAbsolutePath()), "sequences-");
    BrokerJvm.run(Runner.class, directory, sequences);
  }

  /** The main class of the JVM with the broker. Its arguments are a directory and the sequences. */
  public static final class Runner {
    private Runner() {}

    public static void main(String[] arguments) throws Exception {
      System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
      Path root = Path.of(arguments[0], "clusters");
      AccessProject project = new AccessProject(root);
      project.commit(AccessSequence.kafkaYaml("", false));
      ProjectBroker broker = new ProjectBroker(
          root, "127.0." + (2 + ProcessHandle.current().pid() % 250) + ".1", project);
      broker.start();
      int failures = 0;
      try (Admin admin = Admin.create(broker.load(broker.provisionerConfig()))) {
        for (int i = 1; i < arguments.length; i++) {
          List<Event> events =
              Stream.of(arguments[i].split(",", -1)).map(Event::valueOf).toList();
          try {
            new AccessSequence(project, broker, admin, "user" + i).run(events);
            System.out.println("passed " + arguments[i]);
          } catch (AssertionError e) {
            System.out.println("FAILED " + arguments[i] + ": " + e.getMessage());
            failures++;
          }
        }
      } finally {
        broker.stop();
      }
      System.exit(failures == 0 ? 0 : 1);
    }
  }
}
