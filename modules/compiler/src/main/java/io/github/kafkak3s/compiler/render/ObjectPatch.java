package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;

/**
 * A JSON patch for one rendered object.
 *
 * @param location the source location of the target name
 * @param kind the target's kind, such as {@code StatefulSet}
 * @param name the target's {@code metadata.name}
 * @param operations the operations, applied in order and atomically
 */
public record ObjectPatch(
    SourceLocation location, String kind, String name, List<PatchOperation> operations) {}
