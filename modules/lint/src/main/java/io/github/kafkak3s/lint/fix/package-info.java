/** Computes automatic fixes for findings in kafka.yaml. This package writes no files. */
package io.github.kafkak3s.lint.fix;
