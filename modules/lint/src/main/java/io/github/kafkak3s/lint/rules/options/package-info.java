/** Configuration rules (KK30xx): the config properties of Kafka nodes. */
package io.github.kafkak3s.lint.rules.options;
