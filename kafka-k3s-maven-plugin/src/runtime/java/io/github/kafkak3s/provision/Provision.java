package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Applies a desired state to a running cluster, and changes only what differs.
 *
 * <p>It waits for the cluster as long as it takes. Each round compares again, so that it sees
 * changes of others, and those that were made although the request timed out.
 */
public final class Provision {
  /** The exit code if the cluster matches the desired state. */
  private static final int DONE = 0;

  /** The exit code if a later run may succeed. */
  private static final int NOT_YET = 1;

  /** The exit code if the desired state has to be corrected first. */
  private static final int IMPOSSIBLE = 2;

  private static final long TIMEOUT = TimeUnit.MINUTES.toNanos(15);
  private static final int CONNECT_MILLIS = 10_000;
  private static final long PAUSE_MILLIS = 3_000;
  private static final String MIN_ISR = "min.insync.replicas";

  /** Kinds of topics that get more replicas when the cluster grows. */
  private static final String REPLICATE = "replicate";

  private final DesiredState state;
  private final Properties client;
  private final Path passwords;
  private final String userServers;
  private final PrintStream out;
  private final Set<String> said = new HashSet<>();
  private final QuorumGrowth quorum;
  private final ReplicaGrowth replicas;

  private Provision(String[] arguments, Properties client, PrintStream out) throws IOException {
    this.state = new DesiredState(Path.of(arguments[0]));
    this.client = client;
    this.passwords = arguments.length > 2 ? Path.of(arguments[2]) : null;
    this.userServers = arguments.length > 3 ? arguments[3] : null;
    this.out = out;
    this.quorum = new QuorumGrowth(state.of("controller"), out);
    this.replicas = new ReplicaGrowth(state.of("topic"), state.of(REPLICATE), out);
  }

  /**
   * Runs until the cluster matches the desired state, or cannot.
   *
   * @param arguments the file or directory of the desired state, and the properties of the client;
   *     if users have passwords, a directory with a file for each, and their bootstrap servers
   */
  public static void main(String[] arguments) {
    PrintStream errors = System.err;
    // Kafka's client logs each attempt to connect there.
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    int exit = NOT_YET;
    try {
      exit = run(arguments, System.out);
    } catch (IOException | InterruptedException | RuntimeException e) {
      e.printStackTrace(errors);
    }
    System.exit(exit);
  }

  /** Does the same in this process, prints to a stream and returns the exit code. */
  public static int run(String[] arguments, PrintStream out)
      throws IOException, InterruptedException {
    Properties client = new Properties();
    try (Reader reader = Files.newBufferedReader(Path.of(arguments[1]))) {
      client.load(reader);
    }
    return new Provision(arguments, client, out).run();
  }

