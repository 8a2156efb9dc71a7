package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.LoggedErrors.explainKafkaError;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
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
  void recognizesUnreachableOauthProvider(String message) throws Exception {
    assertEquals(
        "Kafka cannot start, because it needs the signing keys of the OAuth provider,"
            + " which does not respond",
        explainKafkaError(message).cause());
  }
}
