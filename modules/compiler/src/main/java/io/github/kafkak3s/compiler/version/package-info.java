/**
 * The versions of the generated output. Every version has a permanent name, and
 * {@link io.github.kafkak3s.compiler.version.Feature} lists the differences between versions.
 */
package io.github.kafkak3s.compiler.version;
