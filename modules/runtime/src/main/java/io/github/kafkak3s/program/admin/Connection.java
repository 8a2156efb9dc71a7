package io.github.kafkak3s.program.admin;

import io.github.kafkak3s.program.FatalErrors;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;

/**
 * The provisioner's admin client. It is reused until a request fails. A new client resolves the
 * bootstrap servers again and loads the current certificates.
 */
public final class Connection implements AutoCloseable {
  private static final int CONNECT_MILLIS = 10_000;

  private final Properties client;
  private Admin admin;

  public Connection(Properties client) {
    this.client = client;
  }

  /** Creates a client with timeouts that are short enough not to delay the next pass. */
  public static Admin createClient(Properties client) {
    Properties options = new Properties();
    options.put("request.timeout.ms", "15000");
    options.put("default.api.timeout.ms", "30000");
    options.put("enable.metrics.push", "false");
    // Without the JMX reporter, the JVM loads fewer classes.
    options.put("metric.reporters", "");
    options.putAll(client);
    return Admin.create(options);
  }

  /** Returns a client that has just reached the cluster, or fails after a short timeout. */
  public Admin open() throws ExecutionException, InterruptedException {
    if (admin == null) {
      admin = createClient(client);
      FatalErrors.watchClientThreads();
    }
    admin
        .describeCluster(new DescribeClusterOptions().timeoutMs(CONNECT_MILLIS))
        .nodes()
        .get();
    return admin;
  }

  /** Closes the client. The next {@link #open} creates another. */
  @Override
  public void close() {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
  }
}
