package io.github.kafkak3s.brokers.local.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;

class JaasTest {
  private static final String PLAIN_MODULE_PREFIX =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";

  @Test
  void parsesUserNamesButNotPasswords() {
    JaasUsers jaas = JaasUsers.parse(
        PLAIN_MODULE_PREFIX + "username=\"broker\" password=\"${file:/c/users:broker}\""
            + " user_broker=\"${file:/c/users:broker}\" user_order-service=\"top secret\";");
    assertEquals(new JaasUsers(Optional.of("broker"), List.of("broker", "order-service")), jaas);
  }

  @Test
  void ignoresUserNameFromConfigProvider() {
    assertEquals(
        new JaasUsers(Optional.empty(), List.of()),
        JaasUsers.parse(
            PLAIN_MODULE_PREFIX + "username=\"${file:/c/users:name}\" password=\"x\";"));
    assertEquals(
        new JaasUsers(Optional.empty(), List.of()), JaasUsers.parse("${file:/c/users:jaas}"));
    assertEquals(new JaasUsers(Optional.empty(), List.of()), JaasUsers.parse("<unknown>"));
  }

  @Test
  void acceptsSingleQuotes() {
    assertEquals(
        new JaasUsers(Optional.of("admin"), List.of("bob")),
        JaasUsers.parse(PLAIN_MODULE_PREFIX + "username='admin' password='x' user_bob='y';"));
  }

  /** Checks the generated config with Kafka's own JAAS parser. */
  @Test
  void kafkaParsesGeneratedConfig() {
    String text = new JaasUsers(Optional.of("broker"), List.of("broker", "order-service"))
        .toJaasConfig("PLAIN", user -> "of-" + user);
    Map<String, Password> options =
        Map.of("plain." + SaslConfigs.SASL_JAAS_CONFIG, new Password(text));
    JaasContext context =
        JaasContext.loadServerContext(new ListenerName("CLIENT"), "PLAIN", options);
    assertEquals(
        Map.of(
            "username", "broker",
            "password", "of-broker",
            "user_broker", "of-broker",
            "user_order-service", "of-order-service"),
        context.configurationEntries().get(0).getOptions());
  }
}
