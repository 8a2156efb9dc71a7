import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates topics with one partition each. Arguments: the bootstrap server and the topic count. */
public final class CreateTopics {
  private static final int TOPICS_PER_REQUEST = 500;

  private CreateTopics() {}

  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[1]);
    try (Admin admin = Admin.create(
        Map.of("bootstrap.servers", arguments[0], "default.api.timeout.ms", "600000"))) {
      for (int first = 0; first < count; first += TOPICS_PER_REQUEST) {
        admin
            .createTopics(IntStream.range(first, Math.min(count, first + TOPICS_PER_REQUEST))
                .mapToObj(number -> new NewTopic("benchmark.topic-" + number, 1, (short) 1))
                .toList())
            .all()
            .get();
      }
    }
  }
}
