package io.github.kafkak3s.node.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageReporterTest {
  @TempDir
  private Path directory;

  @Test
  void countsEstablishedConnectionsToListenersByAddress() throws IOException {
    Files.write(
        directory.resolve("tcp6"),
        List.of(
            "  sl  local_address remote_address st",
            "   0: 00:2384 0000000000000000FFFF000005012A0A:D3DC 01 0",
            "1001: 00:2384 0000000000000000FFFF000005012A0A:D3DD 01 0",
            "   2: 00:2384 0000000000000000FFFF000005012A0A:D3DE 06 0",
            "   3: 00:D3DF 0000000000000000FFFF000005012A0A:2384 01 0",
            "   4: 00:2384 000000FD000000000000000001000000:D3DC 01 0"));
    assertEquals(
        Map.of("10.42.1.5", 2L, "fd00:0:0:0:0:0:0:1", 1L),
        TcpConnections.countByAddress(directory, Set.of(9092)));
  }

  @Test
  void servesHeapAndDiskAfterAnIncompleteRequest() throws Exception {
    Path config = Files.writeString(directory.resolve("kafka-0.properties"), "log.dirs=missing,.");
    NodeProperties node = new NodeProperties(config);
    Reports reports = new Reports(node);
    reports.addGauge("disk_wait_seconds", () -> 1.5);
    reports.addGauge("clock_offset_seconds", () -> null);
    reports.addLabeledGauge("damaged_replicas", "partition", () -> Set.of("orders-0"));
    UsageReporter usage = new UsageReporter(node, reports);
    System.gc();
    assertFalse(usage.measure().contains("producerIds"));
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      MetricsEndpoint endpoint = new MetricsEndpoint(server, reports::page);
      new Socket(server.getInetAddress(), server.getLocalPort()).close();
      endpoint.serveNextRequest();

      URI uri = URI.create("http://localhost:" + server.getLocalPort() + "/metrics");
      var response = HttpClient.newHttpClient()
          .sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
      endpoint.serveNextRequest();
      String body = response.get().body();
      assertTrue(body.contains("\nkafka_node_heap_used_bytes "), body);
      assertTrue(body.contains("\nkafka_node_disk_wait_seconds 1.5\n"), body);
      assertFalse(body.contains("clock_offset_seconds"), body);
      assertTrue(body.contains("\nkafka_node_damaged_replicas{partition=\"orders-0\"} 1\n"), body);
      assertTrue(
          body.contains("\nkafka_node_disk_size_bytes " + Path.of(".").toFile().getTotalSpace()),
          body);
    }
  }
}
