import com.sun.management.OperatingSystemMXBean;
import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.tasks.TaskRunner;
import io.github.kafkak3s.node.network.NetworkProbes;
import io.github.kafkak3s.node.usage.MetricsEndpoint;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Runs the network probes of a whole cluster in one JVM. See the script {@code probes}. */
final class ProbeBenchmark {
  private static final int WARM_UP_SECONDS = 25;
  private static final int SECONDS = 120;
  private static final int BROKER_PORT = 29094;
  private static final int CONTROLLER_PORT = 29096;

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    int nodes = Integer.parseInt(arguments[1]);
    StringJoiner voters = new StringJoiner(",");
    StringJoiner brokers = new StringJoiner("\n");
    for (int id = 0; id < nodes; id++) {
      voters.add(id + "@" + host(id) + ":" + CONTROLLER_PORT);
      brokers.add("broker." + id + "=" + host(id) + ":" + BROKER_PORT);
    }
    Files.writeString(directory.resolve("format.policy"), brokers.toString());
    AgentContext first = startNode(directory, 0, voters.toString());
    for (int id = 1; id < nodes; id++) {
      startNode(directory, id, voters.toString());
    }

    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Thread.sleep(WARM_UP_SECONDS * 1_000L);
    long before = system.getProcessCpuTime();
    Thread.sleep(SECONDS * 1_000L);
    double percent = (system.getProcessCpuTime() - before) / 1e7 / SECONDS;
    Map<String, Long> report = new TreeMap<>();
    first.reports().putUsage(report);
    System.out.printf("%d nodes: %.3f%% of a core for each%n%s%n", nodes, percent / nodes, report);
  }

  private static AgentContext startNode(Path directory, int id, String voters) throws IOException {
    Path config = Files.writeString(directory.resolve("kafka-" + id + ".properties"), """
        process.roles=broker,controller
        controller.quorum.voters=%s
        inter.broker.listener.name=BROKER
        advertised.listeners=BROKER://%s:%s
        """.formatted(voters, host(id), BROKER_PORT));
    AgentContext context = new AgentContext(config, directory);
    TaskRunner tasks = new TaskRunner();
    InetAddress address = InetAddress.getByName(host(id));
    for (int port : new int[] {BROKER_PORT, CONTROLLER_PORT, AgentPort.number().getAsInt()}) {
      MetricsEndpoint endpoint = new MetricsEndpoint(
          new ServerSocket(port, 0, address), page -> context.reports().findPage(page).orElse(""));
      tasks.add("server", 1, () -> {
        endpoint.serveNextRequest();
        return 0;
      });
    }
    tasks.add("network-probes", NetworkProbes.PAUSE_MILLIS, NetworkProbes.createTask(context));
    tasks.start();
    return context;
  }

  private static String host(int id) {
    return "127.0.7." + (id + 1);
  }
}
