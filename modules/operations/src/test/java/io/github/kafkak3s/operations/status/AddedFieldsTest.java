package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests changes of live objects that leave all committed values in place. */
class AddedFieldsTest {
  private static CommittedManifests committed;

  @BeforeAll
  static void compileBundle() throws IOException {
    committed = ScaledBundles.compileWith("""
        restarter: true
        topics: [t]
        patches:
          - target: {kind: NetworkPolicy, name: kafka}
            patch:
              - {op: remove, path: /spec/policyTypes}
              - {op: add, path: /spec/ingress/0, value: {from: [{podSelector: {}}], ports: [{port: 80}]}}
        """.indent(2));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      NetworkPolicy/kafka spec/podSelector/matchLabels/x: y | podSelector.matchLabels.x
      NetworkPolicy/kafka spec/podSelector/matchExpressions: [{key: x, operator: Exists}] | podSelector.matchExpressions
      NetworkPolicy/kafka spec/ingress/0/from/0/namespaceSelector: {} | ingress.0.from.0.namespaceSelector
      NetworkPolicy/kafka spec/ingress/0/from: [{namespaceSelector: {}}] | ingress.0.from.0.podSelector
      NetworkPolicy/kafka spec/ingress/0/ports/0/endPort: 9999 | ingress.0.ports.80.endPort
      NetworkPolicy/kafka spec/policyTypes: [Egress] | policyTypes
      PodDisruptionBudget/kafka spec/selector/matchLabels/x: y | selector.matchLabels.x
      Service/kafka-bootstrap spec/selector/kafka-k3s: y | selector.kafka-k3s
      StatefulSet/kafka spec/template/spec/nodeSelector: {x: y} | nodeSelector.x
      Role/kafka-restarter rules/0/verbs: [get, create, patch, update] | rules.0.verbs
      Role/kafka-restarter rules/0/resourceNames: [] | rules.0.resourceNames
      RoleBinding/kafka-restarter subjects: [{kind: User, name: intern}] | subjects.intern
      """)
  void reportsFieldThatChangesAccessOrSelection(String change, String field) throws Exception {
    String output = messages("changes: {" + change + "}");
    assertTrue(output.contains("\"" + field + "\""), output);
    assertFalse(output.contains("No problem was found"), output);
  }

  @Test
  void explainsHowToRemoveAddedField() throws Exception {
    String output = messages("changes: {NetworkPolicy/kafka spec/podSelector/matchLabels/x: y}");
    assertTrue(output.contains("kubectl -n kafka edit networkpolicy/kafka\n"), output);
  }

  @Test
  void ignoresDefaultsOfApiServer() throws Exception {
    String output = messages("""
        changes:
          NetworkPolicy/kafka spec/policyTypes: [Ingress]
          NetworkPolicy/kafka spec/ingress/0/ports/0/protocol: TCP
          Service/kafka-bootstrap spec/sessionAffinity: None
        """);
    assertTrue(output.contains("No problem was found"), output);
  }

  @Test
  void summaryNamesRolesThatCannotBeListed() throws Exception {
    String output = messages("denied: roles");
    assertTrue(output.contains("could not be compared: Role and RoleBinding"), output);
  }

  private static String messages(String state) throws Exception {
    return new SimulatedKubernetes(committed, YamlNodes.parse(state)).statusMessages();
  }
}
