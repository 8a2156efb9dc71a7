/**
 * The Maven goals. Each goal reads its parameters, checks its skip flags, calls the compiler and
 * the bundle store, and converts the result to Maven log output and exceptions. This is the only
 * package that depends on Maven.
 */
package io.github.kafkak3s.mojo;
