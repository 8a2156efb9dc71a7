/**
 * Compares the source of an import with the bundle that its kafka.yaml compiles to. This package
 * does not know how the import maps values, so it also finds the values that no mapping handles.
 */
package io.github.kafkak3s.operations.importer.comparison;
