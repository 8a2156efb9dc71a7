package io.github.kafkak3s.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Imitates a programming mistake at high speed, on a listener with TLS and SCRAM. It uses plain
 * sockets, because thousands of real clients would need more memory than the brokers.
 *
 * <p>The arguments are the client config, the source address, the mistake and the number of
 * repetitions. The program prints {@value #RESULT_PREFIX} and the number of repetitions that the
 * brokers served, and then keeps its connections for ten minutes. It must remain one class file.
 */
public final class FaultyClient {
  /** The topic that the program writes to. */
  public static final String TOPIC = "faulty";

  private static final int PRODUCERS_PER_SECOND = 2_000;
  private static final String RESULT_PREFIX = "served ";
  private static final int LARGE_RECORD_BYTES = 900_000;
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int REQUESTS_IN_FLIGHT = 100;
  private static final long NO_PRODUCER_ID = -1;

  /** The program cannot re-authenticate, so it reconnects before the broker ends its session. */
  private static final long SESSION_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private final String sourceAddress;
  private final Admin admin;
  private final SSLSocketFactory tls;
  private final Map<String, ?> credentials;
  private final List<Socket> leaked = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger served = new AtomicInteger();
  private volatile byte[] saltedPassword;
  private Node leader;
  private List<Integer> partitionsOfLeader;
  private long nextProducerId = System.currentTimeMillis() << 20;

  private FaultyClient(Properties client, String sourceAddress) throws Exception {
    this.sourceAddress = sourceAddress;
    Map<String, ?> config = new AdminClientConfig(client).values();
    try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
      factory.configure(config);
      tls = factory.sslContext().getSocketFactory();
    }
    credentials =
        JaasContext.loadClientContext(config).configurationEntries().get(0).getOptions();
    admin = Admin.create(client);
    findLeader();
  }

  private void findLeader() throws ExecutionException, InterruptedException {
    List<TopicPartitionInfo> partitions =
        admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions();
    leader = partitions.get(0).leader();
    partitionsOfLeader = partitions.stream()
        .filter(partition -> leader.equals(partition.leader()))
        .map(TopicPartitionInfo::partition)
        .toList();
  }

  public static void main(String[] arguments) throws Exception {
    FaultyClient client = new FaultyClient(Utils.loadProps(arguments[0]), arguments[1]);
    int count = Integer.parseInt(arguments[3]);
    try {
      switch (arguments[2]) {
        case "connections" -> client.leakConnections(count);
        case "producers" -> client.useNewProducerPerRecord(count, PRODUCERS_PER_SECOND);
        case "producers-unthrottled" -> client.useNewProducerPerRecord(count, Integer.MAX_VALUE);
        case "groups" -> client.useNewGroupPerRequest(count);
        case "logins" -> client.retryWrongPassword(count);
        case "burst" -> client.sendLargeRecordsAtOnce(count);
        case "fill" -> client.sendLargeRecordsInTurn(count);
        default -> throw new IllegalArgumentException("unknown mistake " + arguments[2]);
      }
    } catch (IOException | ExecutionException e) {
      System.out.println("stopped by " + e);
    }
    System.out.println(RESULT_PREFIX + client.served);
    TimeUnit.MINUTES.sleep(10);
    for (Socket socket : client.leaked) {
      socket.close();
    }
  }

  /** Returns the number of served repetitions in the program's output, if it has finished. */
  public static Optional<Integer> findResult(Stream<String> lines) {
    return lines
        .filter(line -> line.startsWith(RESULT_PREFIX))
        .map(line -> Integer.parseInt(line.substring(RESULT_PREFIX.length())))
        .findFirst();
  }

  /** Opens up to the given number of connections to each broker. */
  private void leakConnections(int count) throws Exception {
    List<Callable<Void>> tasks = new ArrayList<>();
    for (Node broker : admin.describeCluster().nodes().get()) {
      tasks.add(() -> {
        for (int i = 0; i < count; i++) {
          leaked.add(logIn(broker));
          served.incrementAndGet();
        }
        return null;
      });
    }
    runInParallel(tasks);
  }

  /**
   * Numbers the producers itself, which saves a connection and a request per record. If the broker
   * leads several partitions, one request carries a record for each.
   */
  private void useNewProducerPerRecord(int count, int perSecond) throws Exception {
    long start = System.currentTimeMillis();
    while (served.get() < count) {
      try (Socket socket = logIn(leader)) {
        long sessionEnd = System.currentTimeMillis() + SESSION_MILLIS;
        while (served.get() < count && System.currentTimeMillis() < sessionEnd) {
          sendRecordsOfNewProducers(socket, count);
          long due = start + served.get() * 1_000L / perSecond;
          TimeUnit.MILLISECONDS.sleep(due - System.currentTimeMillis());
        }
      } catch (NotLeaderOrFollowerException e) {
        findLeader();
      }
    }
  }

  private void sendRecordsOfNewProducers(Socket socket, int total) throws IOException {
    int sent = served.get();
    for (int i = 0; i < REQUESTS_IN_FLIGHT && sent < total; i++) {
      List<Integer> partitions =
          partitionsOfLeader.subList(0, Math.min(partitionsOfLeader.size(), total - sent));
      socket.getOutputStream().write(produceRequest(partitions, nextProducerId, 1));
      nextProducerId += partitions.size();
      sent += partitions.size();
    }
    while (served.get() < sent) {
      awaitAcknowledgement(socket);
    }
  }

  private void useNewGroupPerRequest(int count) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> offsets =
        Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0));
    while (served.get() < count) {
      List<KafkaFuture<Void>> commits = new ArrayList<>();
      for (int i = 0; i < REQUESTS_IN_FLIGHT; i++) {
        commits.add(admin
            .alterConsumerGroupOffsets("faulty-" + (served.get() + i), offsets)
            .all());
      }
      for (KafkaFuture<Void> commit : commits) {
        commit.get();
        served.incrementAndGet();
      }
    }
  }

  /** Counts each rejected password as a served repetition. */
  private void retryWrongPassword(int count) throws Exception {
    saltedPassword = "wrong".getBytes(UTF_8);
    for (int i = 0; i < count; i++) {
      try {
        logIn(leader).close();
      } catch (SaslAuthenticationException e) {
        served.incrementAndGet();
      }
    }
  }

  private void sendLargeRecordsAtOnce(int producers) throws Exception {
    byte[] request = produceRequest(List.of(0), NO_PRODUCER_ID, LARGE_RECORD_BYTES);
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int i = 0; i < producers; i++) {
      Socket socket = logIn(leader);
      // The last request waits for all others.
      socket.setSoTimeout(10 * TIMEOUT_MILLIS);
      tasks.add(() -> {
        try (socket) {
          socket.getOutputStream().write(request);
          awaitAcknowledgement(socket);
        }
        return null;
      });
    }
    runInParallel(tasks);
  }

  private void sendLargeRecordsInTurn(int count) throws Exception {
    byte[] request = produceRequest(List.of(0), NO_PRODUCER_ID, LARGE_RECORD_BYTES);
    try (Socket socket = logIn(leader)) {
      for (int i = 0; i < count; i++) {
        socket.getOutputStream().write(request);
        awaitAcknowledgement(socket);
      }
    }
  }

  private static void runInParallel(List<Callable<Void>> tasks) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Void> result : threads.invokeAll(tasks)) {
        result.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private Socket logIn(Node broker) throws IOException, GeneralSecurityException {
    Socket plain = new Socket();
    plain.bind(new InetSocketAddress(sourceAddress, 0));
    plain.connect(new InetSocketAddress(broker.host(), broker.port()), TIMEOUT_MILLIS);
    plain.setSoTimeout(TIMEOUT_MILLIS);
    plain.setTcpNoDelay(true);
    SSLSocket socket = (SSLSocket) tls.createSocket(plain, broker.host(), broker.port(), true);
    // This version resumes a session without a key exchange, which saves most of the CPU time.
    socket.setEnabledProtocols(new String[] {"TLSv1.2"});
    ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_512;
    exchange(
        socket,
        new SaslHandshakeRequest(
            new SaslHandshakeRequestData().setMechanism(mechanism.mechanismName()), (short) 1));
    ScramFormatter scram = new ScramFormatter(mechanism);
    ClientFirstMessage first = new ClientFirstMessage(
        credentials.get("username").toString(), scram.secureRandomString(), Map.of());
    ServerFirstMessage challenge = new ServerFirstMessage(authenticate(socket, first.toBytes()));
    if (saltedPassword == null) {
      saltedPassword = scram.saltedPassword(
          credentials.get("password").toString(), challenge.salt(), challenge.iterations());
    }
    ClientFinalMessage last = new ClientFinalMessage("n,,".getBytes(UTF_8), challenge.nonce());
    last.proof(scram.clientProof(saltedPassword, first, challenge, last));
    authenticate(socket, last.toBytes());
    return socket;
  }

  private static byte[] authenticate(Socket socket, byte[] message) throws IOException {
    SaslAuthenticateResponse response = (SaslAuthenticateResponse) exchange(
        socket,
        new SaslAuthenticateRequest(
            new SaslAuthenticateRequestData().setAuthBytes(message), (short) 1));
    if (response.error() != Errors.NONE) {
      socket.close();
      throw response.error().exception();
    }
    return response.saslAuthBytes();
  }

  private static AbstractResponse exchange(Socket socket, AbstractRequest request)
      throws IOException {
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "", 0);
    socket.getOutputStream().write(withLength(request.serializeWithHeader(header)));
    return readResponse(socket, header);
  }

  private void awaitAcknowledgement(Socket socket) throws IOException {
    RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, (short) 3, "", 0);
    Map<Errors, Integer> errors = readResponse(socket, header).errorCounts();
    if (errors.containsKey(Errors.NOT_LEADER_OR_FOLLOWER)) {
      throw new NotLeaderOrFollowerException();
    }
    if (!errors.keySet().equals(Set.of(Errors.NONE))) {
      throw new IOException(errors.toString());
    }
    served.addAndGet(errors.get(Errors.NONE));
  }

  private static AbstractResponse readResponse(Socket socket, RequestHeader header)
      throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
  }

  /**
   * Encodes version 3 of a Produce request, with the next producer id for each partition. Kafka's
   * classes for records cannot be used, because their package differs between releases.
   */
  private static byte[] produceRequest(
      List<Integer> partitions, long firstProducerId, int valueBytes) {
    ByteBuffer request = ByteBuffer.allocate(partitions.size() * (valueBytes + 200));
    // The request header has no correlation id and no client id.
    request.putShort(ApiKeys.PRODUCE.id).putShort((short) 3).putInt(0).putShort((short) 0);
    request.putShort((short) -1).putShort((short) 1).putInt(TIMEOUT_MILLIS); // no transaction, acks
    request.putInt(1).putShort((short) TOPIC.length()).put(TOPIC.getBytes(UTF_8));
    request.putInt(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      request.putInt(partitions.get(i));
      request.put(withLength(batchOfOneRecord(firstProducerId + i, valueBytes)));
    }
    return withLength(request.flip());
  }

  private static ByteBuffer batchOfOneRecord(long producerId, int valueBytes) {
    byte[] value = new byte[valueBytes];
    new Random(1).nextBytes(value);
    ByteBuffer record = ByteBuffer.allocate(valueBytes + 10);
    record.put(new byte[] {0, 0, 0, 1}); // no attributes, deltas or key
    writeVarint(valueBytes, record);
    record.put(value).put((byte) 0).flip(); // no headers

    long now = System.currentTimeMillis();
    ByteBuffer content = ByteBuffer.allocate(valueBytes + 60);
    content.putShort((short) 0).putInt(0).putLong(now).putLong(now); // attributes, delta, times
    content.putLong(producerId).putShort((short) 0).putInt(0).putInt(1); // epoch, sequence, count
    writeVarint(record.remaining(), content);
    content.put(record).flip();
    CRC32C checksum = new CRC32C();
    checksum.update(content.duplicate());

    ByteBuffer batch = ByteBuffer.allocate(valueBytes + 100);
    batch.putLong(0).putInt(content.remaining() + 9); // offset, length
    batch.putInt(-1).put((byte) 2).putInt((int) checksum.getValue()); // leader epoch, format
    return batch.put(content).flip();
  }

  /** Writes a non-negative number in the zigzag encoding of Kafka's records. */
  private static void writeVarint(int value, ByteBuffer buffer) {
    int rest = value << 1;
    while (rest >= 0x80) {
      buffer.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    buffer.put((byte) rest);
  }

  private static byte[] withLength(ByteBuffer body) {
    return ByteBuffer.allocate(Integer.BYTES + body.remaining())
        .putInt(body.remaining())
        .put(body)
        .array();
  }
}
