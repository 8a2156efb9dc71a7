package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownErrorTest {
  private static final String JWT_VALIDATOR_ERROR_PREFIX =
      "The class org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator defined in the"
          + " sasl.oauthbearer.jwt.validator.class configuration encountered an error on configure(): ";

  @Test
  void suggestsSecretsGoalForMissingSecret() {
    assertEquals(
        "run mvn kafka-k3s:secrets. It writes the Secret to a file and prints the"
            + " command that creates it",
        ClusterUnreachableException.of(QueryResult.failure(
                "Error from server (NotFound): secrets \"kafka-user-shop\" not found"))
            .help());
  }

  /**
   * Covers the wording of the message both before and after Kafka 4.1 changed it. A lab test
   * reproduces both messages on a real broker.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        JWT_VALIDATOR_ERROR_PREFIX + "java.net.ConnectException: Connection refused",
        JWT_VALIDATOR_ERROR_PREFIX + "java.net.UnknownHostException: sso.example.org",
        JWT_VALIDATOR_ERROR_PREFIX
            + "java.io.IOException: Non 200 status code (503 Service Unavailable)",
        "The OAuth validator configuration encountered an error when initializing the VerificationKeyResolver"
      })
  void recognizesUnreachableOauthProvider(String message) {
    assertEquals(
        "Kafka cannot start, because it needs the signing keys of the OAuth provider,"
            + " which does not respond",
        KnownError.match("kafka", message, word -> word).orElseThrow().cause());
  }

  /**
   * Assumes that the first string literal after {@code Causes.of(} is a template name, unless the
   * name is in a variable.
   */
  @Test
  void causesYamlMatchesNamesUsedInCode() throws Exception {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> sources =
        Files.list(Path.of("src/main/java/io/github/kafkak3s/operations/status"))) {
      for (Path source : sources.toList()) {
        code.append(Files.readString(source));
      }
    }
    Set<String> names = KnownError.loadTable("causes.yaml").byName().keySet();
    for (String name : names) {
      assertTrue(code.indexOf('"' + name + '"') >= 0, name);
      assertFalse(Causes.of(word -> word, name, 1, 2, 3, 4, 5).cause().isEmpty(), name);
    }
    Pattern.compile("Causes\\.of\\(\\s*context,\\s*\"([^\"]+)\"")
        .matcher(code)
        .results()
        .forEach(call -> assertTrue(names.contains(call.group(1)), call.group(1)));
  }
}
