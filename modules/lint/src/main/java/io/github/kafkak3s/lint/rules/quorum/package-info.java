/** Quorum rules (KK21xx): node ids, cluster ids and the controller quorum. */
package io.github.kafkak3s.lint.rules.quorum;
