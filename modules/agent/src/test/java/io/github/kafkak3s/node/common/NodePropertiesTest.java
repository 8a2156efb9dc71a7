package io.github.kafkak3s.node.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client configs and paths that are derived from a Kafka node's properties file. */
class NodePropertiesTest {
  private static final String LISTENERS = """
      controller.listener.names=CONTROLLER
      inter.broker.listener.name=REPLICATION
      advertised.listeners=REPLICATION2://other:9095, REPLICATION://kafka-0.kafka:9094
      listener.security.protocol.map=REPLICATION2:PLAINTEXT,REPLICATION:SSL,CONTROLLER:SSL
      ssl.keystore.location=/shared/keystore
      ssl.truststore.location=/shared/truststore
      config.providers=dir
      config.providers.dir.class=DirectoryConfigProvider
      listener.name.controller.ssl.truststore.location=/controller/truststore
      listener.name.replication.ssl.keystore.location=/replication/keystore
      listener.name.replication.max.connections=10
      listener.name.replication2.ssl.keystore.location=/other/keystore
      """;

  @TempDir
  Path directory;

  @Test
  void controllerClientPrefersSslSettingsOfControllerListener() throws IOException {
    assertEquals(
        Map.of(
            "security.protocol", "SSL",
            "ssl.keystore.location", "/shared/keystore",
            "ssl.truststore.location", "/controller/truststore",
            "config.providers", "dir",
            "config.providers.dir.class", "DirectoryConfigProvider"),
        parse(LISTENERS).clientProperties());
  }

  @Test
  void brokerClientPrefersSslSettingsOfInterBrokerListener() throws IOException {
    assertEquals(
        Map.of(
            "security.protocol", "SSL",
            "ssl.keystore.location", "/replication/keystore",
            "ssl.truststore.location", "/shared/truststore",
            "config.providers", "dir",
            "config.providers.dir.class", "DirectoryConfigProvider"),
        parse(LISTENERS).brokerClientProperties());
  }

  /** The format guard decides by the first directory whether a controller has metadata. */
  @Test
  void metadataDirectoryPrecedesLogDirectories() throws IOException {
    assertEquals(
        List.of(Path.of("/metadata"), Path.of("/a"), Path.of("/b")),
        parse("log.dirs=/a, /b\nmetadata.log.dir=/metadata\n").logDirectories());
  }

  private NodeProperties parse(String text) throws IOException {
    return new NodeProperties(Files.writeString(directory.resolve("kafka-0.properties"), text));
  }
}
