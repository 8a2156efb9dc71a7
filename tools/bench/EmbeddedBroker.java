import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Starts Spring's embedded broker with six topics, for tools/bench/start. */
public final class EmbeddedBroker {
  public static void main(String[] args) {
    System.out.println("embedded: starting");
    var broker = new EmbeddedKafkaKraftBroker(1, 3, "a", "b", "c", "d", "e", "f");
    broker.afterPropertiesSet();
    System.out.println("embedded: ready");
    broker.destroy();
    System.exit(0);
  }
}
