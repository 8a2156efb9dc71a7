package io.github.kafkak3s.node;

import io.github.kafkak3s.node.Answer.Disk;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Security;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Waits until a controller may format its empty disk. Two empty voters of three would elect each
 * other and erase the cluster, so it may only
 *
 * <ol>
 *   <li>where all controllers have empty disks at the same time: this is a new cluster;
 *   <li>where the others run and need nothing from the lost disk any more ({@link RunningQuorum});
 *   <li>where a person has made the file {@code may-format} beside the metadata.
 * </ol>
 *
 * <p>The permission is kept in that file until the disk is formatted. It does not expire: a
 * controller that is not formatted neither votes nor acknowledges, like one that is slow. It is
 * used once a majority has it or runs, since the others could not find all disks empty otherwise.
 */
public final class EmptyDisk {
  private static final String PERMISSION = "may-format";
  private static final String METADATA = "__cluster_metadata-0";
  private static final String NEW_CLUSTER =
      "all controllers have empty disks: this is a new cluster";
  private static final long PAUSE_MILLIS = 500;

  /** How long a controller that may format its disk lets others find all disks empty. */
  private static final long HELP_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** From when on controllers that wait for each other need a person. */
  private static final long START_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ControllerFile file;
  private final Path policy;
  private final Path disk;
  private final Path permission;
  private final ControllerPort port;
  private final RunningQuorum quorum;
  private final long start = System.nanoTime();
  private String said = "";

  private EmptyDisk(Path file, Path policy) throws IOException {
    this.file = new ControllerFile(file);
    this.policy = policy;
    this.disk = this.file.directories().get(0);
    this.permission = disk.resolve(PERMISSION);
    this.port = new ControllerPort(this.file.others());
    this.quorum = new RunningQuorum(this.file);
  }

  /**
   * Returns once the disk may be formatted.
   *
   * @param arguments the properties file of the controller, and the policy, which holds
   *     {@code bootstrap=true} where a new cluster may form
   */
  public static void main(String[] arguments) throws Exception {
    PrintStream errors = System.err;
    // Kafka's client logs each attempt there.
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    try {
      new EmptyDisk(Path.of(arguments[0]), Path.of(arguments[1])).await();
    } catch (IOException | RuntimeException e) {
      e.printStackTrace(errors);
      System.exit(1);
    }
    System.exit(0);
  }

  private void await() throws InterruptedException, IOException {
    Files.createDirectories(disk);
    port.open(file.bindAddress(), file.address(), this::state);
    Map<String, Answer> before = Map.of();
    Map<String, Answer> now = port.askOthers();
    while (!isPermitted(now)) {
      decide(before, now);
      Thread.sleep(PAUSE_MILLIS);
      before = now;
      now = port.askOthers();
    }
    awaitMajority();
    List<String> identity = identity();
    if (!identity.isEmpty()) {
      VoterDisk.format(file, identity.get(0), identity.get(1));
    }
    // From now on it counts as formatted: the permission must not outlive the first vote.
    Files.createDirectories(disk.resolve(METADATA));
    Files.delete(permission);
  }

  /**
   * Returns whether there is a permission that can be used. In a quorum that has grown, a node that
   * knows the first voters alone would elect itself: it needs an identity, unless no other
   * controller has metadata.
   */
  private boolean isPermitted(Map<String, Answer> now) throws IOException {
    return Files.exists(permission)
        && (!file.hasGrown()
            || !identity().isEmpty()
            || Files.readAllLines(permission).contains(NEW_CLUSTER)
            || now.values().stream().allMatch(Answer::isUnformatted));
  }

  /** Returns the cluster id and the voters of {@link RunningQuorum#identity}. */
  private List<String> identity() throws IOException {
    List<String> lines = Files.readAllLines(permission);
    return lines.size() < 3 ? List.of() : lines.subList(1, 3);
  }

  private void decide(Map<String, Answer> before, Map<String, Answer> now) throws IOException {
    Collection<Answer> answers = now.values();
    List<String> running = running(now);
    if (!running.isEmpty()) {
      String obstacle = quorum.obstacle(running);
      if (obstacle.isEmpty()) {
        permit("the other controllers run and have all metadata", quorum.identity());
      } else if (file.hasGrown() && Files.exists(permission) && Files.size(permission) == 0) {
        permit("a person has allowed it", quorum.identityWithoutLeader(running.get(0)));
      } else {
        say("has an empty disk, and waits until " + obstacle, now);
      }
    } else if (answers.stream().anyMatch(answer -> answer.disk() == Disk.UNKNOWN)) {
      say("has an empty disk, and waits until all controllers answer", now);
    } else if (state() == Disk.LOST
        || answers.stream().anyMatch(each -> each.disk() == Disk.LOST)) {
      say("cannot form a new cluster: disks hold records of a lost one", now);
    } else if (!Files.readAllLines(policy).contains("bootstrap=true")) {
      say(
          "cannot form a new cluster: all controllers have empty disks, but bootstrap is false",
          now);
    } else if (now.entrySet().stream()
        .allMatch(each -> each.getValue().isOfSameProcess(before.get(each.getKey())))) {
      // Between both rounds there was a moment at which all disks were empty.
      permit(NEW_CLUSTER, List.of());
    }
  }

  private void awaitMajority() throws InterruptedException {
    int majority = (file.others().size() + 1) / 2 + 1;
    long end = 0;
    while (true) {
      Map<String, Answer> now = port.askOthers();
      long permitted =
          now.values().stream().filter(each -> each.disk() == Disk.PERMITTED).count();
      int running = running(now).size();
      if (1 + permitted + running >= majority) {
        end = end == 0 ? System.nanoTime() + HELP_NANOS : end;
        if (running > 0 || permitted == now.size() || System.nanoTime() > end) {
          // The others are to see this permission, too.
          Thread.sleep(running > 0 ? 0 : 2 * PAUSE_MILLIS);
          return;
        }
      }
      say("may format its disk, and waits until most controllers may", now);
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private List<String> running(Map<String, Answer> answers) {
    List<String> running = new ArrayList<>();
    file.others().forEach((pod, address) -> {
      if (answers.get(pod).disk() == Disk.RUNNING) {
        running.add(address);
      }
    });
    return running;
  }

  /** Returns what is on the disks of this node. */
  private Disk state() {
    if (Files.exists(permission)) {
      return Disk.PERMITTED;
    }
    for (Path directory : file.directories()) {
      if (Files.isDirectory(directory)) {
        try (DirectoryStream<Path> partitions = Files.newDirectoryStream(directory, "*-[0-9]*")) {
          if (partitions.iterator().hasNext()) {
            return Disk.LOST;
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return Disk.EMPTY;
  }

  private void permit(String why, List<String> identity) throws IOException {
    System.out.println(file.pod() + " formats its disk: " + why + ".");
    List<String> lines = new ArrayList<>(List.of(why));
    lines.addAll(identity);
    Path whole = Files.write(disk.resolve(PERMISSION + ".part"), lines);
    Files.move(whole, permission, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Prints what is missing when it changes. */
  private void say(String what, Map<String, Answer> answers) {
    StringBuilder text = new StringBuilder(file.pod() + " " + what + ".");
    answers.forEach(
        (pod, answer) -> text.append(' ').append(pod).append(' ').append(answer).append('.'));
    if (System.nanoTime() - start > START_NANOS) {
      text.append(" If this does not change, see docs/replace-a-disk.md.");
    }
    if (!text.toString().equals(said)) {
      said = text.toString();
      System.out.println(said);
    }
  }
}
