package io.github.kafkak3s.loopback;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A test client that simulates an application inside the cluster. It runs
 * {@link LoopbackClientMain} in a child JVM, because the client needs the jars of the Kafka release
 * under test, and a hosts file that can only be set at JVM startup.
 *
 * <p>Requests and responses are lines of tab-separated fields. A response ends with a line that
 * contains only a dot, and an error response starts with {@code !}. A failed request throws an
 * exception with the client's error.
 */
public final class LoopbackClient implements AutoCloseable {
  /** An effective config value and its source, such as {@code STATIC_BROKER_CONFIG}. */
  public record ConfigValue(String value, String source) {}

  /** A broker as seen by clients; {@code rack} is empty if unset. */
  public record Broker(int id, String host, int port, String rack) {}

  /** The leader, voters and observers of the metadata quorum. */
  public record Quorum(int leader, Set<Integer> voters, Set<Integer> observers) {}

  /** The partition count and replication factor of a topic. */
  public record Topic(int partitions, int replicationFactor) {}

  /** A partition's leader (-1 if it has none), replicas and in-sync replicas, in order. */
  public record Partition(int leader, Set<Integer> replicas, Set<Integer> inSync) {}

  private static final long RESPONSE_TIMEOUT_SECONDS = 180;

  private final Process process;
  private final Path log;
  private final Writer requests;
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  /**
   * Attaches to a running client process.
   *
   * @param process a process that runs {@link LoopbackClientMain}
   * @param log the process's log file
   */
  public LoopbackClient(Process process, Path log) {
    this.process = process;
    this.log = log;
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
    Thread pump = new Thread(this::readResponseLines, "loopback-client");
    pump.setDaemon(true);
    pump.start();
  }

  /**
   * Waits until the quorum has a leader, all voters have caught up and enough brokers are
   * registered.
   */
  public Quorum awaitQuorum(int voters, int brokers) throws IOException, InterruptedException {
    List<String[]> answer =
        sendRequest("quorum", Integer.toString(voters), Integer.toString(brokers));
    return new Quorum(
        Integer.parseInt(answer.get(0)[0]),
        parseNumbers(answer.get(0)[1]),
        parseNumbers(answer.get(0)[2]));
  }

  /** Creates a topic with the cluster's default partition count and replication factor. */
  public Topic createTopic(String name) throws IOException, InterruptedException {
    String[] answer = sendRequest("create", name).get(0);
    return new Topic(Integer.parseInt(answer[0]), Integer.parseInt(answer[1]));
  }

  /**
   * Creates a topic with the given partition count, replication factor and {@code key=value}
   * configs.
   */
  public Topic createTopic(String name, int partitions, int replicationFactor, String... options)
      throws IOException, InterruptedException {
    List<String> request = new ArrayList<>(List.of(
        "create-as", name, Integer.toString(partitions), Integer.toString(replicationFactor)));
    request.addAll(List.of(options));
    String[] answer = sendRequest(request.toArray(String[]::new)).get(0);
    return new Topic(Integer.parseInt(answer[0]), Integer.parseInt(answer[1]));
  }

  /** Returns the partitions of a topic in order. */
  public List<Partition> partitions(String topic) throws IOException, InterruptedException {
    List<Partition> partitions = new ArrayList<>();
    for (String[] line : sendRequest("partitions", topic)) {
      partitions.add(
          new Partition(Integer.parseInt(line[0]), parseNumbers(line[1]), parseNumbers(line[2])));
    }
    return partitions;
  }

  /** Sets {@code key=value} configs for all subsequent requests. */
  public void setClientConfigs(String... options) throws IOException, InterruptedException {
    String[] request = new String[options.length + 1];
    request[0] = "with";
    System.arraycopy(options, 0, request, 1, options.length);
    sendRequest(request);
  }

  /**
   * Loads the client config, including the bootstrap servers, from a file and uses it for
   * subsequent requests.
   */
  public void loadConfig(Path file) throws IOException, InterruptedException {
    sendRequest("as", file.toString());
  }

  /** Sets the timeout for requests that wait for a condition. The default is 120 s. */
  public void setTimeoutSeconds(int seconds) throws IOException, InterruptedException {
    sendRequest("patience", Integer.toString(seconds));
  }