  private int run() throws InterruptedException, IOException {
    Set<String> failedBefore = Set.of();
    long end = 0;
    while (true) {
      try (Admin admin = Admin.create(client)) {
        connect(admin);
        String waiting = quorum.next(admin);
        if (!waiting.isEmpty()) {
          say(waiting, waiting);
          Thread.sleep(PAUSE_MILLIS);
          continue;
        }
        Map<String, Integer> lacking = replicas.lacking(admin);
        Changes changes = compare(admin, lacking);
        Map<String, Throwable> failed = changes.make(out);
        // Another run may have been faster: only what fails again has failed.
        boolean isFinal = false;
        for (Map.Entry<String, Throwable> change : failed.entrySet()) {
          isFinal |= failedBefore.contains(change.getKey())
              && !mayPass(change)
              && !isMadeByOthers(change.getValue());
        }
        for (Map.Entry<String, Throwable> change : failed.entrySet()) {
          if (isFinal || mayPass(change)) {
            String text = (isFinal ? "failed: " : "waiting: ") + change.getKey() + ": "
                + reason(change.getValue());
            say(text, text);
          }
        }
        if (!lacking.isEmpty() && (failed.isEmpty() || isFinal)) {
          replicas.grow(admin);
          said.clear(); // Failures are to be the last lines, too.
          continue; // What had to wait for the replicas differs now.
        }
        if (failed.isEmpty()) {
          return end(changes.impossible());
        }
        end = end == 0 ? System.nanoTime() + TIMEOUT : end;
        if (isFinal || System.nanoTime() > end) {
          changes.impossible().forEach(out::println);
          return isFinal ? IMPOSSIBLE : NOT_YET;
        }
        failedBefore = failed.keySet();
      } catch (ExecutionException | KafkaException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        // The message of a timeout differs each time.
        say(cause.getClass().getName(), "waiting for the cluster: " + reason(cause));
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** Prints what is left to the user: the last lines of the log become the container's status. */
  private int end(List<String> impossible) {
    List<String> left = new ArrayList<>(impossible);
    if (!replicas.tooLarge().isEmpty()) {
      left.add("The disks have no room for more replicas of these topics: "
          + String.join(", ", replicas.tooLarge()) + ". Give the brokers larger disks.");
    }
    if (left.isEmpty()) {
      out.println("The cluster matches the declared state.");
      return DONE;
    }
    out.println("Everything is applied, except:");
    left.forEach(out::println);
    return impossible.isEmpty() ? NOT_YET : IMPOSSIBLE;
  }

  private static void connect(Admin admin) throws ExecutionException, InterruptedException {
    admin
        .describeCluster(new DescribeClusterOptions().timeoutMs(CONNECT_MILLIS))
        .nodes()
        .get();
  }

  private Changes compare(Admin admin, Map<String, Integer> lacking)
      throws ExecutionException, InterruptedException, IOException {
    Changes changes = new Changes();
    String minIsr = compareDefaults(admin, changes, !lacking.isEmpty());
    new TopicChanges(admin, changes, lacking, minIsr).compare(state.of("topic"));
    if (lacking.isEmpty()) {
      compareOwnTopics(admin, changes);
    }
    compareUsers(admin, changes);
    new FeatureChanges(admin, changes).compare(state.options("feature"));
    return changes;
  }

  private void compareUsers(Admin admin, Changes changes)
      throws ExecutionException, InterruptedException, IOException {
    List<Item> users = state.of("user");
    if (users.isEmpty()) {
      return;
    }
    boolean byCertificate = state.of("login").get(0).name().equals("mutual-tls");
    UserChanges ofUsers = new UserChanges(admin, changes, client, byCertificate);
    if (passwords != null) {
      ofUsers.comparePasswords(users, passwords, userServers);
    }
    ofUsers.compareQuotas(users);
    new PermissionChanges(admin, changes, byCertificate)
        .compare(users, state.of("allow"), state.of("deny"));
  }

  /** Compares options of Kafka's own topics, which were made when there were fewer brokers. */
  private void compareOwnTopics(Admin admin, Changes changes)
      throws ExecutionException, InterruptedException {
    Set<String> topics =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    for (Item topic : state.of(REPLICATE)) {
      String minIsr = topic.options().get(MIN_ISR);
      if (minIsr != null && topics.contains(topic.name())) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
        Map<String, String> have = OptionChanges.set(config, ConfigSource.DYNAMIC_TOPIC_CONFIG);
        have.keySet().retainAll(Set.of(MIN_ISR));
        new OptionChanges(admin, changes)
            .compare(resource, "topic " + topic.name(), Map.of(MIN_ISR, minIsr), have);
      }
    }
  }

  /**
   * Compares the declared options that all brokers share; others stay.
   *
   * @param isGrowing whether topics lack replicas: then fewer of them must be enough for a write
   * @return {@code min.insync.replicas}
   */
  private String compareDefaults(Admin admin, Changes changes, boolean isGrowing)
      throws ExecutionException, InterruptedException {
    ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    Config config = admin.describeConfigs(List.of(brokers)).all().get().get(brokers);
    Map<String, String> have =
        OptionChanges.set(config, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    Map<String, String> want = state.options("default");
    have.keySet().retainAll(want.keySet());
    if (isGrowing && !state.of(REPLICATE).isEmpty()) {
      want.put(MIN_ISR, have.getOrDefault(MIN_ISR, "1"));
    }
    new OptionChanges(admin, changes).compare(brokers, "all brokers", want, have);
    return want.getOrDefault(MIN_ISR, "1");
  }

  /**
   * Returns whether a change that has failed twice may still succeed: brokers register one by one,
   * ACLs need an active controller that has restarted with an authorizer, and a feature is refused
   * until every node supports it.
   */
  private static boolean mayPass(Map.Entry<String, Throwable> change) {
    return change.getValue() instanceof RetriableException
        || change.getValue() instanceof InvalidReplicationFactorException
        || change.getValue() instanceof SecurityDisabledException
        || change.getKey().startsWith(FeatureChanges.TEXT);
  }

  /**
   * Returns whether another run has made a change that the broker which answers the comparison does
   * not know of yet.
   */
  private static boolean isMadeByOthers(Throwable error) {
    return error instanceof TopicExistsException || error instanceof InvalidPartitionsException;
  }

  /**
   * Returns the messages of an error and its causes: the innermost one of TLS is the useful one.
   */
  private static String reason(Throwable error) {
    StringBuilder text = new StringBuilder(String.valueOf(error.getMessage()));
    for (Throwable cause = error.getCause(); cause != null; cause = cause.getCause()) {
      if (cause.getMessage() != null && text.indexOf(cause.getMessage()) < 0) {
        text.append(": ").append(cause.getMessage());
      }
    }
    return text.toString();
  }

  /** Prints a text unless one about the same was printed before. */
  private void say(String about, String text) {
    if (said.add(about)) {
      out.println(text);
    }
  }
}
