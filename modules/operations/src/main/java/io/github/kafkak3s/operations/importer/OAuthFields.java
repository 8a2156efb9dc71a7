package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.compiler.cluster.OAuth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the {@code oauth} field from the brokers' token validation settings. */
final class OAuthFields {
  private static final String DEFAULT_PRINCIPAL_CLAIM = "sub";

  private OAuthFields() {}

  /**
   * Returns the {@code oauth} field. If the issuer, audience or JWKS URL is unknown, adds a comment
   * and returns an empty map.
   */
  static Map<String, Object> of(
      String issuer, String audience, String jwksUrl, String claim, Notes notes) {
    String known = issuer.isEmpty() ? OAuth.issuerOf(jwksUrl).orElse("") : issuer;
    if (known.isEmpty() || audience.isEmpty() || jwksUrl.isEmpty()) {
      notes.explain(
          "OAuth was not imported, because the manifests do not specify %s. To accept OAuth tokens, set oauth: {issuer: %s, audience: %s}."
              .formatted(
                  jwksUrl.isEmpty()
                      ? "where the provider publishes its keys"
                      : known.isEmpty() ? "the issuer of the tokens" : "the audience of the tokens",
                  known.isEmpty() ? "<iss claim>" : known,
                  audience.isEmpty() ? "<aud claim>" : audience),
          List.of("spec", "authentication"));
      return Map.of();
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("issuer", known);
    fields.put("audience", audience);
    fields.put("usernameClaim", claim.isEmpty() ? DEFAULT_PRINCIPAL_CLAIM : claim);
    fields.put("jwksEndpointUrl", jwksUrl);
    return fields;
  }
}
