/** Availability rules (KK70xx): probes, disruption budgets, placement, shutdown and resources. */
package io.github.kafkak3s.lint.rules.availability;
