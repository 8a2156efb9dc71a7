package io.github.kafkak3s.node.format;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.format.FormatPermission.Reason;
import io.github.kafkak3s.node.format.HandshakeReply.DiskState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The format guard: waits until a controller may safely format its empty disk.
 *
 * <p>If two of three voters formatted their disks, they could elect a leader between them and erase
 * the cluster's metadata. Formatting is therefore allowed in only three cases:
 *
 * <ol>
 *   <li>All controllers have empty disks at the same time ({@link NewClusterCheck}).
 *   <li>The other voters are running and no longer depend on the lost disk ({@link RunningQuorum}).
 *   <li>An administrator has created the file {@code may-format} ({@link FormatPermission}).
 * </ol>
 *
 * <p>A controller that has permission still waits until a majority of the controllers have
 * permission or are running. Otherwise it would stop reporting an empty disk before the others
 * could confirm that all disks are empty.
 */
public final class FormatGuard {
  static final String METADATA_LOG_DIRECTORY = "__cluster_metadata-0";
  private static final long PAUSE_MILLIS = 500;

  /**
   * How long a controller waits for the remaining controllers to get permission to format their
   * disks, once a majority has that permission.
   */
  private static final long MINORITY_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How long a controller waits before its log messages start to refer to the runbook. */
  private static final long RUNBOOK_HINT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final NodeProperties file;
  private final Path policy;
  private final Path disk;
  private final FormatPermission permission;
  private final ControllerHandshake port;
  private final RunningQuorum quorum;
  private final long start = System.nanoTime();
  private String lastMessage = "";

  public FormatGuard(Path file, Path policy) throws IOException {
    this.file = new NodeProperties(file);
    this.policy = policy;
    this.disk = this.file.logDirectories().get(0);
    this.permission = new FormatPermission(disk);
    this.port = new ControllerHandshake(this.file.otherControllerAddresses());
    this.quorum = new RunningQuorum(this.file);
  }

  /** Returns once the disk may be formatted. */
  public void awaitFormatPermission() throws InterruptedException, IOException {
    Files.createDirectories(disk);
    port.startListening(file.bindAddress(), file.controllerAddress(), this::diskState);
    Map<String, HandshakeReply> before = Map.of();
    Map<String, HandshakeReply> now = port.queryOtherControllers();
    while (!mayFormatNow(now)) {
      List<String> running = runningControllerAddresses(now);
      if (running.isEmpty()) {
        tryToFormNewCluster(before, now);
      } else {
        tryRejoin(running, now);
      }
      Thread.sleep(PAUSE_MILLIS);
      before = now;
      now = port.queryOtherControllers();
    }
    awaitMajority();
    Optional<VoterIdentity> identity = permission.identity();
    if (identity.isPresent()) {
      VoterDiskFormatter.format(file, identity.get());
    }
    // Create the metadata directory to mark the disk as formatted. Then delete the may-format file,
    // which must be gone before this controller votes for the first time.
    Files.createDirectories(disk.resolve(METADATA_LOG_DIRECTORY));
    permission.delete();
  }

  /**
   * Returns whether this controller may format its disk now. For an original voter of a scaled-up
   * quorum, the {@code may-format} file alone is not enough, because with its old voter list the
   * node would elect itself. That node also needs a {@link VoterIdentity}, unless no other
   * controller has metadata.
   */
  private boolean mayFormatNow(Map<String, HandshakeReply> answers) throws IOException {
    return permission.exists()
        && (!file.isOriginalVoterOfScaledUpQuorum()
            || permission.identity().isPresent()
            || permission.hasReason(Reason.NEW_CLUSTER)
            || answers.values().stream().allMatch(HandshakeReply::isUnformatted));
  }

  private void tryRejoin(List<String> runningAddresses, Map<String, HandshakeReply> answers)
      throws IOException {
    RejoinCheck check = quorum.checkRejoinSafety(runningAddresses);
    if (check.outcome() == RejoinCheck.Outcome.SAFE) {
      grantFormatPermission(Reason.QUORUM_CAUGHT_UP, quorum.findVoterIdentity());
    } else if (file.isOriginalVoterOfScaledUpQuorum() && permission.isBlank()) {
      grantFormatPermission(
          Reason.ADMINISTRATOR, Optional.of(quorum.identityWithoutLeader(runningAddresses.get(0))));
    } else {
      logWaitReason("has an empty disk, and waits until " + check.pendingCondition(), answers);
    }
  }

