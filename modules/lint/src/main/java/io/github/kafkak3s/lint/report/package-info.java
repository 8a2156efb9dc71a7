/**
 * Formats findings and proofs as console output and report files. This package does not depend on
 * Maven.
 */
package io.github.kafkak3s.lint.report;
