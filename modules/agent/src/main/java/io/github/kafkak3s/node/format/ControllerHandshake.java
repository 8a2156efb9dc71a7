package io.github.kafkak3s.node.format;

import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.format.HandshakeReply.DiskState;
import io.github.kafkak3s.node.tasks.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The handshake by which controllers with unformatted disks learn each other's state.
 *
 * <p>While its disk is unformatted, a controller listens on Kafka's controller port. A client that
 * closes its output without sending anything receives one line: {@code kafka-k3s <address> <process
 * id> <disk state>}. The server accepts no commands. Kafka itself closes such a connection without
 * a reply, so an empty reply means that Kafka is running.
 */
final class ControllerHandshake {
  private static final String REPLY_PREFIX = "kafka-k3s ";
  private static final int MAX_REPLY_LENGTH = 1_000;
  private static final int CONNECT_MILLIS = 3_000;

  /**
   * The read timeout. It is long because Kafka can be slow to close a connection on a busy
   * Kubernetes node.
   */
  private static final int READ_MILLIS = 15_000;

  private final Map<String, String> others;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> TaskRunner.newDaemon("handshake", task));

  /**
   * Creates a handshake endpoint.
   *
   * @param peerAddresses the addresses of the other controllers, keyed by pod name
   */
  ControllerHandshake(Map<String, String> peerAddresses) {
    this.others = peerAddresses;
  }

  /**
   * Starts answering handshakes in the background, with a new process id.
   *
   * @param bindAddress the bind address, such as {@code :9093}
   * @param address the address at which the other controllers reach this controller
   */
  void startListening(String bindAddress, String address, Supplier<DiskState> disk)
      throws IOException {
    String process = UUID.randomUUID().toString();
    String host = HostAndPort.host(bindAddress);
    ServerSocket server = new ServerSocket(
        HostAndPort.port(bindAddress), 50, host.isEmpty() ? null : InetAddress.getByName(host));
    threads.execute(() -> {
      while (true) {
        try {
          Socket peer = server.accept();
          threads.execute(() -> answerHandshake(
              peer, () -> String.join(" ", address, process, disk.get().name())));
        } catch (IOException e) {
          System.out.println("cannot accept a connection: " + e.getMessage());
        }
      }
    });
  }

  private void answerHandshake(Socket peer, Supplier<String> state) {
    try (Socket closed = peer) {
      closed.setSoTimeout(READ_MILLIS);
      if (closed.getInputStream().read() < 0) {
        String line = REPLY_PREFIX + state.get();
        closed.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The connection error can be ignored, because the other controller retries the handshake.
    }
  }

  /** Queries all other controllers in parallel, and waits until each has replied or timed out. */
  Map<String, HandshakeReply> queryOtherControllers() {
    Map<String, CompletableFuture<HandshakeReply>> asked = new TreeMap<>();
    others.forEach((pod, address) ->
        asked.put(pod, CompletableFuture.supplyAsync(() -> queryController(address), threads)));
    Map<String, HandshakeReply> answers = new TreeMap<>();
    asked.forEach((pod, answer) -> answers.put(pod, answer.join()));
    return answers;
  }

  private static HandshakeReply queryController(String address) {
    try (Socket socket = new Socket()) {
      connect(socket, address);
      socket.shutdownOutput();
      byte[] answer = socket.getInputStream().readNBytes(MAX_REPLY_LENGTH);
      return parseAnswer(address, new String(answer, StandardCharsets.UTF_8));
    } catch (UnknownHostException e) {
      return new HandshakeReply(DiskState.UNKNOWN, "its host name does not resolve");
    } catch (SocketTimeoutException e) {
      return new HandshakeReply(DiskState.UNKNOWN, "timeout");
    } catch (IOException e) {
      return new HandshakeReply(DiskState.UNKNOWN, e.getMessage());
    }
  }

  /** Connects a socket to a controller, with timeouts. */
  private static void connect(Socket socket, String address) throws IOException {
    InetAddress host = InetAddress.getByName(HostAndPort.host(address));
    socket.connect(new InetSocketAddress(host, HostAndPort.port(address)), CONNECT_MILLIS);
    socket.setSoTimeout(READ_MILLIS);
  }

  private static HandshakeReply parseAnswer(String address, String answer) {
    if (!answer.startsWith(REPLY_PREFIX)) {
      return new HandshakeReply(DiskState.RUNNING, "");
    }
    String[] fields = answer.substring(REPLY_PREFIX.length()).split(" ");
    for (DiskState disk : DiskState.values()) {
      if (fields.length == 3 && fields[0].equals(address) && fields[2].equals(disk.name())) {
        return new HandshakeReply(disk, fields[1]);
      }
    }
    return new HandshakeReply(DiskState.UNKNOWN, "another pod has its address");
  }
}
