package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.KafkaGauges;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Delays the start of the broker in this JVM, but not the start of its controller, which the quorum
 * may need.
 *
 * <p>Kafka has no hook for this. However, its main thread starts the controller, then creates the
 * metrics of the broker's {@code ReplicaManager}, and only then registers the broker. The metrics
 * registry calls its listeners in that thread. Later, the same thread waits for a future of the
 * {@code BrokerLifecycleManager}, and only then asks the controller to unfence the broker. This
 * class replaces that future.
 */
public final class BrokerStartHook {
  private static final String METRIC_TYPE = "ReplicaManager";

  /** A task that blocks. If it fails, the start of the broker fails. */
  public interface Task {
    void run() throws IOException, InterruptedException, ReflectiveOperationException;
  }

  private BrokerStartHook() {}

  /** Runs a task once in Kafka's main thread, before the broker loads its logs and registers. */
  public static void runBeforeRegistration(Task task) throws ReflectiveOperationException {
    KafkaGauges.onFirstMetricOf(METRIC_TYPE, metric -> task.run());
  }

  /** Returns the {@code BrokerServer}. Call it before the registration or later. */
  static Object findServer() throws ReflectiveOperationException {
    return KafkaGauges.findBrokerServer()
        .orElseThrow(() -> new ClassNotFoundException("No metric refers to the BrokerServer"));
  }

  /**
   * Runs two tasks in Kafka's main thread while the broker is fenced. Call it before the
   * registration.
   *
   * @param afterLoading runs once the broker has recovered its logs
   * @param afterRegistration runs once the broker has also applied the metadata up to its
   *     registration
   */
  static void runBeforeUnfencing(Object server, Task afterLoading, Task afterRegistration)
      throws ReflectiveOperationException {
    Object lifecycle = KafkaGauges.call(server, "lifecycleManager");
    Field field = lifecycle.getClass().getDeclaredField("initialCatchUpFuture");
    field.setAccessible(true);
    field.set(lifecycle, new CompletableFuture<Void>() {
      @Override
      public Void get(long timeout, TimeUnit unit)
          throws ExecutionException, InterruptedException, TimeoutException {
        try {
          Object publisher = KafkaGauges.call(server, "brokerMetadataPublisher");
          CompletableFuture<?> loaded =
              (CompletableFuture<?>) KafkaGauges.call(publisher, "firstPublishFuture");
          // A failed registration must end the wait for the logs.
          CompletableFuture.anyOf(this, loaded).get(timeout, unit);
          loaded.get(timeout, unit);
          afterLoading.run();
          super.get(timeout, unit);
          afterRegistration.run();
          return null;
        } catch (IOException | ReflectiveOperationException e) {
          throw new ExecutionException(e);
        }
      }
    });
  }
}
