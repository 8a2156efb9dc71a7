/** Replication rules (KK35xx): replication factors, in-sync replicas and guarantees. */
package io.github.kafkak3s.lint.rules.replication;
