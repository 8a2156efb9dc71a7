package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import java.util.Optional;

/** Defines how local pods reach each other and how clients reach them. */
interface Network extends AutoCloseable {
  String address(KafkaNode node);

  /** Returns the hosts file lines shared by all pods and clients. */
  List<String> hostsFileLines();

  /** Returns the hosts file lines that apply only to the given pod. */
  List<String> hostsFileLines(KafkaNode node);

  /** Rewrites the address settings of all pods so that they can reach each other locally. */
  void rewriteAddresses(List<ServerPropertiesBuilder> pods) throws LocalException;

  /** Returns the advertised address of a pod's listener, or empty if it is unreachable locally. */
  Optional<String> endpoint(ServerPropertiesBuilder pod, ListenerAddress listener)
      throws LocalException;

  /** Describes each Service port that is not simulated locally. */
  List<String> unsimulatedPorts();

  /** Describes each listener that is unreachable locally. */
  List<String> unreachableListeners();

  /** Releases the reserved addresses or ports. */
  @Override
  void close();
}
