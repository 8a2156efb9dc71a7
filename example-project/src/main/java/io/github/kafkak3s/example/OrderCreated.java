package io.github.kafkak3s.example;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * The event that is published when a customer places an order.
 *
 * @param orderId the order ID, which may contain only letters, digits and hyphens
 * @param customerId the customer ID, which may contain only letters, digits and hyphens
 * @param totalCents the order total in euro cents; must not be negative
 * @param at the time at which the order was created
 */
public record OrderCreated(String orderId, String customerId, long totalCents, Instant at) {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{1,64}");

  public OrderCreated {
    if (!ID.matcher(orderId).matches() || !ID.matcher(customerId).matches()) {
      throw new IllegalArgumentException("order " + orderId + " of customer " + customerId);
    }
    if (totalCents < 0) {
      throw new IllegalArgumentException("total " + totalCents);
    }
  }

  /**
   * Returns the event as JSON. No escaping is needed, because the constructor restricts the
   * characters in the IDs.
   */
  public String toJson() {
    return "{\"orderId\":\"%s\",\"customerId\":\"%s\",\"totalCents\":%s,\"at\":\"%s\"}"
        .formatted(orderId, customerId, totalCents, at);
  }
}
