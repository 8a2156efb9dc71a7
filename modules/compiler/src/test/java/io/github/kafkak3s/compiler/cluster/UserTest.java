package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kubernetes.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserTest {
  @ParameterizedTest
  @CsvSource({
    "shop, orders-user-shop",
    "shop.eu-1, orders-user-shop.eu-1",
    "kafka_consumer, orders-user.x-kafka-5fconsumer",
    "Shop, orders-user.x--53hop",
    "_a@b.c, orders-user.x--5fa-40b-2ec"
  })
  void derivesSecretNameFromUserName(String user, String secret) {
    assertEquals(secret, User.secretName("orders", user));
  }

  /**
   * Tests all user names of up to four characters that can be built from a sample of lower-case
   * letters, upper-case letters, digits and symbols.
   */
  @Test
  void distinctUsersGetDistinctSecretNames() {
    List<String> characters = List.of("a", "5", "f", "_", "-", ".", "A", "@");
    Set<String> names = new HashSet<>(characters);
    for (int i = 0; i < 3; i++) {
      for (String name : List.copyOf(names)) {
        characters.forEach(next -> names.add(name + next));
      }
    }
    Set<String> secrets = new HashSet<>();
    for (String name : names) {
      String secret = User.secretName("orders", name);
      assertTrue(secrets.add(secret), secret);
      assertEquals(Optional.empty(), Names.checkDnsSubdomain(secret));
    }
  }
}
