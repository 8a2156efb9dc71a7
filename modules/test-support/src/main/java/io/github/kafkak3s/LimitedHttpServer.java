package io.github.kafkak3s;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A server on loopback that leaves long requests unanswered, as if their packets were lost. */
public final class LimitedHttpServer implements AutoCloseable {
  private final ServerSocket server;

  public LimitedHttpServer(int maxRequestBytes) throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    new Thread(() -> {
          while (!server.isClosed()) {
            answer(maxRequestBytes);
          }
        })
        .start();
  }

  private void answer(int maxRequestBytes) {
    try (Socket socket = server.accept()) {
      BufferedReader request = new BufferedReader(
          new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      int length = request
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .mapToInt(String::length)
          .sum();
      if (length <= maxRequestBytes) {
        socket
            .getOutputStream()
            .write("HTTP/1.0 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException | UncheckedIOException e) {
      // The client or the server has closed its socket.
    }
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Returns a port that refuses connections. */
  public static int closedPort() throws IOException {
    try (ServerSocket unused = new ServerSocket(0)) {
      return unused.getLocalPort();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
