package io.github.kafkak3s.compiler.spec;

/** The {@code tls} section: the source of the brokers' and controllers' certificate. */
public final class TlsSpec extends SpecSection<TlsSpec> {
  static final SectionType<TlsSpec> SECTION_TYPE =
      new SectionType<>("the certificate, from either secret or certManager", TlsSpec::new);

  public static final Field<TlsSpec, String> SECRET = SECTION_TYPE.optional(
      "secret",
      FieldTypes.DNS_NAME,
      "none",
      "The name of a Secret with `tls.crt`, `tls.key` and `ca.crt`, as created by"
          + " cert-manager or `mvn kafka-k3s:secrets`.");
  public static final Field<TlsSpec, CertManager> CERT_MANAGER = SECTION_TYPE.optional(
      "certManager",
      CertManager.SECTION_TYPE,
      "none",
      "The cert-manager issuer that signs the certificate. The bundle then contains a"
          + " Certificate for all host names of the cluster.");
  public static final Field<TlsSpec, PlaintextStage> PLAINTEXT = SECTION_TYPE.optional(
      "plaintext",
      ValueTypes.choice(PlaintextStage.values()),
      PlaintextStage.CLOSED,
      "closed",
      "Migrates a running plaintext cluster to TLS in three rolling updates. `used` opens"
          + " the TLS listeners while Kafka nodes still use plaintext. `open` switches the nodes"
          + " to TLS while clients may still use plaintext. `closed` removes the plaintext"
          + " listeners.");

  private TlsSpec(ParsedEntries values) {
    super(values);
  }

  /** The steps for migrating a running cluster from plaintext to TLS. */
  public enum PlaintextStage {
    /** Brokers and controllers use plaintext; the TLS listeners are open. */
    USED,
    /** Brokers and controllers use TLS; the plaintext listeners are still open. */
    OPEN,
    /** There are no plaintext listeners. */
    CLOSED
  }

  /** A cert-manager issuer. */
  public static final class CertManager extends SpecSection<CertManager> {
    private static final SectionType<CertManager> SECTION_TYPE =
        new SectionType<>("a cert-manager issuer", CertManager::new);

    public static final Field<CertManager, String> ISSUER =
        SECTION_TYPE.required("issuer", FieldTypes.DNS_NAME, "The name of the issuer.");
    public static final Field<CertManager, String> KIND = SECTION_TYPE.optional(
        "kind",
        ValueTypes.text("Issuer or ClusterIssuer", "([A-Z][A-Za-z0-9]*)?Issuer"),
        "Issuer",
        "Issuer",
        "The issuer's kind: `Issuer` (in the same namespace) or `ClusterIssuer`. With"
            + " `group`, use the external issuer's kind, such as `StepClusterIssuer`.");
    public static final Field<CertManager, String> GROUP = SECTION_TYPE.optional(
        "group",
        FieldTypes.DNS_NAME,
        "cert-manager.io",
        "cert-manager.io",
        "The API group of an external issuer, such as `certmanager.step.sm` for step-ca.");

    public static final Field<CertManager, String> DURATION = SECTION_TYPE.optional(
        "duration",
        ValueTypes.text("a number of hours, such as 2160h", "[1-9][0-9]{0,5}h"),
        "ten years with `agent: false`; otherwise cert-manager's 90 days",
        "The lifetime to request for the broker certificate, such as `24h`. Set it if the issuer rejects"
            + " the default. Without the agent, each renewal"
            + " needs a restart, which the `restarter` performs.");

    private CertManager(ParsedEntries values) {
      super(values);
    }
  }
}
