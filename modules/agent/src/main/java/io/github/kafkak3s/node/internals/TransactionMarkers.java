package io.github.kafkak3s.node.internals;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Makes the transaction coordinator keep the markers of offline partitions until they have a
 * leader, as it did before Kafka 4.3.
 *
 * <p>Since that release, the coordinator takes an offline partition for a deleted one, and skips
 * its marker (KAFKA-20734). The records then block consumers, or share the outcome of the
 * producer's next transaction. This class wraps the metadata cache of the
 * {@code TransactionMarkerChannelManager}, and changes nothing in a release that has the fix.
 */
public final class TransactionMarkers implements InvocationHandler {
  /** Earlier releases have a Scala class in another package. */
  private static final String AFFECTED_CACHE = "org.apache.kafka.metadata.KRaftMetadataCache";

  private final Object cache;
  private final Method contains;

  private TransactionMarkers(Object cache) throws NoSuchMethodException {
    this.cache = cache;
    this.contains = cache.getClass().getMethod("contains", TopicPartition.class);
  }

  /**
   * Call it before Kafka starts. The manager's constructor creates the gauge, before any marker is
   * sent.
   *
   * @param onSuccess runs once the cache is wrapped, or is known to need no wrapper
   */
  public static void keepForOfflinePartitions(Runnable onSuccess) {
    YammerRegistry.onFirstMetricOf("TransactionMarkerChannelManager", gauge -> {
      try {
        wrapCacheOf(Reflection.findOwner(gauge, "TransactionMarkerChannelManager"));
        onSuccess.run();
      } catch (ReflectiveOperationException | RuntimeException e) {
        System.out.println(
            "Kafka may skip the transaction markers of offline partitions, because of this error: "
                + e);
      }
    });
  }

  private static void wrapCacheOf(Object manager) throws ReflectiveOperationException {
    Field field = manager.getClass().getDeclaredField("metadataCache");
    field.setAccessible(true);
    Object cache = field.get(manager);
    if (cache.getClass().getName().equals(AFFECTED_CACHE)) {
      Class<?> type = field.getType();
      field.set(
          manager,
          Proxy.newProxyInstance(
              type.getClassLoader(), new Class<?>[] {type}, new TransactionMarkers(cache)));
    }
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments)
      throws ReflectiveOperationException {
    Object result = method.invoke(cache, arguments);
    if (method.getName().equals("getPartitionLeaderEndpoint")
        && Optional.empty().equals(result)) {
      TopicPartition partition = new TopicPartition((String) arguments[0], (Integer) arguments[1]);
      if ((Boolean) contains.invoke(cache, partition)) {
        return Optional.of(Node.noNode());
      }
    }
    return result;
  }
}
