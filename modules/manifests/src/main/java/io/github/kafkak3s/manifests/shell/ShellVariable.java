package io.github.kafkak3s.manifests.shell;

/**
 * A shell variable.
 *
 * @param value the raw text, or null if the variable is unset
 * @param maybeUnset whether the variable may also be unset
 */
record ShellVariable(String value, Export export, boolean maybeUnset) {
  /** Whether the variable is exported to child processes. */
  enum Export {
    NO,
    YES,
    MAYBE
  }

  static final ShellVariable UNSET = new ShellVariable(null, Export.NO, false);
  static final ShellVariable POSSIBLY_SET =
      new ShellVariable(ShellText.RAW_UNKNOWN, Export.MAYBE, true);

  static ShellVariable of(String value) {
    return new ShellVariable(value, Export.NO, false);
  }

  ShellVariable withValue(String newValue) {
    return new ShellVariable(newValue, export, false);
  }

  ShellVariable withExport(Export newExport) {
    return new ShellVariable(value, newExport, maybeUnset);
  }

  ShellVariable withUnknownValue() {
    return new ShellVariable(ShellText.RAW_UNKNOWN, export, true);
  }

  static ShellVariable mergeBranches(ShellVariable one, ShellVariable other) {
    if (one.equals(other)) {
      return one;
    }
    Export export = one.export == other.export ? one.export : Export.MAYBE;
    boolean isUnset = one.value == null || other.value == null;
    if (one.value == null && other.value == null) {
      return new ShellVariable(null, export, false);
    }
    return new ShellVariable(
        isUnset ? ShellText.RAW_UNKNOWN : ShellText.mergeAlternatives(one.value, other.value),
        export,
        isUnset || one.maybeUnset || other.maybeUnset);
  }
}
