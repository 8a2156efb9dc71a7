package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.ApiServerErrors;
import io.github.kafkak3s.operations.status.advice.AuthorizerErrors;
import io.github.kafkak3s.operations.status.advice.DiskDeletion;
import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.ErrorTable;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.advice.KnownError;
import io.github.kafkak3s.operations.status.advice.KubeletErrors;
import io.github.kafkak3s.operations.status.advice.NodePressureErrors;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.advice.ProbeErrors;
import io.github.kafkak3s.operations.status.advice.RegistryErrors;
import io.github.kafkak3s.operations.status.advice.SchedulerErrors;
import io.github.kafkak3s.operations.status.collect.ClusterCollector;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.io.BufferedReader;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that no help of {@code status} endangers records. {@code tools/advice-audit.md} lists the
 * advice.
 */
class DataSafetyTest {
  private static final String LOG_DIRECTORY = "/var/lib/kafka/data/kraft";

  private static final List<String> DATA_PATHS = Stream.of(
          "",
          "/meta.properties",
          "/.lock",
          "/__cluster_metadata-0/00000000000000000000.log",
          "/__cluster_metadata-0/leader-epoch-checkpoint",
          "/orders-0/00000000000000000000.index",
          "/orders-0/partition.metadata",
          "/orders-0/leader-epoch-checkpoint",
          "/certificates-0/00000000000000000000.log",
          "/replication-offset-checkpoint",
          "/../other/file")
      .map(LOG_DIRECTORY::concat)
      .toList();

  /** Matches advice that hides, deletes or overwrites files without a further step. */
  private static final Pattern DIRECT_DAMAGE = Pattern.compile(
      "(?im)mounts? an emptyDir|mount it at|delete (pvc|pv) |^(remove|overwrite) (/|this file|the damaged file)|^run \"?kafka-storage format");

  /** Matches the words of advice that may affect data. */
  private static final Pattern DATA_VERB = Pattern.compile(
      "(?i)\\b(mounts? an|delete|replace|format|reformat|overwrite|rmdir|fsck|discard)\\b|remove (the damaged file|the finalizer)");

  private static CommittedManifests threeBrokers;
  private static CommittedManifests oneBroker;

  @BeforeAll
  static void compileBundles() throws Exception {
    threeBrokers = SimulatedStates.loadCommittedManifests("smallest");
    oneBroker = SimulatedStates.loadCommittedManifests("single");
  }

  /**
   * A new message that touches data fails this test. Check its advice against the page, and then
   * add it to the list by hand.
   */
  @Test
  void everyMessageThatTouchesDataIsReviewed() throws Exception {
    StatusContext context = contextOf(oneBroker);
    Set<String> found = new TreeSet<>();
    for (Class<?> messages : StatusSources.classes("Messages")) {
      for (Method method : messages.getDeclaredMethods()) {
        if (method.getReturnType() == Problem.class && touchesData(sampleOf(method, context))) {
          found.add(messages.getSimpleName() + "." + method.getName());
        }
      }
    }
    ErrorContext error = new ErrorContext(
        context,
        context.kafkaPods().get(0),
        "kafka",
        "/opt/gc.log: Read-only file system",
        "MESSAGE");
    Stream.of(
            KafkaErrors.TABLE,
            KubeletErrors.TABLE,
            RegistryErrors.TABLE,
            SchedulerErrors.NODE_STATES,
            SchedulerErrors.TABLE,
            ProbeErrors.TABLE)
        .forEach(table -> found.addAll(causesThatTouchData(table, error)));
    Stream.of(ApiServerErrors.TABLE, NodePressureErrors.TABLE, AuthorizerErrors.TABLE)
        .forEach(table -> found.addAll(causesThatTouchData(table, new Advice(context))));
    assertEquals(
        Files.readString(CaseFiles.groupDirectory("status").resolve("reviewed-advice.txt")),
        String.join("\n", found) + "\n");
  }

  private static Problem sampleOf(Method message, StatusContext context)
      throws ReflectiveOperationException {
    Map<Class<?>, Object> samples = Map.of(
        StatusContext.class,
        context,
        String.class,
        "X",
        int.class,
        1,
        boolean.class,
        true,
        List.class,
        List.of("X"));
    message.setAccessible(true);
    return (Problem) message.invoke(
        null, Stream.of(message.getParameterTypes()).map(samples::get).toArray());
  }

