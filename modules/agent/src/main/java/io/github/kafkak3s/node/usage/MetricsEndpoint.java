package io.github.kafkak3s.node.usage;

import io.github.kafkak3s.node.tasks.TaskRunner;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Serves the metrics and the agent's pages over HTTP. It limits its connections and stores only the
 * start of a request, so clients cannot make it use Kafka's heap. At the limit it closes the oldest
 * connection, so stalled clients do not block the others.
 */
public final class MetricsEndpoint {
  private static final int TIMEOUT_MILLIS = 2_000;

  /** The bytes CR, LF, CR and LF. */
  private static final int END_OF_HEADERS = 0x0d0a0d0a;

  private static final int MAX_STORED_BYTES = 64;

  private static final int MAX_CONNECTIONS = 16;

  private final Deque<Socket> connections = new ArrayDeque<>();
  private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
      MAX_CONNECTIONS,
      MAX_CONNECTIONS,
      0,
      TimeUnit.SECONDS,
      new ArrayBlockingQueue<>(MAX_CONNECTIONS),
      task -> TaskRunner.newDaemon("usage-request", task),
      new ThreadPoolExecutor.DiscardOldestPolicy());
  private final ServerSocket server;
  private final UnaryOperator<String> pages;

  public MetricsEndpoint(ServerSocket server, UnaryOperator<String> pages) {
    this.server = server;
    this.pages = pages;
  }

  /** Waits for a connection, and answers its first request in the background. Not thread-safe. */
  public void serveNextRequest() throws IOException {
    Socket socket = server.accept();
    connections.removeIf(Socket::isClosed);
    connections.add(socket);
    if (connections.size() > MAX_CONNECTIONS) {
      connections.remove().close();
    }
    threads.execute(() -> answer(socket));
  }

  private void answer(Socket socket) {
    try (socket) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String body = pages.apply(readPageName(new BufferedInputStream(socket.getInputStream())));
      String response = "HTTP/1.1 200 OK\r\n"
          + "Content-Type: text/plain; version=0.0.4\r\n"
          + "Connection: close\r\n"
          + "Content-Length: " + body.length() + "\r\n\r\n" + body;
      socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException | RuntimeException e) {
      // The client sees a closed connection. A message for each request could fill Kafka's log.
    }
  }

  private static String readPageName(InputStream request) throws IOException {
    StringBuilder text = new StringBuilder();
    long start = System.nanoTime();
    int lastFourBytes = 0;
    while (lastFourBytes != END_OF_HEADERS) {
      int next = request.read();
      if (next < 0 || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) > TIMEOUT_MILLIS) {
        throw new IOException("The HTTP request is incomplete");
      }
      lastFourBytes = (lastFourBytes << 8) | next;
      if (text.length() < MAX_STORED_BYTES) {
        text.append((char) next);
      }
    }
    return text.toString().replaceFirst("(?s)^GET /(\\S*).*", "$1");
  }
}