  /** Sends a request that must fail, and returns the exception's class and message. */
  public String expectFailure(String... request) throws IOException, InterruptedException {
    requests.write(String.join("\t", request) + "\n");
    requests.flush();
    String line = lines.poll(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (line == null || !line.startsWith("!")) {
      process.destroyForcibly();
      throw new IllegalStateException(String.join(" ", request) + " was expected to fail: " + line);
    }
    return line.substring(1);
  }

  /** Sends records with acks=all and waits for every acknowledgement. */
  public int produce(String topic, int records) throws IOException, InterruptedException {
    return Integer.parseInt(
        sendRequest("produce", topic, Integer.toString(records)).get(0)[0]);
  }

  /** Sets a dynamic config on one broker. */
  public void setBrokerConfig(int id, String option, String value)
      throws IOException, InterruptedException {
    sendRequest("alter-broker", Integer.toString(id), option, value);
  }

  /** Sets a cluster-wide broker config, which also applies to brokers that are down. */
  void setClusterWideBrokerConfig(String option, String value)
      throws IOException, InterruptedException {
    sendRequest("alter-broker", "", option, value);
  }

  void setTopicConfig(String name, String option, String value)
      throws IOException, InterruptedException {
    sendRequest("alter-topic", name, option, value);
  }

  void produceLargeRecord(String topic, int bytes) throws IOException, InterruptedException {
    sendRequest("produce-large", topic, Integer.toString(bytes));
  }

  /** Creates an ACL that restricts a topic to one principal, such as {@code User:alice}. */
  public void restrictTopicToPrincipal(String topic, String principal)
      throws IOException, InterruptedException {
    sendRequest("restrict", topic, principal);
  }

  /** Sends records in one transaction and commits it. */
  public int produceInTransaction(String topic, int records)
      throws IOException, InterruptedException {
    return Integer.parseInt(
        sendRequest("transact", topic, Integer.toString(records)).get(0)[0]);
  }

  /**
   * Consumes the given number of records from the start of a topic as a member of a consumer group,
   * and commits the offsets. Returns the number of distinct records.
   */
  public int consume(String topic, String group, int records)
      throws IOException, InterruptedException {
    return Integer.parseInt(
        sendRequest("consume", topic, group, Integer.toString(records)).get(0)[0]);
  }

  /** Like {@link #consume}, but also counts records that have equal values. */
  public int consumeAll(String topic, String group, int records)
      throws IOException, InterruptedException {
    return Integer.parseInt(
        sendRequest("consume-all", topic, group, Integer.toString(records)).get(0)[0]);
  }

  /** Returns a topic's current partition count and replication factor. */
  public Topic describeTopic(String name) throws IOException, InterruptedException {
    String[] answer = sendRequest("topic", name).get(0);
    return new Topic(Integer.parseInt(answer[0]), Integer.parseInt(answer[1]));
  }

  /** Returns the effective config of a broker. */
  public Map<String, ConfigValue> brokerConfigs(int id) throws IOException, InterruptedException {
    return requestConfigs("broker", Integer.toString(id));
  }

  /**
   * Returns the effective config of a dedicated controller, queried through the controller
   * listener.
   */
  public Map<String, ConfigValue> controllerConfigs(int id)
      throws IOException, InterruptedException {
    return requestConfigs("controller", Integer.toString(id));
  }

  public Map<String, ConfigValue> topicConfigs(String name)
      throws IOException, InterruptedException {
    return requestConfigs("topic-options", name);
  }

  public Map<Integer, Broker> brokersById() throws IOException, InterruptedException {
    Map<Integer, Broker> nodes = new TreeMap<>();
    for (String[] line : sendRequest("nodes")) {
      Broker node =
          new Broker(Integer.parseInt(line[0]), line[1], Integer.parseInt(line[2]), line[3]);
      nodes.put(node.id(), node);
    }
    return nodes;
  }

  /** Runs {@link AdminCommands}, and returns their output. */
  public String administer(String... commands) throws IOException, InterruptedException {
    StringBuilder output = new StringBuilder();
    for (String[] line : sendRequest("administer", String.join("\t", commands))) {
      output.append(String.join("\t", line)).append('\n');
    }
    return output.toString();
  }

  /** Returns the cluster id that the brokers report. */
  public String clusterId() throws IOException, InterruptedException {
    return sendRequest("cluster-id").get(0)[0];
  }

  private Map<String, ConfigValue> requestConfigs(String... request)
      throws IOException, InterruptedException {
    Map<String, ConfigValue> options = new LinkedHashMap<>();
    for (String[] line : sendRequest(request)) {
      options.put(line[0], new ConfigValue(line[1], line[2]));
    }
    return options;
  }

  private static Set<Integer> parseNumbers(String text) {
    Set<Integer> numbers = new LinkedHashSet<>();
    for (String number : text.split(",")) {
      if (!number.isEmpty()) {
        numbers.add(Integer.valueOf(number));
      }
    }
    return numbers;
  }

  private synchronized List<String[]> sendRequest(String... request)
      throws IOException, InterruptedException {
    requests.write(String.join("\t", request) + "\n");
    requests.flush();
    List<String[]> answer = new ArrayList<>();
    while (true) {
      String line = lines.poll(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (line == null || line.startsWith("!")) {
        process.destroyForcibly();
        throw new IllegalStateException(String.join(" ", request)
            + (line == null ? ": no answer in time" : ": " + line.substring(1))
            + "\n"
            + Files.readString(log));
      }
      if (line.equals(".")) {
        return answer;
      }
      answer.add(line.split("\t", -1));
    }
  }

  private void readResponseLines() {
    try (BufferedReader reader = new BufferedReader(
        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(line);
      }
      lines.add("!the client has ended");
    } catch (IOException e) {
      lines.add("!" + e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
