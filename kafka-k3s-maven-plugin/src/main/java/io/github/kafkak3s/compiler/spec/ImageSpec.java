package io.github.kafkak3s.compiler.spec;

import java.util.List;

/** The {@code image} section, which selects the image of every Kafka container. */
public final class ImageSpec extends Fields<ImageSpec> {
  static final RecordType<ImageSpec> SHAPE =
      new RecordType<>("the image of every Kafka container", ImageSpec::new);

  public static final Field<ImageSpec, String> REPOSITORY = SHAPE.optional(
      "repository",
      Types.text(
          "an image repository without tag",
          "[a-z0-9]+(?:[-._a-z0-9]*[a-z0-9])?(?::[0-9]+)?(?:/[a-z0-9]+(?:[-._a-z0-9]*[a-z0-9])?)*"),
      "docker.io/apache/kafka",
      "docker.io/apache/kafka",
      "The image registry and repository. The name must end in apache/kafka or"
          + " confluentinc/cp-kafka, but any registry is allowed.");
  public static final Field<ImageSpec, String> TAG = SHAPE.optional(
      "tag",
      Types.text("an image tag", "[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}"),
      "`spec.version` for apache/kafka",
      "The image tag. Required for confluentinc/cp-kafka, which uses Confluent's version"
          + " numbers.");
  public static final Field<ImageSpec, String> DIGEST = SHAPE.optional(
      "digest",
      Types.text("a digest", "sha256: and 64 hexadecimal digits", "sha256:[0-9a-f]{64}"),
      "none",
      "The image digest. If set, it determines the image and the tag is only informational.");
  public static final Field<ImageSpec, String> PULL_POLICY = SHAPE.optional(
      "pullPolicy",
      Types.oneOf("Always", "IfNotPresent", "Never"),
      "IfNotPresent",
      "IfNotPresent",
      "The `imagePullPolicy` of the containers.");
  public static final Field<ImageSpec, List<Located<String>>> PULL_SECRETS = SHAPE.optional(
      "pullSecrets",
      Types.listOf(FieldTypes.DNS_NAME),
      List.of(),
      "none",
      "The names of image pull Secrets in the cluster's namespace.");

  private ImageSpec(Values values) {
    super(values);
  }
}
