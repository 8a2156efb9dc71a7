package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A listener's {@code tls} field.
 *
 * @param isEncrypted whether the listener uses TLS
 * @param secret the Secret with the listener's own certificate; empty to use the cluster's
 *     certificate
 */
public record ListenerTls(boolean isEncrypted, Optional<Located<String>> secret) {
  static final ValueType<ListenerTls> TYPE = new Type();

  /** The map form of {@code tls}, which names a listener-specific certificate. */
  private static final class CustomCertificate extends SpecSection<CustomCertificate> {
    private static final SectionType<CustomCertificate> SECTION_TYPE =
        new SectionType<>("the certificate of a listener", CustomCertificate::new);
    private static final Field<CustomCertificate, String> SECRET = SECTION_TYPE.required(
        "secret",
        FieldTypes.DNS_NAME,
        "The name of a Secret with the full certificate chain in `tls.crt` and the key in"
            + " `tls.key`.");

    private CustomCertificate(ParsedEntries values) {
      super(values);
    }
  }

  private record Type() implements ValueType<ListenerTls> {
    private static final ValueType<Boolean> BOOLEAN_TYPE = ValueTypes.bool();

    @Override
    public Optional<ListenerTls> read(YamlNode node, Findings findings) {
      return node instanceof YamlMap
          ? CustomCertificate.SECTION_TYPE
              .read(node, findings)
              .map(own -> new ListenerTls(true, own.find(CustomCertificate.SECRET)))
          : BOOLEAN_TYPE.read(node, findings).map(is -> new ListenerTls(is, Optional.empty()));
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of(
          "anyOf",
          List.of(BOOLEAN_TYPE.schema(partial), CustomCertificate.SECTION_TYPE.schema(partial)));
    }

    @Override
    public String description() {
      return BOOLEAN_TYPE.description() + ", or a map with the field secret";
    }

    @Override
    public Map<String, SectionType<?>> nestedSections() {
      return CustomCertificate.SECTION_TYPE.nestedSections();
    }
  }
}
