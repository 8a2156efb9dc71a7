package io.github.kafkak3s.compiler.spec;

/** An entry of {@code spec.listeners}. */
public final class ListenerSpec extends SpecSection<ListenerSpec> {
  static final SectionType<ListenerSpec> SECTION_TYPE =
      new SectionType<>("a listener", ListenerSpec::new);

  public static final Field<ListenerSpec, Integer> PORT = SECTION_TYPE.required(
      "port", ValueTypes.integer(1, 65535), "The TCP port. It must be unique among all listeners.");
  public static final Field<ListenerSpec, Purpose> FOR = SECTION_TYPE.required(
      "for",
      ValueTypes.choice(Purpose.values()),
      "The listener's purpose: `brokers` (inter-broker traffic), `clients` or"
          + " `controllers`. There is exactly one listener each for `brokers` and `controllers`.");
  public static final Field<ListenerSpec, ListenerTls> TLS = SECTION_TYPE.optional(
      "tls",
      ListenerTls.TYPE,
      "true if `spec.tls` is set",
      "Set to `false` for a plaintext listener in a cluster with `spec.tls`. On a listener"
          + " with `expose`, `{secret: <name>}` selects a separate certificate that external"
          + " clients trust.");
  public static final Field<ListenerSpec, Authentication> AUTHENTICATION = SECTION_TYPE.optional(
      "authentication",
      ValueTypes.choice(Authentication.NONE, Authentication.OAUTH),
      "`spec.authentication`",
      "Overrides the cluster's authentication. `oauth` accepts only tokens. `none` gives"
          + " every client of this listener full access, and is meant for migrating clients to an"
          + " authenticated listener.");
  public static final Field<ListenerSpec, ExposeSpec> EXPOSE = SECTION_TYPE.optional(
      "expose",
      ExposeSpec.SECTION_TYPE,
      "not exposed",
      "Exposes this listener to clients outside Kubernetes. Clients inside Kubernetes use a"
          + " different listener.");

  private ListenerSpec(ParsedEntries values) {
    super(values);
  }

  /** The kind of peer that connects to a listener. */
  public enum Purpose {
    /** Other brokers. */
    BROKERS,
    /** Producers, consumers and administrators. */
    CLIENTS,
    /** Controllers, and brokers that fetch the metadata log. */
    CONTROLLERS
  }
}
