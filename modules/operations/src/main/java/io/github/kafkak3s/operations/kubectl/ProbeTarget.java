package io.github.kafkak3s.operations.kubectl;

import java.util.List;
import java.util.stream.Collectors;

/** A pod whose Kafka ports are to be tested. The IP address keeps DNS out of the test. */
public record ProbeTarget(String pod, String address, List<Integer> ports) {
  String toArgument() {
    return pod + " " + address
        + ports.stream().map(port -> " " + port).collect(Collectors.joining());
  }
}
