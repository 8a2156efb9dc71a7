package io.github.kafkak3s.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

/** Tests how the proxy rewrites broker responses for local clients. */
class BrokerAddressesTest {
  private static ByteBuffer serialize(ApiMessage body) {
    short version = body.highestSupportedVersion();
    return RequestUtils.serialize(
        new ResponseHeaderData().setCorrelationId(7),
        ApiKeys.forId(body.apiKey()).responseHeaderVersion(version),
        body,
        version);
  }

  private static void assertRewrittenTo(ApiMessage expected, ApiMessage response) {
    BrokerAddresses addresses = new BrokerAddresses();
    addresses.registerLocalPort(1, 9093);
    assertTrue(BrokerAddresses.needsRewrite(response.apiKey()));
    byte[] changed = addresses.rewrite(
        serialize(response).array(), response.apiKey(), response.highestSupportedVersion());
    assertEquals(serialize(expected), ByteBuffer.wrap(changed), response::toString);
  }

  @Test
  void rewritesNewLeaderAddressToLocalPort() {
    List<BiFunction<String, Integer, ApiMessage>> responses = List.of(
        (host, port) -> {
          ProduceResponseData response = new ProduceResponseData();
          response
              .nodeEndpoints()
              .add(new ProduceResponseData.NodeEndpoint()
                  .setNodeId(1)
                  .setHost(host)
                  .setPort(port));
          return response;
        },
        (host, port) -> {
          ShareFetchResponseData response = new ShareFetchResponseData();
          response
              .nodeEndpoints()
              .add(new ShareFetchResponseData.NodeEndpoint()
                  .setNodeId(1)
                  .setHost(host)
                  .setPort(port));
          return response;
        },
        (host, port) -> {
          ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData();
          response
              .nodeEndpoints()
              .add(new ShareAcknowledgeResponseData.NodeEndpoint()
                  .setNodeId(1)
                  .setHost(host)
                  .setPort(port));
          return response;
        });
    responses.forEach(each -> assertRewrittenTo(
        each.apply("127.0.0.1", 9093), each.apply("kafka-1.kafka.kafka.svc", 9092)));
  }

  /**
   * The Produce version must not be capped, because older Produce versions do not add partitions to
   * transactions.
   */
  @Test
  void capsFetchVersionButNotProduce() {
    assertRewrittenTo(apiVersionsResponse(15), apiVersionsResponse(18));
  }

  private static ApiMessage apiVersionsResponse(int fetch) {
    ApiVersionsResponseData response = new ApiVersionsResponseData();
    response.apiKeys().add(new ApiVersion().setApiKey(ApiKeys.PRODUCE.id).setMaxVersion((short)
            13));
    response.apiKeys().add(new ApiVersion().setApiKey(ApiKeys.FETCH.id).setMaxVersion((short)
            fetch));
    return response;
  }
}
