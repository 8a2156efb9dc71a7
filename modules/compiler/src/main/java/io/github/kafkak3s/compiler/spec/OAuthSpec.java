package io.github.kafkak3s.compiler.spec;

/**
 * The {@code oauth} section, which describes the OpenID Connect provider whose tokens the brokers
 * accept.
 */
public final class OAuthSpec extends SpecSection<OAuthSpec> {
  private static final ValueType<String> URL =
      ValueTypes.text("an http or https URL", "https?://[^\\s,;'\"\\\\$*]+");

  static final SectionType<OAuthSpec> SECTION_TYPE =
      new SectionType<>("an OpenID Connect provider", OAuthSpec::new);

  public static final Field<OAuthSpec, String> ISSUER = SECTION_TYPE.required(
      "issuer",
      URL,
      "The expected `iss` claim of tokens, such as `https://sso.example.org/realms/shop`.");
  public static final Field<OAuthSpec, String> AUDIENCE = SECTION_TYPE.required(
      "audience",
      ValueTypes.text("text without spaces", "\\S+"),
      "The expected `aud` claim. Tokens for other audiences are rejected.");
  public static final Field<OAuthSpec, String> USERNAME_CLAIM = SECTION_TYPE.optional(
      "usernameClaim",
      ValueTypes.text("a claim name such as preferred_username", "[^\\s,;'\"\\\\$]+"),
      "`azp` for Keycloak and Entra, otherwise `sub`",
      "The claim that holds the user name. For services this is usually the client id.");
  public static final Field<OAuthSpec, String> JWKS_URL = SECTION_TYPE.optional(
      "jwksEndpointUrl",
      URL,
      "derived from `issuer` for Keycloak, Entra and Okta",
      "The URL of the provider's signing keys: `jwks_uri` in its"
          + " `.well-known/openid-configuration`.");
  public static final Field<OAuthSpec, String> TOKEN_URL = SECTION_TYPE.optional(
      "tokenEndpointUrl",
      URL,
      "derived from `issuer` for Keycloak, Entra and Okta",
      "The provider's `token_endpoint`. Only used in the generated `client.properties`.");
  public static final Field<OAuthSpec, String> SCOPE = SECTION_TYPE.optional(
      "scope",
      ValueTypes.text("a scope name without quotes, '$' or ';'", "[^'\"\\\\$;]+"),
      "`<audience>/.default` for Entra, otherwise none",
      "The scope that clients request. Only used in the generated `client.properties`.");
  public static final Field<OAuthSpec, String> CERTIFICATE_AUTHORITY = SECTION_TYPE.optional(
      "certificateAuthority",
      ValueTypes.text(
          "certificates in PEM format",
          "(?:\\s*-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----\\s*)+"),
      "Java's default truststore",
      "The CA that signed the provider's certificate. Only needed for a private CA.");

  private OAuthSpec(ParsedEntries values) {
    super(values);
  }
}
