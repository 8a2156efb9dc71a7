package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests finding the cause of a failure in shortened Kafka 4.3.1 logs. */
class FailureLogTest {
  private static final String REJECTED_WRITE = """
      [2026-12-20 18:44:50,000] ERROR [KafkaApi-1] Unexpected error handling request RequestHeader(apiKey=PRODUCE, apiVersion=12)
      org.apache.kafka.common.errors.KafkaStorageException: Writes are rejected, because disks are almost full
      """;

  private static void assertReason(String reason, String log) {
    for (CLibrary library : CLibrary.values()) {
      assertEquals(
          Optional.of(library.reword(reason)),
          new FailureLog(library.reword(log)).findFailureReason());
    }
  }

  @Test
  void findsErrorLoggedBeforeShutdown() {
    assertReason("ClassNotFoundException: com.acme.Selector", """
        [2026-12-20 18:52:04,444] WARN [RaftManager id=0] Connection to node 2 could not be established. (org.apache.kafka.clients.NetworkClient)
        [2026-12-20 18:52:05,456] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
        java.lang.ClassNotFoundException: com.acme.Selector
        	at java.base/java.lang.ClassLoader.loadClass(ClassLoader.java:526)
        [2026-12-20 18:52:05,750] INFO [ControllerServer id=0] shutting down (kafka.server.ControllerServer)
        [2026-12-20 18:52:05,850] ERROR Graceful shutdown of RaftClient failed (org.apache.kafka.raft.KafkaRaftClientDriver)
        java.util.concurrent.TimeoutException: Timeout expired before graceful shutdown completed
        """);
  }

  @Test
  void prefersKafkaExceptionOverWrappers() {
    assertReason("Socket server failed to bind to nowhere:9092: Unresolved address.", """
        [2026-12-21 03:30:26,270] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
        java.lang.RuntimeException: Received a fatal error while waiting for all of the SocketServer Acceptors to be started
        	at org.apache.kafka.server.util.FutureUtils.waitWithLogging(FutureUtils.java:73)
        Caused by: java.lang.RuntimeException: Unable to start acceptor for PLAINTEXT
        	... 4 more
        Caused by: org.apache.kafka.common.KafkaException: Socket server failed to bind to nowhere:9092: Unresolved address.
        Caused by: java.nio.channels.UnresolvedAddressException
        """);
  }

  @Test
  void ignoresFollowUpErrors() {
    assertReason(
        "Class com.acme.Reporter cannot be found, because of ClassNotFoundException: com.acme.Reporter",
        """
        [2026-12-21 03:27:29,714] ERROR [BrokerServer id=0] Fatal error during broker startup. Prepare to shutdown (kafka.server.BrokerServer)
        org.apache.kafka.common.KafkaException: Class com.acme.Reporter cannot be found
        Caused by: java.lang.ClassNotFoundException: com.acme.Reporter
        [2026-12-21 03:27:29,779] ERROR Encountered fatal fault: Attempted to remove publisher (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
        """);
  }

  @Test
  void findsJvmAndShellErrors() {
    assertReason("Unrecognized VM option 'UseConcMarkSweepGC'", """
        Unrecognized VM option 'UseConcMarkSweepGC'
        Error: Could not create the Java Virtual Machine.
        Error: A fatal exception has occurred. Program will exit.
        """);
    assertReason("/etc/kafka-k3s/start.sh: line 3: exit: Permission denied", """
        Preparing
        /etc/kafka-k3s/start.sh: line 3: exit: Permission denied
        """);
  }

  /**
   * The voters must be read from the log, because Kafka 4.3.1 takes them from its metadata log
   * regardless of its configuration.
   */
  @Test
  void readsVotersFromLastTransition() {
    assertEquals(List.of(0, 1, 2), new FailureLog("""
        [2026-12-22 10:44:03,319] INFO [RaftManager id=0] Completed transition to Unattached(epoch=0, voters=[0], electionTimeoutMs=1187) (org.apache.kafka.raft.QuorumState)
        [2026-12-22 10:45:04,332] INFO [RaftManager id=0] Completed transition to UnattachedState(epoch=0, leaderId=OptionalInt.empty, votedKey=Optional.empty, voters=[0, 1, 2], electionTimeoutMs=0) (org.apache.kafka.raft.QuorumState)
        """).voters());
  }

  @Test
  void secretsAreMasked() {
    assertReason("Invalid value for configuration ssl.key.password=***", """
        org.apache.kafka.common.config.ConfigException: Invalid value for configuration ssl.key.password=hunter2
        """);
  }

  @Test
  void returnsEmptyWhenLogIsUnavailable() {
    String none = "unable to retrieve container logs for containerd://7969";
    assertEquals(Optional.empty(), new FailureLog(none).findFailureReason());
    assertEquals(Optional.empty(), new FailureLog(none).lastLine());
  }

  /** After a crash, the old process's session lasts 9 seconds, so a few rejections are normal. */
  @Test
  void reportsConflictAfterRepeatedRegistrationFailures() {
    String rejected = "[2026-12-21 17:21:55,751] INFO [BrokerLifecycleManager id=2] Unable to"
        + " register broker 2 because the controller returned error"
        + " DUPLICATE_BROKER_REGISTRATION (org.apache.kafka.server.BrokerLifecycleManager)\n";
    assertEquals(Optional.empty(), new FailureLog(rejected.repeat(5)).findIdConflict());
    assertTrue(new FailureLog(rejected.repeat(10)).findIdConflict().isPresent());
  }

