/**
 * The kafka.yaml model and parser. Each field's name, type and description are declared once and
 * drive the parser, the JSON Schema and the reference page. The source location of a named entry is
 * its key.
 */
package io.github.kafkak3s.compiler.spec;
