/**
 * The plan: the effects of deploying one bundle in place of another, computed without access to the
 * cluster, and its console, Markdown and JSON formats.
 */
package io.github.kafkak3s.compiler.plan;
