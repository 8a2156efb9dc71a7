package io.github.kafkak3s.forward;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** Maps brokers to local ports and rewrites the broker addresses in Kafka responses. */
final class BrokerAddresses {
  /**
   * The local address that is advertised to clients. It is an IP address because {@code localhost}
   * could also resolve to IPv6, which the proxy does not listen on.
   */
  static final String ADVERTISED_HOST = "127.0.0.1";

  /**
   * The last Fetch version whose response omits the new leader's address (KIP-951). Capping Fetch
   * at this version lets the proxy pass records through without parsing them.
   *
   * <p>Produce cannot be capped in the same way. Since version 12, a Produce request also adds the
   * partition to the transaction, and clients rely on that behaviour if the
   * {@code transaction.version} feature enables it (KIP-890).
   */
  private static final short MAX_FETCH_VERSION = 15;

  private static final Set<Short> REWRITTEN_APIS = Set.of(
      ApiKeys.API_VERSIONS.id,
      ApiKeys.METADATA.id,
      ApiKeys.FIND_COORDINATOR.id,
      ApiKeys.DESCRIBE_CLUSTER.id,
      ApiKeys.PRODUCE.id,
      ApiKeys.SHARE_FETCH.id,
      ApiKeys.SHARE_ACKNOWLEDGE.id);

  private final Map<Integer, Integer> ports = new HashMap<>();

  /** Registers the local port of a broker. Must be called before any response is rewritten. */
  void registerLocalPort(int nodeId, int port) {
    ports.put(nodeId, port);
  }

  /** Returns whether responses for an API key must be rewritten. */
  static boolean needsRewrite(short apiKey) {
    return REWRITTEN_APIS.contains(apiKey);
  }

  /** Returns a copy of the response with broker addresses replaced by local addresses. */
  byte[] rewrite(byte[] response, short apiKey, short requestedVersion) {
    ApiKeys key = ApiKeys.forId(apiKey);
    short version = requestedVersion;
    if (key == ApiKeys.API_VERSIONS
        && ByteBuffer.wrap(response).getShort(Integer.BYTES) == Errors.UNSUPPORTED_VERSION.code()) {
      version = 0; // Brokers answer an unsupported version with a v0 response.
    }
    ByteBufferAccessor in = new ByteBufferAccessor(ByteBuffer.wrap(response));
    short headerVersion = key.responseHeaderVersion(version);
    ResponseHeaderData header = new ResponseHeaderData(in, headerVersion);
    ApiMessage body = key.messageType.newResponse();
    body.read(in, version);
    rewriteAddresses(body);
    ObjectSerializationCache cache = new ObjectSerializationCache();
    int size = header.size(cache, headerVersion) + body.size(cache, version);
    ByteBufferAccessor out = new ByteBufferAccessor(ByteBuffer.allocate(size));
    header.write(out, cache, headerVersion);
    body.write(out, cache, version);
    return out.buffer().array();
  }

  private void rewriteAddresses(ApiMessage body) {
    if (body instanceof MetadataResponseData metadata) {
      metadata
          .brokers()
          .forEach(each -> replaceAddress(each.nodeId(), each::setHost, each::setPort));
    } else if (body instanceof DescribeClusterResponseData cluster) {
      cluster
          .brokers()
          .forEach(each -> replaceAddress(each.brokerId(), each::setHost, each::setPort));
    } else if (body instanceof FindCoordinatorResponseData found) {
      if (!found.host().isEmpty()) {
        replaceAddress(found.nodeId(), found::setHost, found::setPort);
      }
      found
          .coordinators()
          .forEach(each -> replaceAddress(each.nodeId(), each::setHost, each::setPort));
    } else if (body instanceof ProduceResponseData sent) {
      sent.nodeEndpoints()
          .forEach(each -> replaceAddress(each.nodeId(), each::setHost, each::setPort));
    } else if (body instanceof ShareFetchResponseData read) {
      read.nodeEndpoints()
          .forEach(each -> replaceAddress(each.nodeId(), each::setHost, each::setPort));
    } else if (body instanceof ShareAcknowledgeResponseData done) {
      done.nodeEndpoints()
          .forEach(each -> replaceAddress(each.nodeId(), each::setHost, each::setPort));
    } else {
      ApiVersion fetch = ((ApiVersionsResponseData) body).apiKeys().find(ApiKeys.FETCH.id);
      if (fetch != null) {
        fetch.setMaxVersion((short) Math.min(fetch.maxVersion(), MAX_FETCH_VERSION));
      }
    }
  }

  private void replaceAddress(int nodeId, Consumer<String> host, IntConsumer port) {
    if (ports.containsKey(nodeId)) {
      host.accept(ADVERTISED_HOST);
      port.accept(ports.get(nodeId));
    }
  }
}
