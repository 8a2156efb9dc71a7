/**
 * The lint engine. It runs rules on bundles of manifests, links findings to their causes, and
 * applies suppressions, rule overrides and baselines. It reads no user files and prints nothing.
 */
package io.github.kafkak3s.lint;
