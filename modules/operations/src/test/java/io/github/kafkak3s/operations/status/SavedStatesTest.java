package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.SavedStates.SAVED;
import static io.github.kafkak3s.operations.status.SavedStates.loadCommittedManifests;
import static io.github.kafkak3s.operations.status.SavedStates.names;
import static io.github.kafkak3s.operations.status.SavedStates.savedOutput;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} on {@linkplain SavedStates output that was saved} from a real cluster. */
class SavedStatesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
          acl-group-denied       | ERROR   | No ACL allows user "ledger" to use the group "reports" | add "reports" to users.ledger.groups
          finalizer              | ERROR   | the finalizer backup.example.org/hold has not been removed | patch pod pay-2
          image-tag              | ERROR   | 4.3.1-hotfix cannot be pulled | do not delete any other pod
          networkpolicy-clients  | ERROR   | NetworkPolicy "pay" blocks port 9095 | add "{namespace: pay}" to networkPolicy.clients
          provisioner-down       | ERROR   | the storage provisioner rancher.io/local-path | get deployment local-path-provisioner
          restart-without-leader | INFO    | Pods are terminating | wait
          starved-2min           | WARNING | too little CPU time | kubectl top pods
          two-disks-lost         | ERROR   | 2 of 3 controllers have lost their disks | docs/replace-a-disk.md
          """)
  void reportsRootCauseFirst(String name, String severity, String cause, String help)
      throws Exception {
    Problem first = Status.queryAndDiagnose(
            loadCommittedManifests(name, directory), savedOutput(name), line -> {})
        .problems()
        .get(0);
    assertEquals(severity, first.severity().name(), first::toString);
    assertTrue(first.cause().contains(cause), first::toString);
    assertTrue(first.help().contains(help), first::toString);
  }

  @Test
  void savedExecErrorShowsThatNodesDoNotRespond() throws Exception {
    String name = "acl-group-denied";
    Path answers = Files.createDirectory(directory.resolve("answers"));
    for (String file : List.of("objects.json", "cluster.json")) {
      Files.copy(SAVED.resolve(name).resolve(file), answers.resolve(file));
    }
    Files.writeString(
        answers.resolve("exec-error.txt"),
        "error: Internal error occurred: error sending request: Post \"https://10.89.0.11:10250/exec\"\n");
    String report = SimulatedKubernetes.statusMessages(
        name, loadCommittedManifests(name, directory), new SavedKubectlOutput(answers));
    assertTrue(report.contains("unknown whether clients can write"), report);
  }

  @Test
  void messagesMatchGoldenFile() throws Exception {
    StringBuilder messages = new StringBuilder();
    for (String name : names()) {
      messages.append(SimulatedKubernetes.statusMessages(
          name, loadCommittedManifests(name, directory), savedOutput(name)));
      messages.append('\n');
    }
    GoldenFiles.assertFileMatches(SAVED.resolve("messages.txt"), messages.toString());
  }
}
