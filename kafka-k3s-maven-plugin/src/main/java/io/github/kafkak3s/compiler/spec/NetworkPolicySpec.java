package io.github.kafkak3s.compiler.spec;

import java.util.List;
import java.util.Optional;

/** The {@code networkPolicy} section, which lists the namespaces that may connect. */
public final class NetworkPolicySpec extends Fields<NetworkPolicySpec> {
  static final RecordType<NetworkPolicySpec> SHAPE =
      new RecordType<>("which namespaces may connect", NetworkPolicySpec::new);

  public static final Field<NetworkPolicySpec, List<Located<Client>>> CLIENTS = SHAPE.optional(
      "clients",
      Types.listOf(Client.SHAPE),
      "every namespace",
      "The namespaces that may connect to the client listeners. All others are blocked,"
          + " including Kafka's own namespace unless it is listed.");

  private NetworkPolicySpec(Values values) {
    super(values);
  }

  /** A namespace that a NetworkPolicy allows to connect. */
  public static final class Client extends Fields<Client> {
    static final RecordType<Client> SHAPE = new RecordType<>("a namespace", Client::new);

    public static final Field<Client, String> NAMESPACE =
        SHAPE.required("namespace", FieldTypes.DNS_LABEL, "A namespace whose pods may connect.");

    private Client(Values values) {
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
