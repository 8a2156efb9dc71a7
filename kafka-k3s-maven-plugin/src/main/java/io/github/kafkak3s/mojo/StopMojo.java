package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Stops the local brokers that were launched by the {@code start} goal in the same module, and
 * reports the requests that they denied.
 */
@Mojo(name = "stop", defaultPhase = LifecyclePhase.POST_INTEGRATION_TEST, threadSafe = true)
public final class StopMojo extends AbstractGoalMojo {
  /** Skips the {@code start}, {@code stop} and {@code run} goals. */
  @Parameter(property = "kafka-k3s.local.skip", defaultValue = "false")
  private boolean skipLocal;

  /**
   * Whether to fail the build if the brokers denied a request that is not among the
   * {@code expectedDenials} of {@code start}. By default, such a request causes a warning.
   */
  @Parameter(property = "kafka-k3s.failOnDenial", defaultValue = "false")
  private boolean failOnDenial;

  @Override
  void run() throws TaskFailureException {
    if (isSkipped("stop", "local", skipLocal)) {
      return;
    }
    @SuppressWarnings("unchecked")
    Map<Object, Object> context = getPluginContext();
    List<BooleanSupplier> denials = LocalBrokerRegistry.denialChecks(context);
    boolean wasRunning = LocalBrokerRegistry.stopAllBrokers(context);
    getLog().info(wasRunning ? "Stopped the brokers" : "No brokers are running in this module");
    if (denials.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
      return;
    }
    String help = "If a test expects a denial, list it in expectedDenials as user:type:name";
    if (failOnDenial) {
      throw new TaskFailureException(
          "The check for denied requests has failed. See the warning above. " + help);
    }
    getLog().warn(help + ". To fail the build on other denials, set failOnDenial");
  }
}
