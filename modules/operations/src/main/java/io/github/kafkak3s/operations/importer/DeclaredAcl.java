package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.compiler.spec.UserSpec.Operation;
import io.github.kafkak3s.compiler.spec.UserSpec.Resource;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** An ACL as a {@code KafkaUser} or a script writes it, before validation. */
record DeclaredAcl(
    boolean isDenied,
    String operation,
    String resource,
    String name,
    boolean isPrefix,
    String host) {
  /**
   * Returns the ACL, or reports it and returns empty if it cannot match any request. A deny rule
   * with an unknown operation denies all operations.
   */
  Optional<Acl> validate(String user, Notes notes) {
    Optional<Operation> parsed = parse(Operation.class, operation)
        .or(() -> isDenied ? Optional.of(Operation.ALL) : Optional.empty());
    Optional<Acl> acl = parse(Resource.class, resource)
        .flatMap(type -> parsed
            .filter(type::supports)
            .map(each -> new Acl(
                    isDenied,
                    yamlName(each),
                    yamlName(type),
                    name,
                    isPrefix,
                    host.isEmpty() ? Acl.ANY : host)
                .normalized()))
        .filter(each -> !each.name().isEmpty());
    if (acl.isEmpty()) {
      notes.reportItem(
          Harm.OTHER,
          "ACLs that were left out, because they are invalid or have no effect",
          "%s on %s %s for %s".formatted(operation, resource, Texts.quote(name), user));
    }
    return acl;
  }

  /**
   * Parses an operation or resource type in any spelling, such as {@code DescribeConfigs} or
   * {@code describe-configs}.
   */
  private static <E extends Enum<E>> Optional<E> parse(Class<E> type, String text) {
    String letters = text.replaceAll("[-_]", "");
    return EnumSet.allOf(type).stream()
        .filter(each -> each.name().replace("_", "").equalsIgnoreCase(letters))
        .findFirst();
  }

  private static String yamlName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
