package io.github.kafkak3s.node.usage;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Serves the metrics and the agent's pages over HTTP. It serves one connection at a time and stores
 * only the start of a request, so clients cannot make it use Kafka's heap.
 */
public final class MetricsEndpoint {
  private static final int TIMEOUT_MILLIS = 2_000;

  /** The bytes CR, LF, CR and LF. */
  private static final int END_OF_HEADERS = 0x0d0a0d0a;

  private static final int MAX_STORED_BYTES = 64;

  private final ServerSocket server;
  private final UnaryOperator<String> pages;

  public MetricsEndpoint(ServerSocket server, UnaryOperator<String> pages) {
    this.server = server;
    this.pages = pages;
  }

  /** Waits for a connection, and answers its first request. */
  public void serveNextRequest() throws IOException {
    try (Socket socket = server.accept()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String body = pages.apply(readPageName(new BufferedInputStream(socket.getInputStream())));
      String response = "HTTP/1.1 200 OK\r\n"
          + "Content-Type: text/plain; version=0.0.4\r\n"
          + "Connection: close\r\n"
          + "Content-Length: " + body.length() + "\r\n\r\n" + body;
      socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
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
