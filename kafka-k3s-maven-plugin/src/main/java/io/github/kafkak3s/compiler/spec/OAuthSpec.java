package io.github.kafkak3s.compiler.spec;

/**
 * The {@code oauth} section, which describes the OpenID Connect provider whose tokens the brokers
 * accept.
 */
public final class OAuthSpec extends Fields<OAuthSpec> {
  private static final ValueType<String> URL = Types.text("a URL", "https?://[^\\s,;'\"\\\\$*]+");

  static final RecordType<OAuthSpec> SHAPE =
      new RecordType<>("an OpenID Connect provider", OAuthSpec::new);

  public static final Field<OAuthSpec, String> ISSUER = SHAPE.required(
      "issuer",
      URL,
      "The expected `iss` claim of tokens, such as `https://sso.example.org/realms/shop`.");
  public static final Field<OAuthSpec, String> AUDIENCE = SHAPE.required(
      "audience",
      Types.text("text without spaces", "\\S+"),
      "The expected `aud` claim. Tokens for other audiences are rejected.");
  public static final Field<OAuthSpec, String> USERNAME_CLAIM = SHAPE.optional(
      "usernameClaim",
      Types.text("the name of a claim", "[^\\s,;'\"\\\\$]+"),
      "`azp` for Keycloak and Entra, otherwise `sub`",
      "The claim that holds the user name. For services this is usually the client id.");
  public static final Field<OAuthSpec, String> JWKS = SHAPE.optional(
      "jwksEndpointUrl",
      URL,
      "derived from `issuer` for Keycloak, Entra and Okta",
      "The URL of the provider's signing keys: `jwks_uri` in its"
          + " `.well-known/openid-configuration`.");
  public static final Field<OAuthSpec, String> TOKEN = SHAPE.optional(
      "tokenEndpointUrl",
      URL,
      "derived from `issuer` for Keycloak, Entra and Okta",
      "The provider's `token_endpoint`. Only used in the generated `client.properties`.");
  public static final Field<OAuthSpec, String> SCOPE = SHAPE.optional(
      "scope",
      Types.text("a scope", "[^'\"\\\\$;]+"),
      "`<audience>/.default` for Entra, otherwise none",
      "The scope that clients request. Only used in the generated `client.properties`.");
  public static final Field<OAuthSpec, String> CERTIFICATE_AUTHORITY = SHAPE.optional(
      "certificateAuthority",
      Types.text(
          "certificates in PEM format",
          "(?:\\s*-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----\\s*)+"),
      "Java's default truststore",
      "The CA that signed the provider's certificate. Only needed for a private CA.");

  private OAuthSpec(Values values) {
    super(values);
  }
}
