package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Set;

/**
 * The drift between the live objects and the committed manifests.
 *
 * @param isManualChange whether a differing object's last applied configuration matches the commit,
 *     which indicates a manual change
 * @param unknownKinds the committed kinds that could not be queried
 */
public record ManifestDrift(
    List<FieldDifference> all, boolean isManualChange, Set<String> unknownKinds) {}
