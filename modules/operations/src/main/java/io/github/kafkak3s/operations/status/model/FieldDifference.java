package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.manifests.objects.K8sObject;

/**
 * A field whose live value differs from its committed value.
 *
 * @param kind the object's kind, for example {@code StatefulSet}
 * @param name the object's name
 * @param field the field path, for example {@code replicas}; empty if the object does not exist
 * @param live the live value; empty if it is long or may be secret
 * @param committed the committed value; empty if it is long or may be secret
 */
public record FieldDifference(
    String kind, String name, String field, String live, String committed) {
  /** The placeholder for the value of a field that only one side has. */
  public static final String SET = "set";

  public static FieldDifference ofMissingObject(K8sObject object) {
    return new FieldDifference(object.kind(), object.name(), "", "", "");
  }

  /** Returns the object's kind and name, for example {@code StatefulSet kafka}. */
  public String kindAndName() {
    return kind + " " + name;
  }

  public boolean isOnlyInCluster() {
    return live.equals(SET) && committed.isEmpty();
  }

  public boolean isSameField(FieldDifference other) {
    return kind.equals(other.kind) && name.equals(other.name) && field.equals(other.field);
  }

  /** Describes the difference as a sentence without a final period. */
  public String describe() {
    if (field.isEmpty()) {
      return kindAndName() + " does not exist";
    }
    return "In " + kindAndName() + ", \"" + field + "\""
        + (live.isEmpty() && committed.isEmpty()
            ? " differs from the manifests"
            : " is " + orNotSet(live) + " in the cluster, but " + orNotSet(committed)
                + " in the manifests");
  }

  private static String orNotSet(String value) {
    return value.isEmpty() ? "not set" : value;
  }

  /** Returns whether this is an immutable StatefulSet field. */
  public boolean isImmutable() {
    return kind.equals("StatefulSet")
        && (field.startsWith("volumeClaimTemplates")
            || field.startsWith("selector")
            || field.equals("serviceName")
            || field.equals("podManagementPolicy"));
  }

  /** Returns whether the live StatefulSet has a volume claim template that is not committed. */
  public boolean removesVolume() {
    return field.matches("volumeClaimTemplates(\\.[^.]+)?") && committed.isEmpty();
  }
}
