package io.github.kafkak3s.core.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "volumes: [{name: client, secret: {secretName: kafka-user-shop}}]",
        "secret: {secretName: a, items: [{key: ca.crt, path: ca}]}",
        "  secretName: my-secret",
        "valueFrom: {secretKeyRef: {name: a, key: password}}",
        "envFrom: [{secretRef: {name: a}}]"
      })
  void showsReferencesToSecrets(String line) {
    assertEquals(line, SecretMask.mask(line, "", false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret: hunter2",
        "secret: {name: a, value: hunter2}",
        "secret: {name: a, key: hunter2}",
        "{secret: {secretName: a}, password: hunter2}"
      })
  void masksValuesNextToNames(String line) {
    assertFalse(SecretMask.mask(line, "", false).contains("hunter2"));
  }
}
