package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;

/** Tests how a module's brokers are tracked between {@code start} and {@code stop}. */
class BuildBrokersTest {
  private final Map<Object, Object> context = new HashMap<>();
  private final LocalBrokerRegistry kept = new LocalBrokerRegistry(context, "");
  private final AtomicInteger closed = new AtomicInteger();

  @SuppressWarnings("deprecation")
  private void registerBrokers(LocalBrokerRegistry buildBrokers, String subject) {
    MavenSession session = new MavenSession(null, null, new DefaultMavenExecutionRequest(), null);
    MavenModule module =
        new MavenModule(new MavenLog(new SystemStreamLog()), session, new MavenProject(), null);
    buildBrokers.register(closed::incrementAndGet, subject, module);
  }

  @Test
  void secondStartOfSameClusterReusesBrokers() throws Exception {
    assertFalse(kept.areRunning("kafka.yaml"));
    registerBrokers(kept, "kafka.yaml");
    assertTrue(kept.areRunning("kafka.yaml"));
    assertTrue(LocalBrokerRegistry.stopAllBrokers(context));
    assertFalse(LocalBrokerRegistry.stopAllBrokers(context));
    assertFalse(kept.areRunning("billing.yaml"));
    assertEquals(1, closed.get());
  }

  @Test
  void secondStartOfDifferentClusterFails() {
    registerBrokers(kept, "kafka.yaml");
    String message = assertThrows(
            TaskFailureException.class, () -> kept.areRunning("kafka.yaml, environment dev"))
        .getMessage();
    assertTrue(
        message.startsWith(
            "The brokers of kafka.yaml are already running, so the brokers of kafka.yaml,"
                + " environment dev cannot be started"),
        message);
    assertEquals(0, closed.get());
  }

  @Test
  void tracksBrokersPerExecution() throws Exception {
    LocalBrokerRegistry other = new LocalBrokerRegistry(context, "billing");
    registerBrokers(kept, "kafka.yaml");
    assertFalse(other.areRunning("billing.yaml"));
    registerBrokers(other, "billing.yaml");
    assertTrue(kept.areRunning("kafka.yaml"));
    assertTrue(LocalBrokerRegistry.stopAllBrokers(context));
    assertEquals(2, closed.get());
  }
}
