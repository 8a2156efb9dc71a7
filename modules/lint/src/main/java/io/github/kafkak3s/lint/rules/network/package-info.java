/** Network rules (KK50xx): DNS names, listeners and external access. */
package io.github.kafkak3s.lint.rules.network;
