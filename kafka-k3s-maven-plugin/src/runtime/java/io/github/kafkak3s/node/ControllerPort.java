package io.github.kafkak3s.node;

import io.github.kafkak3s.node.Answer.Disk;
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
final class ControllerPort {
  private static final String GREETING = "kafka-k3s ";
  private static final int MAX_GREETING = 1_000;
  private static final int CONNECT_MILLIS = 3_000;

  /**
   * The read timeout. It is long because Kafka can be slow to close a connection on a busy
   * Kubernetes node.
   */
  private static final int READ_MILLIS = 15_000;

  private final Map<String, String> others;
  private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    return thread;
  });

  /**
   * Creates a handshake endpoint.
   *
   * @param peerAddresses the addresses of the other controllers, keyed by pod name
   */
  ControllerPort(Map<String, String> peerAddresses) {
    this.others = peerAddresses;
  }

  /**
   * Starts answering handshakes in the background, with a new process id.
   *
   * @param bindAddress the bind address, such as {@code :9093}
   * @param address the address at which the other controllers reach this controller
   */
  void open(String bindAddress, String address, Supplier<Disk> disk) throws IOException {
    String process = UUID.randomUUID().toString();
    String host = host(bindAddress);
    ServerSocket server = new ServerSocket(
        port(bindAddress), 50, host.isEmpty() ? null : InetAddress.getByName(host));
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
        String line = GREETING + state.get();
        closed.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The connection error can be ignored, because the other controller retries the handshake.
    }
  }

  /** Queries all other controllers in parallel, and waits until each has replied or timed out. */
  Map<String, Answer> queryOtherControllers() {
    Map<String, CompletableFuture<Answer>> asked = new TreeMap<>();
    others.forEach((pod, address) ->
        asked.put(pod, CompletableFuture.supplyAsync(() -> queryController(address), threads)));
    Map<String, Answer> answers = new TreeMap<>();
    asked.forEach((pod, answer) -> answers.put(pod, answer.join()));
    return answers;
  }

  private static Answer queryController(String address) {
    try (Socket socket = new Socket()) {
      connect(socket, address);
      socket.shutdownOutput();
      byte[] answer = socket.getInputStream().readNBytes(MAX_GREETING);
      return parseAnswer(address, new String(answer, StandardCharsets.UTF_8));
    } catch (UnknownHostException e) {
      return new Answer(Disk.UNKNOWN, "its host name does not resolve");
    } catch (SocketTimeoutException e) {
      return new Answer(Disk.UNKNOWN, "timeout");
    } catch (IOException e) {
      return new Answer(Disk.UNKNOWN, e.getMessage());
    }
  }

  /** Connects a socket to a controller, with timeouts. */
  static Socket connect(Socket socket, String address) throws IOException {
    InetAddress host = InetAddress.getByName(host(address));
    socket.connect(new InetSocketAddress(host, port(address)), CONNECT_MILLIS);
    socket.setSoTimeout(READ_MILLIS);
    return socket;
  }

  private static Answer parseAnswer(String address, String answer) {
    if (!answer.startsWith(GREETING)) {
      return new Answer(Disk.RUNNING, "");
    }
    String[] fields = answer.substring(GREETING.length()).split(" ");
    for (Disk disk : Disk.values()) {
      if (fields.length == 3 && fields[0].equals(address) && fields[2].equals(disk.name())) {
        return new Answer(disk, fields[1]);
      }
    }
    return new Answer(Disk.UNKNOWN, "another pod has its address");
  }

  static String host(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
