package io.github.kafkak3s.faults.workload;

import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Runs the clients of one schedule until the process is killed. */
public final class Workload {
  /**
   * A file in the run's directory. It asks for a read of all partitions, and contains the cutoff.
   */
  public static final String READ_REQUEST = "read-request";

  /** The time between two writes to a partition. */
  static final long INTERVAL_MILLIS = 500;

  private interface Client {
    void runUntilFailure() throws IOException, ExecutionException, InterruptedException;
  }

  private Workload() {}

  /**
   * Takes the run's directory, which contains client.properties, the prefix of its topics, and then
   * each {@link WorkloadTopic} to create.
   */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    KafkaClients clients = new KafkaClients(directory.resolve("client.properties"), arguments[1]);
    HistoryFile history = new HistoryFile(directory);
    TopicWatcher topics = new TopicWatcher(
        clients, Stream.of(arguments).skip(2).map(WorkloadTopic::valueOf).toList());
    start("topics", topics::run);
    start("producer", new RecordWriter(clients, topics, history)::run);
    start("transactions", new TransactionWriter(clients, history)::run);
    start("group", new GroupMember(clients, history)::run);
    start(
        "reader",
        new PartitionReader(clients, topics, history, directory.resolve(READ_REQUEST))::run);
  }

  private static void start(String name, Client client) {
    new Thread(() -> restartAfterFailures(name, client), name).start();
  }

  private static void restartAfterFailures(String name, Client client) {
    try {
      while (true) {
        try {
          client.runUntilFailure();
        } catch (IOException | ExecutionException | KafkaException | IllegalStateException e) {
          System.out.println(name + " restarts after " + e + ", caused by " + e.getCause());
        }
        Thread.sleep(1000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
