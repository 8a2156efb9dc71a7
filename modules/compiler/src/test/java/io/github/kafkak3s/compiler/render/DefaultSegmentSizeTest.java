package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the segment size of a new cluster. Sizes are in MiB, and 0 means that none is set. */
class DefaultSegmentSizeTest {
  @ParameterizedTest
  @CsvSource({
    "1Gi, 1, 64", "2Gi, 1, 102", "10Gi, 1, 128", "50Gi, 1, 128", "512Gi, 1, 128",
    "600Gi, 1, 256", "300Gi, 4, 512", "2Ti, 1, 512", "3Ti, 1, 0", "1Ei, 1, 0"
  })
  void growsWithVolumes(String size, int volumes, long segment) {
    Map<String, String> options =
        options("nodePools: {kafka: {storage: {size: %s, volumes: %s, class: longhorn}}}"
            .formatted(size, volumes));
    assertEquals(segment, mebibytes(options, "log.segment.bytes"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "log.retention.bytes: -1 | 128",
        "log.retention.hours: 720 | 128",
        "log.cleanup.policy: compact | 128",
        "log.segment.bytes: 1Gi | 1024",
        "message.max.bytes: 134217728 | 256",
        "socket.request.max.bytes: 300000000 | 512",
        "socket.request.max.bytes: 1500Mi | 0",
        "remote.log.storage.system.enable: true | 0"
      })
  void respectsConfig(String property, long segment) {
    Map<String, String> options =
        options("nodePools: {kafka: {storage: {size: 50Gi}}}, config: {%s}".formatted(property));
    assertEquals(segment, mebibytes(options, "log.segment.bytes"));
  }

  @Test
  void keepsDerivedRetentionSize() {
    assertEquals(1536, mebibytes(options(""), "log.retention.bytes"));
  }

  @Test
  void skipsReusedDisks() {
    Map<String, String> options =
        options("bootstrap: false, nodePools: {kafka: {storage: {logDir: data}}}");
    assertEquals(0, mebibytes(options, "log.segment.bytes"));
  }

  private static Map<String, String> options(String spec) {
    return Clusters.minimalCluster("spec: {" + spec + "}").brokers().get(0).options();
  }

  private static long mebibytes(Map<String, String> options, String name) {
    return Long.parseLong(options.getOrDefault(name, "0")) >> 20;
  }
}
