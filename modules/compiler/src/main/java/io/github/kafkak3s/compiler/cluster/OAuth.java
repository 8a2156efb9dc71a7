package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.OAuthSpec;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.TokenValidation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Token authentication against an OpenID Connect provider, using Kafka's built-in classes
 * (KIP-768).
 *
 * @param issuer the expected {@code iss} claim
 * @param audience the expected {@code aud} claim
 * @param usernameClaim the claim that holds the user name
 * @param jwksUrl the provider's JWKS URL
 * @param tokenEndpoint the provider's token endpoint URL, if known
 * @param scope the scope that clients request
 * @param caCertificatePem the CA of the provider's certificate, as single-line PEM
 */
public record OAuth(
    String issuer,
    String audience,
    String usernameClaim,
    String jwksUrl,
    Optional<String> tokenEndpoint,
    Optional<String> scope,
    Optional<String> caCertificatePem) {
  private static final String OAUTH_PACKAGE = "org.apache.kafka.common.security.oauthbearer.";
  static final String KAFKA_VALIDATOR = OAUTH_PACKAGE + "OAuthBearerValidatorCallbackHandler";
  private static final String MECHANISM = "OAUTHBEARER";

  /** Kafka 4.0 and later only connect to OAuth URLs listed in this system property. */
  private static final String ALLOWED_URLS_OPTION =
      "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=";

  /** Providers whose endpoints can be derived from the issuer URL. */
  private enum Provider {
    KEYCLOAK(
        "(https?://.+/realms/[^/]+)",
        "/protocol/openid-connect/certs",
        "/protocol/openid-connect/token",
        "azp"),
    ENTRA(
        "(https://login\\.(?:microsoftonline\\.(?:com|us)|partner\\.microsoftonline\\.cn)/[^/]+)/v2\\.0",
        "/discovery/v2.0/keys",
        "/oauth2/v2.0/token",
        "azp"),
    OKTA(
        "(https://[^/]+\\.okta(?:preview|-emea)?\\.com/oauth2/[^/]+)",
        "/v1/keys",
        "/v1/token",
        "sub");

    private final Pattern issuer;
    private final String keys;
    private final String tokens;
    private final String claim;

    Provider(String issuer, String keys, String tokens, String claim) {
      this.issuer = Pattern.compile(issuer);
      this.keys = keys;
      this.tokens = tokens;
      this.claim = claim;
    }
  }

  /** Resolves the {@code oauth} section; empty if the JWKS URL is neither given nor derivable. */
  static Optional<OAuth> of(OAuthSpec spec) {
    String issuer = spec.value(OAuthSpec.ISSUER);
    String audience = spec.value(OAuthSpec.AUDIENCE);
    Optional<String> keys = spec.optionalValue(OAuthSpec.JWKS_URL);
    Optional<String> tokens = spec.optionalValue(OAuthSpec.TOKEN_URL);
    Optional<String> scope = spec.optionalValue(OAuthSpec.SCOPE);
    String claim = "sub";
    for (Provider provider : Provider.values()) {
      Matcher known = provider.issuer.matcher(issuer);
      if (known.matches()) {
        keys = keys.or(() -> Optional.of(known.group(1) + provider.keys));
        tokens = tokens.or(() -> Optional.of(known.group(1) + provider.tokens));
        claim = provider.claim;
        if (provider == Provider.ENTRA) {
          scope = scope.or(() -> Optional.of(audience + "/.default"));
        }
      }
    }
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new OAuth(
        issuer,
        audience,
        spec.optionalValue(OAuthSpec.USERNAME_CLAIM).orElse(claim),
        keys.get(),
        tokens,
        scope,
        spec.optionalValue(OAuthSpec.CERTIFICATE_AUTHORITY)
            .map(pem -> pem.strip().replaceAll("\\s+", " "))));
  }

  /** Returns the issuer for a JWKS URL if the URL belongs to a known provider. */
  public static Optional<String> issuerOf(String jwksUrl) {
    for (Provider provider : Provider.values()) {
      if (jwksUrl.endsWith(provider.keys)) {
        String issuer = jwksUrl.substring(0, jwksUrl.length() - provider.keys.length())
            + (provider == Provider.ENTRA ? "/v2.0" : "");
        if (provider.issuer.matcher(issuer).matches()) {
          return Optional.of(issuer);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether the provider requires a scope and no scope is configured. */
  boolean isRequiredScopeMissing() {
    return scope.isEmpty() && Provider.OKTA.issuer.matcher(issuer).matches();
  }

  /**
   * Returns the JVM option that adds the JWKS URL to Kafka's allow list. Brokers do not start
   * without this option.
   */
  String allowedUrlsJvmOption() {
    return ALLOWED_URLS_OPTION + jwksUrl;
  }

  /** Returns the token validation properties for a node with an OAuth listener. */
  Map<String, String> tokenValidationProperties() {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("sasl.oauthbearer.expected.issuer", issuer);
    options.put("sasl.oauthbearer.expected.audience", audience);
    options.put("sasl.oauthbearer.jwks.endpoint.url", jwksUrl);
    options.put("sasl.oauthbearer.sub.claim.name", usernameClaim);
    return options;
  }

  /**
   * Returns the properties of a listener that accepts tokens.
   *
   * @param hasPasswords whether the listener also accepts SCRAM passwords
   */
  Map<String, String> listenerProperties(Listener listener, boolean hasPasswords) {
    String prefix = ListenerOption.prefix(listener.name());
    String own = prefix + "oauthbearer.";
    Map<String, String> options = new LinkedHashMap<>();
    options.put(
        prefix + "sasl.enabled.mechanisms",
        hasPasswords ? "SCRAM-SHA-512," + MECHANISM : MECHANISM);
    // If the OAuth login module has any options, it tries to create an unsecured token for the
    // broker itself, so it needs a subject claim. That token never leaves the broker.
    options.put(
        own + "sasl.jaas.config",
        buildJaasConfig(
            caCertificatePem.isEmpty() ? "" : " unsecuredLoginStringClaim_sub=\"unused\""));
    options.put(prefix + TokenValidation.HANDLER_PROPERTY, KAFKA_VALIDATOR);
    // Require reauthentication, because otherwise a connection would stay open after its token has
    // expired.
    options.put(own + "connections.max.reauth.ms", "3600000");
    return options;
  }

  /**
   * Returns the client properties for the client credentials flow. The client secret is read from
   * an environment variable.
   *
   * @param clientId the client id registered with the provider
   */
  public Map<String, String> clientProperties(String clientId) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("security.protocol", "SASL_SSL");
    options.put("sasl.mechanism", MECHANISM);
    options.put(
        "sasl.login.callback.handler.class", OAUTH_PACKAGE + "OAuthBearerLoginCallbackHandler");
    tokenEndpoint.ifPresent(url -> options.put("sasl.oauthbearer.token.endpoint.url", url));
    options.put("config.providers", "env");
    options.put(
        "config.providers.env.class",
        "org.apache.kafka.common.config.provider.EnvVarConfigProvider");
    options.put(
        "sasl.jaas.config",
        buildJaasConfig(" clientId=\"%s\" clientSecret=\"${env:OAUTH_CLIENT_SECRET}\"%s"
            .formatted(clientId, scope.map(" scope=\"%s\""::formatted).orElse(""))));
    return options;
  }

  private String buildJaasConfig(String extraOptions) {
    return OAUTH_PACKAGE + "OAuthBearerLoginModule required" + extraOptions
        + caCertificatePem
            .map(" ssl.truststore.type=\"PEM\" ssl.truststore.certificates=\"%s\""::formatted)
            .orElse("")
        + ";";
  }
}
