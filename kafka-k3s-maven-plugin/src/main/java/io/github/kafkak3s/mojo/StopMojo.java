package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.Map;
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
   * {@code expectedDenials} of {@code start}. By default, such a request causes a warning. The
   * setting also applies if the build ends before this goal, as {@code mvn test} can.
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
    DenialCheck denials = DenialCheck.ofRunningBrokers(context);
    boolean wasRunning = LocalBrokerRegistry.stopAllBrokers(context);
    getLog().info(wasRunning ? "Stopped the brokers" : "No brokers are running in this module");
    denials.verify(failOnDenial, module().log());
  }
}