  private void tryToFormNewCluster(
      Map<String, HandshakeReply> previousAnswers, Map<String, HandshakeReply> currentAnswers)
      throws IOException {
    boolean mayBootstrap = Files.readAllLines(policy).contains("bootstrap=true");
    switch (NewClusterCheck.evaluate(diskState(), mayBootstrap, previousAnswers, currentAnswers)) {
      case SAFE:
        grantFormatPermission(Reason.NEW_CLUSTER, Optional.empty());
        break;
      case CONTROLLER_MAY_HAVE_METADATA:
        logWaitReason("has an empty disk, and waits until all controllers answer", currentAnswers);
        break;
      case RECORDS_EXIST:
        logWaitReason(
            "cannot form a new cluster: disks hold records of a lost one", currentAnswers);
        break;
      case BOOTSTRAP_DISABLED:
        logWaitReason(
            "cannot form a new cluster: all controllers have empty disks, but bootstrap is false",
            currentAnswers);
        break;
      case UNCONFIRMED:
        break;
    }
  }

  private void awaitMajority() throws InterruptedException {
    int majority = (file.otherControllerAddresses().size() + 1) / 2 + 1;
    long end = 0;
    while (true) {
      Map<String, HandshakeReply> now = port.queryOtherControllers();
      long permitted = now.values().stream()
          .filter(each -> each.disk() == DiskState.PERMITTED)
          .count();
      int running = runningControllerAddresses(now).size();
      if (1 + permitted + running >= majority) {
        end = end == 0 ? System.nanoTime() + MINORITY_WAIT_NANOS : end;
        if (running > 0 || permitted == now.size() || System.nanoTime() > end) {
          // Keep answering handshakes briefly, so that the other controllers also see that this
          // controller may format its disk.
          Thread.sleep(running > 0 ? 0 : 2 * PAUSE_MILLIS);
          return;
        }
      }
      logWaitReason("may format its disk, and waits until most controllers may", now);
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private List<String> runningControllerAddresses(Map<String, HandshakeReply> answers) {
    List<String> running = new ArrayList<>();
    file.otherControllerAddresses().forEach((pod, address) -> {
      if (answers.get(pod).disk() == DiskState.RUNNING) {
        running.add(address);
      }
    });
    return running;
  }

  /** Returns the state of this controller's disks. */
  private DiskState diskState() {
    if (permission.exists()) {
      return DiskState.PERMITTED;
    }
    for (Path directory : file.logDirectories()) {
      if (Files.isDirectory(directory)) {
        try (DirectoryStream<Path> partitions = Files.newDirectoryStream(directory, "*-[0-9]*")) {
          if (partitions.iterator().hasNext()) {
            return DiskState.LOST;
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return DiskState.EMPTY;
  }

  private void grantFormatPermission(Reason reason, Optional<VoterIdentity> identity)
      throws IOException {
    System.out.println(file.pod() + " formats its disk: " + reason.text() + ".");
    permission.grant(reason, identity);
  }

  /**
   * Logs why this controller is waiting, together with the other controllers' states. Does not
   * repeat an unchanged message. The {@code status} goal recognizes these messages in the pod's
   * log, including those of released jars, so do not reword them.
   */
  private void logWaitReason(String reason, Map<String, HandshakeReply> answers) {
    StringBuilder text = new StringBuilder(file.pod() + " " + reason + ".");
    answers.forEach(
        (pod, answer) -> text.append(' ').append(pod).append(' ').append(answer).append('.'));
    if (System.nanoTime() - start > RUNBOOK_HINT_NANOS) {
      text.append(" If this does not change, see docs/replace-a-disk.md.");
    }
    if (!text.toString().equals(lastMessage)) {
      lastMessage = text.toString();
      System.out.println(lastMessage);
    }
  }
}