  private static <C> List<String> causesThatTouchData(ErrorTable<C> table, C context) {
    return table.entries().stream()
        .map(entry -> entry.problem().apply(context, new KnownError.Match(List.of("$1", "$2"))))
        .filter(DataSafetyTest::touchesData)
        .map(problem -> problem.cause().strip())
        .toList();
  }

  private static boolean touchesData(Problem problem) {
    return DATA_VERB.matcher(problem.help()).find();
  }

  /** An error of the operating system says nothing about the content of the file that it names. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Read-only file system",
        "Input/output error",
        "No space left on device",
        "Permission denied",
        "Operation not permitted",
        "Too many open files",
        "Stale file handle",
        "Structure needs cleaning",
        "Device or resource busy"
      })
  void systemErrorOnDataPathNeverLeadsToDamage(String error) throws Exception {
    List<String> harmful = new ArrayList<>();
    StatusContext context = contextOf(oneBroker);
    for (String path : DATA_PATHS) {
      for (String form : List.of(
          "FileSystemException: %s: %s",
          "FileNotFoundException: %s (%s)",
          "Error while writing to checkpoint file %s, because of %s",
          "/opt/start.sh: line 3: cannot create '%s': %s")) {
        collectHarmfulHelp(context, form.formatted(path, error), harmful);
      }
    }
    assertEquals(List.of(), harmful);
  }

  /** Feeds every known Kafka error, with a file of records before and after it. */
  @Test
  void noKnownErrorAboutRecordsLeadsToDamage() throws Exception {
    String file = LOG_DIRECTORY + "/orders-0/00000000000000000000.log";
    List<String> harmful = new ArrayList<>();
    StatusContext context = contextOf(oneBroker);
    for (KnownError<ErrorContext> error : KafkaErrors.TABLE.entries()) {
      Pattern sign = error.pattern();
      List<String> messages = exampleMessages().filter(sign.asPredicate()).toList();
      assertFalse(messages.isEmpty(), "add an example for " + sign);
      for (String message : messages) {
        // These two entries advise changing the file that the message names, which holds no
        // records.
        if (!message.matches(".*(-checkpoint|partition\\.metadata)].*")) {
          collectHarmfulHelp(context, file + ": " + message, harmful);
          collectHarmfulHelp(context, message + " " + file, harmful);
        }
      }
    }
    assertEquals(List.of(), harmful);
  }

  private static Stream<String> exampleMessages() {
    return """
        No space left on device
        Kafka needs more free inodes in DIR
        a fault occurred in a recent unsafe memory access operation
        Read-only file system
        ReadOnlyFileSystemException
        IOException : algid parse error, not a sequence
        Shutdown broker because all log dirs in DIR have failed
        AccessDeniedException
        Too many open files
        Shutting down because the disk of dev-0 has not completed a write for 21 s.
        Invalid cluster.id in: DIR/meta.properties. Expected a, but read b
        INCONSISTENT_CLUSTER_ID
        Error loading metadata log record: NullPointerException
        ReplicaKey(id=1, directoryId=a) doesn't match the local key (OptionalInt[1], b)
        DUPLICATE_BROKER_REGISTRATION
        Stored node id 1 doesn't match previous node id 0 in DIR/meta.properties
        Configured node.id 0 doesn't match stored node.id 1 in meta.properties
        dev-0 cannot form a new cluster: disks hold records of a lost one
        dev-0 has an empty metadata disk
        The agent was holding dev-0 back, because its start could erase records.
        dev-0 has a disk with records of another installation: DIR/meta.properties. To take them over
        No readable meta.properties files found
        Malformed line in checkpoint file [DIR/orders-0/leader-epoch-checkpoint]: ?
        Malformed line in checkpoint file [DIR/orders-0/partition.metadata]: ?
        File ended prematurely
        Record is corrupt (stored crc = 1, computed crc = 2)
        OutOfMemoryError: Map failed
        OutOfMemoryError: Java heap space
        Cannot allocate memory
        exec format error
        CLUSTER_ID is required
        Path DIR does not exist
        error when initializing the VerificationKeyResolver
        Expected to be Follower, but the current state is UnattachedState(voters=[])
        Failed to acquire lock on file .lock in DIR
        Cannot assign requested address
        Address already in use
        MetadataParseException
        Found directory DIR/lost+found
        NotAfter: Sun Dec 20 18:30:00 UTC 2026
        NotBefore: Mon Dec 21 18:30:00 UTC 2026
        PKIX path building failed
        No name matching dev-0 found
        validity check failed
        alert: decrypt_error
        SSL handshake failed
        Failed to load keystore DIR/store.jks
        Authentication failed
        UnknownHostException
        Connection could not be established
        timed out before sending the request
        ClassNotFoundException: a.B
        Error opening zip file or JAR manifest missing : DIR/agent.jar
        Unrecognized VM option
        Invalid maximum heap size
        Invalid value DIR for configuration log.dirs
        """.replace("DIR", LOG_DIRECTORY).lines();
  }

