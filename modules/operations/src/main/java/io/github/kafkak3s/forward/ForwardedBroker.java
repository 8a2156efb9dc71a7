package io.github.kafkak3s.forward;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A local port that is proxied to one broker.
 *
 * @param host the host name to verify against the broker's certificate
 */
record ForwardedBroker(
    int port,
    PortForward forward,
    String host,
    BrokerConnector connection,
    BrokerAddresses addresses) {
  private static final int BUFFER_SIZE = 64 * 1024;

  /**
   * The maximum number of unanswered requests that the proxy tracks. The limit is needed because
   * Produce requests with {@code acks=0} never get a response.
   */
  private static final int MAX_PENDING_REQUESTS = 100_000;

  /** A pending request whose response must be rewritten. */
  private record RequestToRewrite(short key, short version) {}

  /** Copies one message in one direction of a connection. */
  private interface MessageCopier {
    void copyMessage(DataInputStream from, DataOutputStream to) throws IOException;
  }

  /** Starts accepting connections. Returns false if the port is already in use. */
  boolean startListening() throws IOException {
    ServerSocket server;
    try {
      server = new ServerSocket(port, 50, InetAddress.getByName(BrokerAddresses.ADVERTISED_HOST));
    } catch (BindException e) {
      System.out.println("Port " + port
          + " of this machine is in use. Choose another port with -Dkafka-k3s.forward.port");
      return false;
    }
    forward.start();
    startDaemonThread(() -> {
      while (true) {
        try {
          Socket client = server.accept();
          startDaemonThread(() -> proxyConnection(client));
        } catch (IOException e) {
          System.out.println("Port " + port + " cannot be forwarded: " + e.getMessage());
        }
      }
    });
    return true;
  }

  private static void startDaemonThread(Runnable task) {
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Proxies a client connection. If the broker is unreachable, closes the connection so that the
   * client retries.
   */
  private void proxyConnection(Socket client) {
    try {
      Socket broker = connection.connect(forward.localPort(), host);
      client.setTcpNoDelay(true);
      broker.setTcpNoDelay(true);
      NavigableMap<Integer, RequestToRewrite> open = new ConcurrentSkipListMap<>();
      startDaemonThread(
          () -> relayUntilClosed(broker, client, (from, to) -> forwardResponse(from, to, open)));
      relayUntilClosed(client, broker, (from, to) -> forwardRequest(from, to, open));
    } catch (IOException e) {
      forward.reportUnreachable(e);
      closeQuietly(client);
    }
  }

  private static void relayUntilClosed(Socket from, Socket to, MessageCopier direction) {
    try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(from.getInputStream(), BUFFER_SIZE));
        DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(to.getOutputStream(), BUFFER_SIZE))) {
      while (true) {
        direction.copyMessage(in, out);
        if (in.available() == 0) {
          out.flush();
        }
      }
    } catch (IOException e) {
      // The client or the broker closed the connection, which is not an error.
    } finally {
      closeQuietly(from);
      closeQuietly(to);
    }
  }

  /** Forwards one request. A request starts with its size, API key, version and correlation id. */
  private static void forwardRequest(
      DataInputStream from,
      DataOutputStream to,
      NavigableMap<Integer, RequestToRewrite> pendingRequests)
      throws IOException {
    int size = from.readInt();
    short key = from.readShort();
    short version = from.readShort();
    int correlation = from.readInt();
    if (BrokerAddresses.needsRewrite(key)) {
      pendingRequests.put(correlation, new RequestToRewrite(key, version));
      pendingRequests.headMap(correlation - MAX_PENDING_REQUESTS).clear();
    }
    to.writeInt(size);
    to.writeShort(key);
    to.writeShort(version);
    to.writeInt(correlation);
    copyBytes(from, to, size - 2 * Short.BYTES - Integer.BYTES);
  }

  private void forwardResponse(
      DataInputStream from, DataOutputStream to, Map<Integer, RequestToRewrite> pendingRequests)
      throws IOException {
    int size = from.readInt();
    from.mark(Integer.BYTES);
    RequestToRewrite request = pendingRequests.remove(from.readInt());
    from.reset();
    if (request == null) {
      to.writeInt(size);
      copyBytes(from, to, size);
    } else {
      byte[] response = addresses.rewrite(from.readNBytes(size), request.key, request.version);
      to.writeInt(response.length);
      to.write(response);
    }
  }

  private static void copyBytes(DataInputStream from, DataOutputStream to, int size)
      throws IOException {
    byte[] buffer = new byte[Math.min(Math.max(size, 0), BUFFER_SIZE)];
    for (int left = size; left > 0; ) {
      int count = Math.min(left, buffer.length);
      from.readFully(buffer, 0, count);
      to.write(buffer, 0, count);
      left -= count;
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Ignore the failure to close, because the socket is no longer needed.
    }
  }
}
