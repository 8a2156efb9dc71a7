package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.secure.RefusedClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientRejectionCheckTest {
  private FakeCluster fake;

  @BeforeEach
  void createThreeNodeCluster() throws Exception {
    fake = new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), 500_000);
    fake.context
        .refusedClients()
        .add(client("a wrong password", "wrong", "SaslAuthenticationException"));
    fake.context.refusedClients().add(client("no ACL", "stranger", "TopicAuthorizationException"));
  }

  private static RefusedClient client(String description, String file, String exception) {
    return new RefusedClient(description, "CLIENT", Path.of(file), exception);
  }

  private List<String> findUnexpectedResults(
      String wrongPasswordException, String unauthorizedException) throws Exception {
    Map<String, String> exceptions =
        Map.of("wrong", wrongPasswordException, "stranger", unauthorizedException);
    fake.stubResponse("refusal", arguments -> {
      assertEquals("drill", arguments.get(1));
      String exception = exceptions.get(arguments.get(0));
      return List.of(List.of(exception, exception.isEmpty() ? "" : exception + ": no"));
    });
    return new ClientRejectionCheck(fake.context).findUnexpectedResults("drill");
  }

  @Test
  void passesWhenAllClientsAreRejected() throws Exception {
    assertEquals(
        List.of(),
        findUnexpectedResults("SaslAuthenticationException", "TopicAuthorizationException"));
    assertEquals(
        ". Kafka rejected 2 unauthorized clients",
        new ClientRejectionCheck(fake.context).summary());
  }

  @Test
  void reportsClientThatWasAccepted() throws Exception {
    assertEquals(
        List.of(
            "a client that connected to listener CLIENT with no ACL was accepted instead of getting"
                + " TopicAuthorizationException, so every client can read and write"),
        findUnexpectedResults("SaslAuthenticationException", ""));
  }

  @Test
  void reportsUnexpectedException() throws Exception {
    assertEquals(
        List.of(
            "a client that connected to listener CLIENT with a wrong password was expected to get"
                + " SaslAuthenticationException, but got TimeoutException: no"),
        findUnexpectedResults("TimeoutException", "TopicAuthorizationException"));
  }

  @Test
  void reportsMissingResponse() throws Exception {
    fake.stubResponse("refusal", arguments -> null);
    assertEquals(
        List.of(
            "a client that connected to listener CLIENT with a wrong password was expected to get"
                + " SaslAuthenticationException, but the check failed: the request timed out",
            "a client that connected to listener CLIENT with no ACL was expected to get"
                + " TopicAuthorizationException, but the check failed: the request timed out"),
        new ClientRejectionCheck(fake.context).findUnexpectedResults("drill"));
  }

  @Test
  void reportsNothingWithoutClientsToReject() throws Exception {
    fake.context.refusedClients().clear();
    assertEquals(List.of(), new ClientRejectionCheck(fake.context).findUnexpectedResults("drill"));
    assertEquals("", new ClientRejectionCheck(fake.context).summary());
  }
}
