package io.github.kafkak3s.compiler.spec;

/** The {@code tls} section: the source of the brokers' and controllers' certificate. */
public final class TlsSpec extends Fields<TlsSpec> {
  static final RecordType<TlsSpec> SHAPE =
      new RecordType<>("the certificate, from either secret or certManager", TlsSpec::new);

  public static final Field<TlsSpec, String> SECRET = SHAPE.optional(
      "secret",
      FieldTypes.DNS_NAME,
      "none",
      "The name of a Secret with `tls.crt`, `tls.key` and `ca.crt`, as created by"
          + " cert-manager or `mvn kafka-k3s:secrets`.");
  public static final Field<TlsSpec, CertManager> CERT_MANAGER = SHAPE.optional(
      "certManager",
      CertManager.SHAPE,
      "none",
      "The cert-manager issuer that signs the certificate. The bundle then contains a"
          + " Certificate for all host names of the cluster.");
  public static final Field<TlsSpec, Plaintext> PLAINTEXT = SHAPE.optional(
      "plaintext",
      Types.choice(Plaintext.values()),
      Plaintext.CLOSED,
      "closed",
      "Migrates a running plaintext cluster to TLS in three rolling updates. `used` opens"
          + " the TLS listeners while Kafka nodes still use plaintext. `open` switches the nodes"
          + " to TLS while clients may still use plaintext. `closed` removes the plaintext"
          + " listeners.");

  private TlsSpec(Values values) {
    super(values);
  }

  /** The steps for migrating a running cluster from plaintext to TLS. */
  public enum Plaintext {
    /** Brokers and controllers use plaintext; the TLS listeners are open. */
    USED,
    /** Brokers and controllers use TLS; the plaintext listeners are still open. */
    OPEN,
    /** There are no plaintext listeners. */
    CLOSED
  }

  /** A cert-manager issuer. */
  public static final class CertManager extends Fields<CertManager> {
    private static final RecordType<CertManager> SHAPE =
        new RecordType<>("a cert-manager issuer", CertManager::new);

    public static final Field<CertManager, String> ISSUER =
        SHAPE.required("issuer", FieldTypes.DNS_NAME, "The name of the issuer.");
    public static final Field<CertManager, String> KIND = SHAPE.optional(
        "kind",
        Types.text("Issuer or ClusterIssuer", "([A-Z][A-Za-z0-9]*)?Issuer"),
        "Issuer",
        "Issuer",
        "The issuer's kind: `Issuer` (in the same namespace) or `ClusterIssuer`. With"
            + " `group`, use the external issuer's kind, such as `StepClusterIssuer`.");
    public static final Field<CertManager, String> GROUP = SHAPE.optional(
        "group",
        FieldTypes.DNS_NAME,
        "cert-manager.io",
        "cert-manager.io",
        "The API group of an external issuer, such as `certmanager.step.sm` for step-ca.");

    private CertManager(Values values) {
      super(values);
    }
  }
}
