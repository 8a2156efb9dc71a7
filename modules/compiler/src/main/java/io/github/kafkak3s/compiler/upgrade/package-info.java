/**
 * Describes the versions of the generated output to users: the outdated parts of a bundle, their
 * known bugs and limitations, and the effects and manual steps of an upgrade.
 */
package io.github.kafkak3s.compiler.upgrade;
