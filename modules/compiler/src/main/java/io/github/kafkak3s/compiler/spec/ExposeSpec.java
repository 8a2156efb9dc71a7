package io.github.kafkak3s.compiler.spec;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The {@code expose} section of a listener, which configures access for clients outside Kubernetes.
 */
public final class ExposeSpec extends SpecSection<ExposeSpec> {
  static final SectionType<ExposeSpec> SECTION_TYPE =
      new SectionType<>("external access", ExposeSpec::new);

  public static final Field<ExposeSpec, Type> TYPE = SECTION_TYPE.required(
      "type",
      ValueTypes.choice(typesByYamlName()),
      "How clients reach the brokers. `NodePort` opens ports from 30000 upwards on every"
          + " Kubernetes node. `LoadBalancer` opens ports of your choice on every node through"
          + " K3s ServiceLB; with `target.loadBalancer: other`, it gives each broker its own"
          + " address instead. `Traefik` (an IngressRouteTCP) and `TLSRoute` (the Gateway API) use"
          + " one shared port and a separate host name for each broker, and require `tls`.");
  public static final Field<ExposeSpec, String> HOST = SECTION_TYPE.required(
      "host",
      FieldTypes.HOST,
      "The bootstrap host, as a DNS name or IP address. With `Traefik`, `TLSRoute` or per-broker"
          + " addresses, each broker advertises `<pod>.<host>`, such as"
          + " `kafka-0.kafka.example.com`.");
  public static final Field<ExposeSpec, Integer> PORT = SECTION_TYPE.optional(
      "port",
      ValueTypes.integer(1, 65535),
      "443 for `Traefik` and `TLSRoute`; the listener's port for `LoadBalancer`",
      "The bootstrap port. Required for `NodePort`. If brokers share a host, each broker uses the"
          + " port `<port> + 1 + <node id>`.");
  public static final Field<ExposeSpec, Gateway> GATEWAY = SECTION_TYPE.optional(
      "gateway",
      Gateway.SECTION_TYPE,
      "a generated Gateway for the Traefik of K3s",
      "For `TLSRoute`, the existing Gateway that the routes attach to. It needs a TLS listener with"
          + " `mode: Passthrough` that allows routes from Kafka's namespace.");

  private ExposeSpec(ParsedEntries values) {
    super(values);
  }

  /** The mechanism that forwards external connections. */
  public enum Type {
    /** A NodePort Service, reachable on every Kubernetes node. */
    NODE_PORT,
    /** Services of type LoadBalancer. */
    LOAD_BALANCER,
    /** The ingress proxy bundled with K3s. */
    TRAEFIK,
    /** TLSRoutes of the Gateway API. */
    TLS_ROUTE
  }

  /** A reference to a Gateway of the Gateway API. */
  public static final class Gateway extends SpecSection<Gateway> {
    static final SectionType<Gateway> SECTION_TYPE = new SectionType<>("a Gateway", Gateway::new);

    public static final Field<Gateway, String> NAME =
        SECTION_TYPE.required("name", FieldTypes.DNS_NAME, "The name of the Gateway.");
    public static final Field<Gateway, String> NAMESPACE = SECTION_TYPE.optional(
        "namespace", FieldTypes.DNS_LABEL, "Kafka's namespace", "The namespace of the Gateway.");
    public static final Field<Gateway, String> SECTION_NAME = SECTION_TYPE.optional(
        "sectionName",
        FieldTypes.DNS_NAME,
        "every listener that accepts the routes",
        "The name of the Gateway's listener.");

    private Gateway(ParsedEntries values) {
      super(values);
    }
  }

  private static Map<String, Type> typesByYamlName() {
    Map<String, Type> words = new LinkedHashMap<>();
    words.put("NodePort", Type.NODE_PORT);
    words.put("LoadBalancer", Type.LOAD_BALANCER);
    words.put("Traefik", Type.TRAEFIK);
    words.put("TLSRoute", Type.TLS_ROUTE);
    return words;
  }
}