  private static void collectHarmfulHelp(
      StatusContext context, String message, List<String> harmful) {
    CLibrary.inBothWordings(message)
        .flatMap(text -> diagnose(context, text).stream())
        .filter(problem -> DIRECT_DAMAGE.matcher(problem.help()).find())
        .forEach(problem -> harmful.add(message + " -> " + problem.help()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      FileSystemException: /var/lib/kafka/data/kraft/__cluster_metadata-0/0.log: Read-only file system | The data volume has become read-only
      FileNotFoundException: /var/lib/kafka/data/kraft/.lock (Read-only file system)                   | The data volume has become read-only
      /var/lib/kafka/data/kraft/t-0/partition.metadata: Read-only file system                          | The data volume has become read-only
      mkdir: cannot create directory '/opt/../var/lib/kafka/data/new': Read-only file system           | The data volume has become read-only
      IOException: Read-only file system                                                               | The container cannot write a file
      /opt/start.sh: line 3: meta.properties: Read-only file system                                    | The container cannot write a file
      touch: /var/lib/kafka/file: Read-only file system                                                | The container cannot write a file
      Error opening log file '/opt/kafka/logs/gc.log': Read-only file system                            | The container cannot write /opt/kafka/logs/gc.log
      """)
  void advisesEmptyDirOnlyForPathThatHoldsNoData(String message, String cause) throws Exception {
    Problem problem = diagnose(contextOf(oneBroker), message).get(0);
    assertTrue(problem.cause().startsWith(cause), problem::toString);
    assertEquals(cause.contains("gc.log"), problem.help().contains("emptyDir"), problem::toString);
  }

  /**
   * The change that makes the manifests match a disk is one that {@code generate} refuses by
   * default.
   */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      Invalid cluster.id in: /d/meta.properties. Expected NEW, but read OLD | set clusterId to OLD in kafka.yaml | KK9502
      Expected the cluster ID to be NEW, but the stored one was OLD         | set clusterId to OLD in kafka.yaml | KK9502
      Stored node id 7 doesn't match previous node id 0 in /d              | set the node pool's firstNodeId to 7 | KK9503
      Configured node.id 0 doesn't match stored node.id 7 in meta.properties | set the node pool's firstNodeId to 7 | KK9503
      dev-0 has a disk with records of another installation: /d/meta.properties. To | docs/taking-over-disks.md | KK9506
      AccessDeniedException: /var/lib/kafka/data/kraft/.lock                | set the node pool's runAsUser | KK9506
      """)
  void namesFieldAndAcceptOptionForIdentityOnDisk(String message, String edit, String rule)
      throws Exception {
    String help = diagnose(contextOf(oneBroker), message).get(0).help();
    assertTrue(help.contains(edit), help);
    assertTrue(Pattern.compile("-Dkafka-k3s\\.accept=\\S*" + rule).matcher(help).find(), help);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Invalid cluster.id in: /d/meta.properties. Expected NEW, but read OLD",
        "Stored node id 7 doesn't match previous node id 0 in /d"
      })
  void keepsIdentityThatOtherPodsRunWith(String message) throws Exception {
    String help = diagnose(contextOf(threeBrokers), message).get(0).help();
    assertTrue(help.matches("(?s)(keep the disk, and )?do not change the .*"), help);
    assertFalse(help.contains("kafka-k3s.accept"), help);
  }

  /**
   * Runs every simulated failure on a cluster whose only broker has the only copy of every record.
   */
  @Test
  void neverPrintsCommandThatDeletesTheOnlyDisk() throws Exception {
    List<String> harmful = new ArrayList<>();
    int failures = 0;
    for (YamlNode state : SimulatedStates.loadStates()) {
      if (!state.textAt("bundle").isEmpty()
          || state.textAt("log").isEmpty()
          || state.at("kafka") == null) {
        continue;
      }
      for (String pvc : List.of("{}", "{deletionTimestamp: '2026-12-20T18:40:00Z'}")) {
        YamlNode crash = YamlNodes.parse("""
            {kafka: {restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}},
             log: %s, changes: {PersistentVolumeClaim/*: {metadata: %s}}}""".formatted(quote(state.textAt("log")), pvc));
        String help = new SimulatedKubernetes(oneBroker, crash)
            .problems().stream().map(Problem::help).collect(Collectors.joining("\n"));
        failures++;
        if (help.contains("delete pvc")
            || pvc.contains("deletion") && help.contains("delete pod")) {
          harmful.add(state.textAt("state") + ": " + help);
        }
      }
    }
    assertTrue(failures > 50, failures + " failures");
    assertEquals(List.of(), harmful);
  }

  /** The simulated uid of an object is its kind and name. */
  @Tag("slow")
  @Requires(Requirement.POSIX)
  @ParameterizedTest
  @CsvSource({"PersistentVolumeClaim/data-kafka-0, 3", "recreated, 0"})
  void repeatedCleanupKeepsRecreatedPvcs(String uid, long deletions) throws Exception {
    YamlNode wrongClass = YamlNodes.parse("""
        {unscheduled: pod has unbound immediate PersistentVolumeClaims,
         changes: {PersistentVolumeClaim/*: {spec: {storageClassName: fast, volumeName: null}, status: {phase: Pending}}}}""");
    String help =
        new SimulatedKubernetes(threeBrokers, wrongClass).problems().get(0).help();
    String command = Pattern.compile("kubectl .* delete pvc .*")
        .matcher(help)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
    String kubectl = "kubectl() { echo \"$* uid: " + uid + "\"; }; ";

    Process shell = new ProcessBuilder("sh", "-c", kubectl + command).start();

    try (BufferedReader output = shell.inputReader()) {
      assertEquals(
          deletions, output.lines().filter(line -> line.contains(" delete ")).count());
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      []                                                   | []
      [{name: disk, mountPath: /data, readOnly: true}]     | [{name: disk, persistentVolumeClaim: {claimName: disk}}]
      """)
  void advisesWritablePvcForLogDirectoryWithoutOne(
      String mounts, String volumes, @TempDir Path directory) throws Exception {
    Problem problem = diagnose(
            contextOf(handWritten(directory, mounts, volumes)),
            "/data/kraft/.lock: Read-only file system")
        .get(0);
    assertTrue(problem.help().startsWith("make sure that a PVC is mounted"), problem::toString);
  }

  @Test
  void keepsPodWhoseRecordsAreInAnEmptyDir(@TempDir Path directory) throws Exception {
    StatusContext context = contextOf(
        handWritten(directory, "[{name: disk, mountPath: /data}]", "[{name: disk, emptyDir: {}}]"));
    PodDeletion deletion = new PodDeletion(context);
    for (String advice : List.of(
        deletion.safeDeletionAdvice(context.kafkaPods()),
        deletion.rollingRestartAdvice(),
        deletion.simultaneousRestartAdvice(context.kafkaPods()))) {
      assertFalse(advice.contains("kubectl"), advice);
    }
  }

  @Test
  void warnsBeforeTheDisksOfAllDedicatedControllersAreReplaced() throws Exception {
    StatusContext context = contextOf(SimulatedStates.loadCommittedManifests("grown-brokers"));
    String warning =
        new DiskDeletion(context).dataLossWarning(context.controllers().all());
    assertTrue(warning.contains("no other controller has the metadata"), warning);
  }

  private static CommittedManifests handWritten(Path directory, String mounts, String volumes)
      throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka, namespace: kafka}
        spec:
          replicas: 1
          template:
            spec:
              containers:
                - name: kafka
                  image: apache/kafka:4.3.1
                  env:
                    - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                    - {name: KAFKA_NODE_ID, value: "0"}
                    - {name: KAFKA_LOG_DIRS, value: /data/kraft}
                  volumeMounts: %s
              volumes: %s
        """.formatted(mounts, volumes));
    return CommittedManifests.find(directory, "deploy", new Findings()).get(0);
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  private static StatusContext contextOf(CommittedManifests committed) throws Exception {
    return ClusterCollector.queryCluster(
        committed, new SimulatedKubernetes(committed), answers -> {});
  }

  private static List<Problem> diagnose(StatusContext context, String message) {
    return new ErrorContext(context, context.kafkaPods().get(0), "kafka", message)
        .explainWith(KafkaErrors.TABLE).stream().toList();
  }
}
