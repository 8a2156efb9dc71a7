package io.github.kafkak3s.core.kubernetes;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The string formats that the API server validates in manifests. */
public enum FieldSyntax {
  /** A DNS label. */
  LABEL("not a valid name", Names::checkDnsLabel),
  /** A DNS subdomain, which is the format of most object names. */
  NAME("not a valid name", Names::checkDnsSubdomain),
  /** The name of a container port. */
  PORT("not a valid port name", Names::checkPortName),
  /** The key of a label. */
  KEY("not a valid label key", Names::checkLabelKey),
  /** The value of a label. */
  VALUE("not a valid label value", Names::checkLabelValue),
  /** A map of labels, in which both keys and values are validated. */
  LABELS("not a valid label value", Names::checkLabelValue),
  /** A map whose keys must be valid label keys. */
  KEYS("", text -> Optional.empty()),
  /** A cron schedule. */
  SCHEDULE(
      "not a valid cron schedule",
      Schedules::isValidSchedule,
      "expected minute, hour, day, month and weekday"),
  /** An IP address range in CIDR notation. */
  CIDR(
      "not a CIDR range",
      FieldSyntax::isCidr,
      "expected an address and a prefix length, such as 10.0.0.0/8"),
  /** An IP address, or {@code None}. */
  ADDRESS("not an IP address", FieldSyntax::isIpAddressOrNone, "expected an IP address or None"),
  /** A time zone. */
  ZONE("not a time zone", FieldSyntax::isTimeZone, "expected a name such as Europe/Berlin"),
  /** A host name, optionally with a leading wildcard label. */
  HOST(
      "not a valid host name",
      text -> Names.checkDnsSubdomain(text.startsWith("*.") ? text.substring(2) : text)),
  /** An absolute path. */
  PATH("not a path", text -> text.startsWith("/"), "it does not start with a slash");

  private static final String OCTET_REGEX = "(?:25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";

  private static final Pattern CIDR_PATTERN =
      Pattern.compile("%1$s(?:\\.%1$s){3}/(?:3[0-2]|[12]?[0-9])".formatted(OCTET_REGEX)
          + "|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*/(?:12[0-8]|1?[0-9]?[0-9])");

  private final String what;
  private final Function<String, Optional<String>> check;

  FieldSyntax(String what, Function<String, Optional<String>> check) {
    this.what = what;
    this.check = check;
  }

  FieldSyntax(String what, Predicate<String> isValid, String fault) {
    this(what, text -> isValid.test(text) ? Optional.empty() : Optional.of(fault));
  }

  static Optional<FieldSyntax> of(String name) {
    for (FieldSyntax syntax : values()) {
      if (syntax.name().toLowerCase(Locale.ROOT).equals(name)) {
        return Optional.of(syntax);
      }
    }
    return Optional.empty();
  }

  /** Returns whether this syntax applies to a map whose keys must be valid label keys. */
  public boolean appliesToMap() {
    return this == LABELS || this == KEYS;
  }

  /**
   * Returns why the text is invalid, or empty if the text is valid. The reason is phrased to follow
   * the text in an error message.
   */
  public Optional<String> validationError(String text) {
    return check.apply(text).map(fault -> what + " (" + fault + ")");
  }

  private static boolean isCidr(String text) {
    return CIDR_PATTERN.matcher(text).matches();
  }

  private static boolean isIpAddressOrNone(String text) {
    return text.equals("None") || isCidr(text + "/0");
  }

  private static boolean isTimeZone(String text) {
    return ZoneId.getAvailableZoneIds().contains(text);
  }
}
