package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Tests the properties that pass broker addresses to a module's tests. */
class TestPropertiesTest {
  private final Properties properties = new Properties();
  private final Map<String, String> servers = new LinkedHashMap<>();

  TestPropertiesTest() {
    servers.put("PLAINTEXT", "127.0.0.1:4001,127.0.0.1:4002");
    servers.put("EXTERNAL", "127.0.0.1:4003");
  }

  @Test
  void firstListenerSetsUnqualifiedProperty() {
    new TestProperties(properties, "").publishConnectionProperties(servers, Optional.empty());
    assertEquals(
        "127.0.0.1:4001,127.0.0.1:4002", properties.getProperty("kafka-k3s.bootstrapServers"));
    assertEquals(
        "127.0.0.1:4001,127.0.0.1:4002",
        properties.getProperty("kafka-k3s.bootstrapServers.PLAINTEXT"));
    assertEquals("127.0.0.1:4003", properties.getProperty("kafka-k3s.bootstrapServers.EXTERNAL"));
  }

  @Test
  void appendsToExistingArgLine() {
    properties.setProperty("argLine", "-javaagent:jacoco.jar ");
    new TestProperties(properties, "").publishConnectionProperties(servers, Optional.empty());
    assertEquals(
        "-javaagent:jacoco.jar -Dkafka-k3s.bootstrapServers=127.0.0.1:4001,127.0.0.1:4002"
            + " -Dkafka-k3s.bootstrapServers.PLAINTEXT=127.0.0.1:4001,127.0.0.1:4002"
            + " -Dkafka-k3s.bootstrapServers.EXTERNAL=127.0.0.1:4003",
        properties.getProperty("argLine"));
  }

  @Test
  void setsArgLineWhenAbsent() {
    new TestProperties(properties, "")
        .publishConnectionProperties(Map.of("PLAINTEXT", "127.0.0.1:4001"), Optional.empty());
    assertEquals(
        "-Dkafka-k3s.bootstrapServers=127.0.0.1:4001"
            + " -Dkafka-k3s.bootstrapServers.PLAINTEXT=127.0.0.1:4001",
        properties.getProperty("argLine"));
  }

  @Test
  @Requires(Requirement.POSIX)
  void quotesUsersDirectoryWithSpecialCharacters() {
    Path users = Path.of("/my \"best\" shop/users");
    new TestProperties(properties, "").publishConnectionProperties(Map.of(), Optional.of(users));
    assertEquals(users.toString(), properties.getProperty("kafka-k3s.users"));
    assertEquals(
        "\"-Dkafka-k3s.users=/my \"'\"'\"best\"'\"'\" shop/users\""
            + " -Dkafka-k3s.usersUri=file:///my%20%22best%22%20shop/users",
        properties.getProperty("argLine"));
  }

  @Test
  void defaultsArgLineToEmptyWithoutOverwriting() {
    new TestProperties(properties, "").setArgLineIfAbsent();
    assertEquals("", properties.getProperty("argLine"));
    properties.setProperty("argLine", "-Xmx1g");
    new TestProperties(properties, "").setArgLineIfAbsent();
    assertEquals("-Xmx1g", properties.getProperty("argLine"));
  }
}
