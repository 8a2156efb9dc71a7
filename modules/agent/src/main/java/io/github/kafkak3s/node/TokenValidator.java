package io.github.kafkak3s.node;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler;

/**
 * Kafka's token validator, except that it rejects the names in {@code super.users}. Kafka's
 * authorizer cannot distinguish a token for {@code CN=kafka} from the brokers' certificate.
 */
public final class TokenValidator extends OAuthBearerValidatorCallbackHandler {
  private Set<String> superUsers = Set.of();

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaasEntries) {
    super.configure(configs, mechanism, jaasEntries);
    superUsers = Stream.of(Objects.toString(configs.get("super.users"), "").split(";", -1))
        .map(String::trim)
        .collect(Collectors.toSet());
  }

  @Override
  public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
    super.handle(callbacks);
    for (Callback callback : callbacks) {
      if (callback instanceof OAuthBearerValidatorCallback) {
        OAuthBearerValidatorCallback result = (OAuthBearerValidatorCallback) callback;
        if (result.token() != null
            && superUsers.contains("User:" + result.token().principalName())) {
          result.error("invalid_token", null, null);
        }
      }
    }
  }
}
