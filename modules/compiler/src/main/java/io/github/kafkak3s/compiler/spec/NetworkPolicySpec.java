package io.github.kafkak3s.compiler.spec;

import java.util.List;
import java.util.Optional;

/** The {@code networkPolicy} section, which lists the namespaces that may connect. */
public final class NetworkPolicySpec extends SpecSection<NetworkPolicySpec> {
  static final SectionType<NetworkPolicySpec> SECTION_TYPE =
      new SectionType<>("which namespaces may connect", NetworkPolicySpec::new);

  public static final Field<NetworkPolicySpec, List<Located<Client>>> CLIENTS =
      SECTION_TYPE.optional(
          "clients",
          ValueTypes.listOf(Client.SECTION_TYPE),
          "every namespace",
          "The namespaces that may connect to the client listeners. All others are blocked,"
              + " including Kafka's own namespace unless it is listed.");

  private NetworkPolicySpec(ParsedEntries values) {
    super(values);
  }

  /** A namespace that a NetworkPolicy allows to connect. */
  public static final class Client extends SpecSection<Client> {
    static final SectionType<Client> SECTION_TYPE = new SectionType<>("a namespace", Client::new);

    public static final Field<Client, String> NAMESPACE = SECTION_TYPE.required(
        "namespace", FieldTypes.DNS_LABEL, "A namespace whose pods may connect.");

    private Client(ParsedEntries values) {
      super(values);
    }

    /** Returns the distinct namespaces in a client list; empty if the list is omitted. */
    public static List<String> distinctNamespacesOf(Optional<List<Located<Client>>> clients) {
      return clients.orElse(List.of()).stream()
          .map(client -> client.value().value(NAMESPACE))
          .distinct()
          .toList();
    }
  }
}
