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
  private static final class CustomCertificate extends Fields<CustomCertificate> {
    private static final RecordType<CustomCertificate> SHAPE =
        new RecordType<>("the certificate of a listener", CustomCertificate::new);
    private static final Field<CustomCertificate, String> SECRET = SHAPE.required(
        "secret",
        FieldTypes.DNS_NAME,
        "The name of a Secret with the full certificate chain in `tls.crt` and the key in"
            + " `tls.key`.");

    private CustomCertificate(Values values) {
      super(values);
    }
  }

  private record Type() implements ValueType<ListenerTls> {
    private static final ValueType<Boolean> BOOLEAN_TYPE = Types.bool();

    @Override
    public Optional<ListenerTls> read(YamlNode node, Findings findings) {
      return node instanceof YamlMap
          ? CustomCertificate.SHAPE
              .read(node, findings)
              .map(own -> new ListenerTls(true, own.find(CustomCertificate.SECRET)))
          : BOOLEAN_TYPE.read(node, findings).map(is -> new ListenerTls(is, Optional.empty()));
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of(
          "anyOf", List.of(BOOLEAN_TYPE.schema(partial), CustomCertificate.SHAPE.schema(partial)));
    }

    @Override
    public String description() {
      return BOOLEAN_TYPE.description() + ", or a map with secret";
    }

    @Override
    public Map<String, RecordType<?>> nestedSections() {
      return CustomCertificate.SHAPE.nestedSections();
    }
  }
}
