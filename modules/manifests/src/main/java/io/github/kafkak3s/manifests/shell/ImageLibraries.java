package io.github.kafkak3s.manifests.shell;

/**
 * Shell equivalents of the library functions that known images provide to start scripts. Covers the
 * functions in {@code /opt/bitnami/scripts} of bitnami/kafka that edit the properties file, which
 * Bitnami's Helm chart uses.
 */
final class ImageLibraries {
  private static final String BITNAMI_LIBRARY_PREFIX = "/opt/bitnami/scripts/lib";

  private static final String BITNAMI_FUNCTIONS = """
      debug() { :; }
      info() { :; }
      warn() { :; }
      error() { :; }
      stderr_print() { :; }
      retry_while() { :; }
      is_boolean_yes() {
        case "${1:-}" in
          1 | yes | Yes | YES | true | True | TRUE) return 0 ;;
        esac
        return 1
      }
      replace_in_file() { sed -i -E "s\001$2\001$3\001g" "$1"; }
      kafka_common_conf_set() {
        if grep -q "^[# ]*$2 *=" "$1"; then
          sed -i "s\001^[# ]*$2 *=.*\001$2=$3\001" "$1"
        else
          printf '\\n%s=%s\\n' "$2" "$3" >> "$1"
        fi
      }
      kafka_server_conf_set() { kafka_common_conf_set "$KAFKA_CONF_FILE" "$1" "$2"; }
      """;

  private ImageLibraries() {}

  /**
   * Returns the function definitions for a sourced file, or an empty string if the file is unknown.
   */
  static String functionDefinitionsFor(String path) {
    return path.startsWith(BITNAMI_LIBRARY_PREFIX) ? BITNAMI_FUNCTIONS : "";
  }
}