  /** Uses the real error messages of the JVM that runs this test. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-XX:MaxDirectMemory=128m",
        "-XX:+UseG1CG",
        "-XX:+UseCompressedOps",
        "-XX:MaxRAMPercentage=x",
        "-XX:ParallelGCThreads=-1",
        "-XX:+EnableJVMCI",
        "-Xmx2gb",
        "-Xlogg:gc",
        "-Xlog:gc*:file=/none/gc.log"
      })
  @Tag("slow")
  void explainsInvalidJvmOption(String option) throws Exception {
    Process java = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), option, "-version")
        .redirectErrorStream(true)
        .start();
    String log = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String reason = new FailureLog(log).findFailureReason().orElseThrow();
    String name = option.replaceFirst("^-X(X:\\+?)?", "").replaceFirst("[=:].*", "");
    assertTrue(reason.contains(name), log + reason);
    String help = LoggedErrors.explainKafkaError(reason).help();
    assertTrue(help.contains("jvmOptions") || help.contains("heap"), reason + help);
  }

  /** Each of these entries precedes the failure of the log directory by a second. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ReplicaManager broker=0] Error processing append operation on partition t-0\norg.apache.kafka.common.errors.InvalidTimestampException: rejected",
        "[ControllerApis nodeId=0] Error sending a response\norg.apache.kafka.common.errors.NotControllerException: No controller appears to be active.",
        "Error getting JMX attribute 'Value'\njava.lang.NullPointerException"
      })
  void findsExceptionThatFailedTheLogDirectory(String unrelated) {
    assertReason("No space left on device", "[2026-12-20 17:03:33,000] ERROR " + unrelated + """

        [2026-12-20 17:03:34,498] ERROR Error while appending records to t-0 in dir /data (org.apache.kafka.storage.internals.log.LogDirFailureChannel)
        java.io.IOException: No space left on device
        [2026-12-20 17:03:34,550] ERROR Encountered fatal fault: exception while renouncing leadership
        org.apache.kafka.common.errors.NotControllerException: No controller appears to be active.
        [2026-12-20 17:03:34,596] ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)
        """);
  }

  @Test
  void prefersIoErrorToTheFileThatSeemsMissing() {
    assertReason("FileSystemException: /data/meta.properties: Input/output error", """
        [2026-12-20 18:44:05,400] ERROR Error while reading meta.properties file /data/meta.properties
        java.nio.file.FileSystemException: /data/meta.properties: Input/output error
        [2026-12-20 18:44:05,456] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
        java.lang.RuntimeException: No readable meta.properties files found.
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"""
        [2026-12-20 11:00:00,000] ERROR Error while accepting connection
        java.io.IOException: Too many open files
        [2026-12-20 17:00:00,000] INFO Rolled new log segment at offset 139 in 2 ms.
        """, """
        [2026-12-20 17:00:00,000] ERROR Error getting JMX attribute 'Value'
        java.lang.NullPointerException
        [2026-12-20 17:00:05,000] INFO [KafkaRaftServer nodeId=0] Kafka Server started
        """, """
        [2026-12-20 17:00:00,000] INFO Terminating process due to signal SIGTERM
        [2026-12-20 17:00:01,000] ERROR [BrokerServer id=1] Fatal error during broker startup.
        java.lang.NullPointerException
        """, REJECTED_WRITE})
  void findsNoReasonInErrorsThatDidNotEndTheProcess(String log) {
    CLibrary.inBothWordings(log)
        .forEach(text -> assertEquals(Optional.empty(), new FailureLog(text).findFailureReason()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      (mmap) failed to map 65536 bytes. Error detail: committing reserved memory. | vm.max_map_count
      (mmap) failed to map 12288 bytes for committing reserved memory.            | vm.max_map_count
      (malloc) failed to allocate 32744 bytes for ChunkPool::allocate             | vm.max_map_count
      (mmap) failed to map 4294967296 bytes for G1 virtual space                  | its heap
      """)
  void distinguishesLackOfMappingsFromLackOfMemory(String failure, String cause) throws Exception {
    String reason = new FailureLog("""
        # There is insufficient memory for the Java Runtime Environment to continue.
        # Native memory allocation %s
        """.formatted(failure)).findFailureReason().orElseThrow();
    assertTrue(LoggedErrors.explainKafkaError(reason).cause().contains(cause), reason);
  }

  @Test
  void rejectedWritesAreNotARepeatedWarning() throws Exception {
    String state = """
        at: [kafka-1]
        partitions: "Topic: t Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,2"
        log: |
        """ + REJECTED_WRITE.repeat(5).indent(2);
    assertTrue(SimulatedStates.problemsOf("smallest", state).stream().allMatch(Problem::isInfo));
  }

  @Test
  void slowControllerEventIsNotTheReasonForAnExit() {
    FailureLog log = new FailureLog("""
      [2026-12-20 18:39:04,000] ERROR Exceptionally slow controller event handleCommit took 4470 ms.
      [2026-12-20 18:39:08,495] ERROR Error while reading checkpoint file /data/t-0/leader-epoch-checkpoint
      """);
    assertEquals(
        "Error while reading checkpoint file /data/t-0/leader-epoch-checkpoint",
        log.findFailureReason().orElseThrow());
  }
}
