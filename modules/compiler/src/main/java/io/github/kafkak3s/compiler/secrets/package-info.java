/**
 * Generates the Secrets that a bundle refers to but that must not be committed: certificates,
 * passwords and client config files.
 */
package io.github.kafkak3s.compiler.secrets;
