package io.github.kafkak3s.operations.status;

/**
 * A field whose live value differs from its committed value.
 *
 * @param object the object's kind and name, for example {@code StatefulSet kafka}
 * @param field the field path, for example {@code replicas}; empty if the object does not exist
 * @param live the live value; empty if it is long or may be secret
 * @param committed the committed value; empty if it is long or may be secret
 */
record FieldDifference(String object, String field, String live, String committed) {
  /** Describes the difference, for example {@code replicas is 2, committed is 3}. */
  String text() {
    if (field.isEmpty()) {
      return "does not exist";
    }
    return live.isEmpty() && committed.isEmpty()
        ? field + " differs"
        : field + " is " + orNotSet(live) + ", committed is " + orNotSet(committed);
  }

  private static String orNotSet(String value) {
    return value.isEmpty() ? "not set" : value;
  }

  /** Returns whether this is an immutable StatefulSet field. */
  boolean isImmutable() {
    return object.startsWith("StatefulSet ")
        && (field.startsWith("volumeClaimTemplates")
            || field.startsWith("selector")
            || field.equals("serviceName")
            || field.equals("podManagementPolicy"));
  }

  /** Returns whether a text mentions the live value or the name of the setting. */
  boolean isMentionedIn(String text) {
    return live.length() > 3 && text.contains(live) || field.contains(".") && text.contains(field);
  }
}
