/** Reference rules (KK10xx): references between objects, and API server validation. */
package io.github.kafkak3s.lint.rules.references;
