package io.github.kafkak3s.power;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * A custom value for {@code metric.reporters}, where it takes the place of Kafka's JMX reporter.
 */
public final class SilentReporter implements MetricsReporter {
  @Override
  public void configure(Map<String, ?> config) {}

  @Override
  public void init(List<KafkaMetric> metrics) {}

  @Override
  public void metricChange(KafkaMetric metric) {}

  @Override
  public void metricRemoval(KafkaMetric metric) {}

  @Override
  public void close() {}
}
