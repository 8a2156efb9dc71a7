package io.github.kafkak3s.brokers.local.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ListenerSecurityTest {
  private static List<ListenerSecurity> listeners(String... changes) throws IOException {
    Map<String, String> texts =
        new TreeMap<>(CaseFiles.readFiles(CaseFiles.groupDirectory("rehearse").resolve("secured")));
    for (int i = 0; i < changes.length; i += 2) {
      String from = changes[i];
      String to = changes[i + 1];
      texts.replaceAll((file, text) -> text.replace(from, to));
    }
    ManifestSet set =
        ManifestSet.of(new Bundle("b", new TreeMap<>(texts)), "deploy", new Findings());
    ManifestModel bundle = ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
    return ListenerSecurity.listenersOf(bundle.nodes().get(0));
  }

  private static List<String> describeListeners(List<ListenerSecurity> listeners) {
    return listeners.stream()
        .map(listener -> listener.name() + " "
            + listener.protocol().map(Enum::name).orElse("") + " " + listener.use())
        .toList();
  }

  @Test
  void listsAllListenersOfCombinedNode() throws Exception {
    assertEquals(
        List.of("BROKER SSL BROKERS", "CLIENT SASL_SSL CLIENTS", "CONTROLLER SSL CONTROLLERS"),
        describeListeners(listeners()));
  }

  @Test
  void includesControllerListenerForBrokerOnlyNode() throws Exception {
    assertEquals(
        List.of("BROKER SSL BROKERS", "CLIENT SASL_SSL CLIENTS", "CONTROLLER SSL CONTROLLERS"),
        describeListeners(listeners(
            "process.roles=broker,controller", "process.roles=broker", ",CONTROLLER://:9093", "")));
  }

  @Test
  void listenerSettingOverridesGlobalSetting() throws Exception {
    List<ListenerSecurity> listeners = listeners();
    assertEquals(
        List.of(true, false, true),
        listeners.stream().map(ListenerSecurity::requiresClientCertificate).toList());
    assertEquals(
        List.of(true, true, true),
        listeners.stream().map(ListenerSecurity::authenticatesClients).toList());
    List<ListenerSecurity> open = listeners(
        "listener.name.broker.ssl.client.auth=required",
        "listener.name.broker.ssl.client.auth=none\n    ssl.client.auth=required");
    assertEquals(
        List.of(false, true, true),
        open.stream().map(ListenerSecurity::authenticatesClients).toList());
  }

  @Test
  void skipsMechanismsWithCustomHandlersExceptOauth() throws Exception {
    ListenerSecurity listener = listeners(
            "sasl.enabled.mechanisms=SCRAM-SHA-512",
            "sasl.enabled.mechanisms=plain, SCRAM-SHA-512,OAUTHBEARER\n"
                + "    listener.name.client.plain.sasl.server.callback.handler.class=org.example.A\n"
                + "    listener.name.client.oauthbearer.sasl.server.callback.handler.class="
                + "org.example.B")
        .get(1);
    assertEquals(List.of("PLAIN", "SCRAM-SHA-512", "OAUTHBEARER"), listener.mechanisms());
    assertEquals(List.of("SCRAM-SHA-512", "OAUTHBEARER"), listener.supportedMechanisms());
  }
}
