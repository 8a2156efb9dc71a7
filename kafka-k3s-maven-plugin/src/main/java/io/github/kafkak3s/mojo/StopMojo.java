package io.github.kafkak3s.mojo;

import java.util.Map;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/** Stops the local brokers that were launched by the {@code start} goal in the same module. */
@Mojo(name = "stop", defaultPhase = LifecyclePhase.POST_INTEGRATION_TEST, threadSafe = true)
public final class StopMojo extends AbstractGoalMojo {
  /** Skips the {@code start}, {@code stop} and {@code run} goals. */
  @Parameter(property = "kafka-k3s.local.skip", defaultValue = "false")
  private boolean skipLocal;

  @Override
  void run() {
    if (isSkipped("stop", "local", skipLocal)) {
      return;
    }
    @SuppressWarnings("unchecked")
    Map<Object, Object> context = getPluginContext();
    boolean wasRunning = LocalBrokerRegistry.stopAllBrokers(context);
    getLog().info(wasRunning ? "Stopped the brokers" : "No brokers are running in this module");
  }
}
