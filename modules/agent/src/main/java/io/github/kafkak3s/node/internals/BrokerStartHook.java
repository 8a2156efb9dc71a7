package io.github.kafkak3s.node.internals;

import static io.github.kafkak3s.node.internals.Reflection.call;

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
 * class replaces that future. Call its methods before Kafka starts.
 */
public final class BrokerStartHook {
  private static final String METRIC_TYPE = "ReplicaManager";

  /** A step that blocks Kafka's main thread. If it fails, the start of the broker fails. */
  public interface Step {
    void run() throws IOException, InterruptedException;
  }

  private BrokerStartHook() {}

  /** Runs a step once, before the broker loads its logs and registers. */
  public static void runBeforeRegistration(Step step) {
    YammerRegistry.onFirstMetricOf(METRIC_TYPE, metric -> step.run());
  }

  /**
   * Runs two steps while the broker is fenced.
   *
   * @param afterLoading runs once the broker has recovered its logs
   * @param afterRegistration runs once the broker has also applied the metadata up to its
   *     registration
   */
  public static void runBeforeUnfencing(Step afterLoading, Step afterRegistration) {
    runBeforeRegistration(() -> {
      Object server = LocalBroker.server();
      replaceCatchUpFuture(server, new GuardedFuture(server, afterLoading, afterRegistration));
    });
  }

  private static void replaceCatchUpFuture(Object server, CompletableFuture<Void> future) {
    Object lifecycle = call(server, "lifecycleManager");
    try {
      Field field = lifecycle.getClass().getDeclaredField("initialCatchUpFuture");
      field.setAccessible(true);
      field.set(lifecycle, future);
    } catch (ReflectiveOperationException e) {
      throw new KafkaInternalsException(e);
    }
  }

  private static final class GuardedFuture extends CompletableFuture<Void> {
    private final Object server;
    private final Step afterLoading;
    private final Step afterRegistration;

    GuardedFuture(Object server, Step afterLoading, Step afterRegistration) {
      this.server = server;
      this.afterLoading = afterLoading;
      this.afterRegistration = afterRegistration;
    }

    @Override
    public Void get(long timeout, TimeUnit unit)
        throws ExecutionException, InterruptedException, TimeoutException {
      CompletableFuture<?> loaded = (CompletableFuture<?>)
          call(call(server, "brokerMetadataPublisher"), "firstPublishFuture");
      try {
        // A failed registration must end the wait for the logs.
        CompletableFuture.anyOf(this, loaded).get(timeout, unit);
        loaded.get(timeout, unit);
        afterLoading.run();
        super.get(timeout, unit);
        afterRegistration.run();
        return null;
      } catch (IOException e) {
        throw new ExecutionException(e);
      }
    }
  }
}
