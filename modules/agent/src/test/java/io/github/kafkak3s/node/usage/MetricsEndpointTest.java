package io.github.kafkak3s.node.usage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MetricsEndpointTest {
  /** A write has no timeout, so each of these clients would block a thread for good. */
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void answersWhileManyClientsDoNotReadTheirResponses() throws IOException {
    String large = "x".repeat(4 << 20);
    List<Socket> clients = new ArrayList<>();
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      MetricsEndpoint endpoint =
          new MetricsEndpoint(server, page -> page.equals("large") ? large : page);
      for (int i = 0; i <= 20; i++) {
        Socket client = new Socket();
        clients.add(client);
        client.setReceiveBufferSize(1024);
        client.connect(server.getLocalSocketAddress());
        String request = "GET /" + (i < 20 ? "large" : "small") + " HTTP/1.0\r\n\r\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        endpoint.serveNextRequest();
      }
      String response =
          new String(clients.get(20).getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      assertTrue(response.endsWith("\r\n\r\nsmall"), response);
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }
}
