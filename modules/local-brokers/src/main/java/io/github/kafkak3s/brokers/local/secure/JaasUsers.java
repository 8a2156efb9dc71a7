package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The user names in a {@code sasl.jaas.config} value. Passwords are not stored.
 *
 * @param username the Kafka node's own user; empty if absent or not given literally
 * @param users the users that the PLAIN module accepts, from entries like {@code user_alice="…"}
 */
record JaasUsers(Optional<String> username, List<String> users) {
  private static final String USER_PREFIX = "user_";

  /** Parses the user names from a JAAS config, whose passwords may be placeholders. */
  static JaasUsers parse(String text) {
    Optional<LoginModuleEntry> module = ParsedJaasConfig.parsePropertyValue(text).stream()
        .flatMap(jaas -> jaas.sections().get(0).modules().stream())
        .findFirst();
    return new JaasUsers(
        module.flatMap(LoginModuleEntry::username),
        module.stream()
            .flatMap(each -> each.options().keySet().stream())
            .filter(option -> option.startsWith(USER_PREFIX))
            .map(option -> option.substring(USER_PREFIX.length()))
            .toList());
  }

  /**
   * Returns the {@code sasl.jaas.config} value for a mechanism.
   *
   * @param password maps a user name to a password or a config provider reference
   */
  String toJaasConfig(String mechanism, UnaryOperator<String> password) {
    Map<String, String> options = new LinkedHashMap<>();
    if (mechanism.equals(ListenerSecurity.OAUTH_MECHANISM)) {
      username.ifPresent(name -> options.put("unsecuredLoginStringClaim_sub", name));
    } else {
      username.ifPresent(name -> {
        options.put("username", name);
        options.put("password", password.apply(name));
      });
      users.forEach(user -> options.put(USER_PREFIX + user, password.apply(user)));
    }
    return LoginModuleEntry.forMechanism(mechanism, options).toPropertyValue();
  }
}
