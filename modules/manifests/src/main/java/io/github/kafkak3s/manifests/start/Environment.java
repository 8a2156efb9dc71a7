package io.github.kafkak3s.manifests.start;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The environment variables of one container in one pod. Immutable. */
public final class Environment {
  private final Map<String, EnvVariable> variables;
  private final boolean complete;
  private final Set<String> unset;

  /**
   * Creates an environment.
   *
   * @param complete whether every source of variables could be read
   * @param unset the variables that a script has definitely unset
   */
  Environment(Map<String, EnvVariable> variables, boolean complete, Set<String> unset) {
    this.variables = Collections.unmodifiableMap(new LinkedHashMap<>(variables));
    this.complete = complete;
    this.unset = unset;
  }

  /** Returns a variable, if it is definitely set. */
  public Optional<EnvVariable> get(String name) {
    return Optional.ofNullable(variables.get(name));
  }

  /** Returns the value of a variable, or empty if it is unset or unknown. */
  public Optional<String> knownValue(String name) {
    EnvVariable variable = variables.get(name);
    return variable == null ? Optional.empty() : variable.value();
  }

  public boolean isDefinitelyUnset(String name) {
    return complete && !variables.containsKey(name);
  }

  /**
   * Returns whether a script unsets a variable, including variables set by Kubernetes or the image.
   */
  public boolean isUnsetByScript(String name) {
    return unset.contains(name) && !variables.containsKey(name);
  }

  /** Returns whether every source of variables could be read. */
  public boolean isComplete() {
    return complete;
  }

  /** Returns a copy with additional variables, which override variables of the same name. */
  Environment withVariables(Map<String, EnvVariable> additions) {
    if (additions.isEmpty()) {
      return this;
    }
    Map<String, EnvVariable> all = new LinkedHashMap<>(variables);
    all.putAll(additions);
    return new Environment(all, complete, unset);
  }

  /**
   * Returns a copy with only the variables that remain after a script.
   *
   * @param names the variables that remain
   * @param unsetNames the variables that the script has definitely unset
   */
  Environment retainOnly(Set<String> names, Set<String> unsetNames) {
    if (names.containsAll(variables.keySet()) && unsetNames.isEmpty()) {
      return this;
    }
    Map<String, EnvVariable> kept = new LinkedHashMap<>(variables);
    kept.keySet().retainAll(names);
    return new Environment(kept, complete, unsetNames);
  }

  /** Returns a copy that may also contain unknown variables. */
  Environment asIncomplete() {
    return new Environment(variables, false, unset);
  }

  public Collection<EnvVariable> all() {
    return variables.values();
  }
}
