package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.TokenValidation;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.JvmOptionVariables;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the requirements of Kafka's built-in OAUTHBEARER callback handlers. The URLs that the
 * handlers open must be on the JVM's allow list, and newer Kafka releases also require an expected
 * issuer and audience to be configured.
 */
record OauthBearerCheck(KafkaNode node, Reporter reporter) {
  private static final String PROPERTY_PREFIX = "sasl.oauthbearer.";
  private static final String ALLOWED_URLS_PROPERTY =
      "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  private static final Pattern ALLOWED_URLS_OPTION =
      Pattern.compile("-D" + Pattern.quote(ALLOWED_URLS_PROPERTY) + "=([\"']?)([^\\s\"']*)\\1");

  void check() {
    if (!node.isReleaseKnown() || !node.release().isAtLeast(Threshold.OAUTH_ALLOWED_URLS)) {
      return;
    }
    boolean validates = usesHandler("server", "OAuthBearerValidatorCallbackHandler");
    for (NodeProperty option : node.declaredConfig().allProperties()) {
      boolean isOpened = validates && option.name().endsWith(PROPERTY_PREFIX + "jwks.endpoint.url")
          || option.name().endsWith(PROPERTY_PREFIX + "token.endpoint.url")
              && usesHandler("login", "OAuthBearerLoginCallbackHandler");
      if (option.isExplicit() && isOpened && reportIfUrlNotAllowed(option)) {
        return;
      }
    }
    if (validates && node.release().isAtLeast(Threshold.OAUTH_EXPECTED_CLAIMS)) {
      checkExpectedJwtClaim("issuer", "iss");
      checkExpectedJwtClaim("audience", "aud");
    }
  }

  /** Returns whether any listener uses the given built-in OAUTHBEARER callback handler. */
  private boolean usesHandler(String side, String name) {
    String option = "oauthbearer.sasl." + side + ".callback.handler.class";
    return node.listeners().stream()
        .filter(NodeListener::isSasl)
        .filter(each -> node.saslMechanisms(each).orElse(List.of()).contains("OAUTHBEARER"))
        .flatMap(each -> node.declaredConfig().value(each.prefixedPropertyName(option)).stream())
        .anyMatch(value ->
            value.strip().matches("org\\.apache\\.kafka\\.common\\.security\\..*\\." + name)
                || value.strip().equals(TokenValidation.HANDLER_CLASS));
  }

  private boolean reportIfUrlNotAllowed(NodeProperty option) {
    String url = option.value().orElse("").strip();
    Optional<String> allowed = allowedUrls();
    if (url.isEmpty() || allowed.isEmpty()) {
      return false;
    }
    List<String> urls = CommaList.split(allowed.get());
    if (urls.stream().map(String::strip).anyMatch(url::equals)) {
      return false;
    }
    reporter
        .at(
            option.definitionLocation(),
            allowed.get().isEmpty()
                ? "%s is %s, but the JVM of %s does not allow that URL, because -D%s is not set"
                    .formatted(option.name(), url, node.podName(), ALLOWED_URLS_PROPERTY)
                : "%s is %s, but -D%s of %s allows only %s"
                    .formatted(
                        option.name(), url, ALLOWED_URLS_PROPERTY, node.podName(), allowed.get()))
        .consequence(
            "Kafka 4.0 and later exit at startup with \"The URL cannot be accessed due to restrictions\"")
        .help("add -D%s=%s to KAFKA_OPTS, with exactly the same URL"
            .formatted(ALLOWED_URLS_PROPERTY, url))
        .about(option.name());
    return true;
  }

  /**
   * Returns the comma-separated URLs that the JVM allows, or empty if they cannot be determined.
   */
  private Optional<String> allowedUrls() {
    if (!node.image().hasKnownEntrypoint() || !node.environment().isComplete()) {
      return Optional.empty();
    }
    String allowed = "";
    for (EnvVariable variable : JvmOptionVariables.of(node)) {
      if (variable.value().isEmpty()) {
        return Optional.empty();
      }
      Matcher property = ALLOWED_URLS_OPTION.matcher(variable.value().get());
      while (property.find()) {
        allowed = property.group(2);
      }
    }
    return Optional.of(allowed);
  }

  private void checkExpectedJwtClaim(String name, String claim) {
    String option = PROPERTY_PREFIX + "expected." + name;
    String other = PROPERTY_PREFIX + "allow.unverified." + name;
    boolean isSet = !node.declaredConfig().isComplete()
        || node.declaredConfig().allProperties().stream()
            .anyMatch(each -> each.isExplicit()
                && (each.name().endsWith(option) || each.name().endsWith(other)));
    if (!isSet) {
      node.declaredConfig().allProperties().stream()
          .filter(each ->
              each.isExplicit() && each.name().endsWith(PROPERTY_PREFIX + "jwks.endpoint.url"))
          .findFirst()
          .ifPresent(keys -> reporter
              .at(
                  keys.definitionLocation(),
                  "%s of %s is not set".formatted(option, node.podName()))
              .consequence("Kafka 4.4 and later exit at startup")
              .help("set %s to the value of the %s claim in your tokens".formatted(option, claim))
              .about(option));
    }
  }
}
