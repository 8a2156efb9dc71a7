package io.github.kafkak3s.compiler.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code networkPolicy} section, which lists the pods that may connect. */
public final class NetworkPolicySpec extends SpecSection<NetworkPolicySpec> {
  static final SectionType<NetworkPolicySpec> SECTION_TYPE =
      new SectionType<>("the allowed clients", NetworkPolicySpec::new);

  public static final Field<NetworkPolicySpec, List<Located<Client>>> CLIENTS =
      SECTION_TYPE.optional(
          "clients",
          ValueTypes.listOf(Client.SECTION_TYPE),
          "every namespace",
          "The pods that may connect to the client listeners, by namespace and labels. All others are"
              + " blocked, even in Kafka's own namespace.");

  private NetworkPolicySpec(ParsedEntries values) {
    super(values);
  }

  /** The pods of one namespace that a NetworkPolicy allows to connect. */
  public static final class Client extends SpecSection<Client> {
    static final SectionType<Client> SECTION_TYPE =
        new SectionType<>("an allowed client", Client::new);

    public static final Field<Client, String> NAMESPACE = SECTION_TYPE.required(
        "namespace", FieldTypes.DNS_LABEL, "A namespace whose pods may connect.");
    public static final Field<Client, Map<String, Located<String>>> POD_LABELS =
        SECTION_TYPE.optional(
            "podLabels",
            FieldTypes.LABELS,
            Map.of(),
            "every pod of the namespace",
            "The labels that a pod must have, such as `{app: shop}`. A pod needs all of them.");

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
