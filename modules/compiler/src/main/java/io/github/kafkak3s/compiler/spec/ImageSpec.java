package io.github.kafkak3s.compiler.spec;

import java.util.List;

/** The {@code image} section, which selects the image of every Kafka container. */
public final class ImageSpec extends SpecSection<ImageSpec> {
  static final SectionType<ImageSpec> SECTION_TYPE =
      new SectionType<>("the image of every Kafka container", ImageSpec::new);

  public static final Field<ImageSpec, String> REPOSITORY = SECTION_TYPE.optional(
      "repository",
      ValueTypes.text(
          "an image repository without a tag",
          "[a-z0-9]+(?:[-._a-z0-9]*[a-z0-9])?(?::[0-9]+)?(?:/[a-z0-9]+(?:[-._a-z0-9]*[a-z0-9])?)*"),
      "docker.io/apache/kafka",
      "docker.io/apache/kafka",
      "The image registry and repository. The name must end in apache/kafka or"
          + " confluentinc/cp-kafka, but any registry is allowed.");
  public static final Field<ImageSpec, String> TAG = SECTION_TYPE.optional(
      "tag",
      ValueTypes.text("an image tag", "[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}"),
      "`spec.version` for apache/kafka",
      "The image tag. Required for confluentinc/cp-kafka, which uses Confluent's version"
          + " numbers.");
  public static final Field<ImageSpec, String> DIGEST = SECTION_TYPE.optional(
      "digest",
      ValueTypes.text(
          "a digest", "\"sha256:\" followed by 64 hexadecimal digits", "sha256:[0-9a-f]{64}"),
      "none",
      "The image digest. If set, it determines the image and the tag is only informational.");
  public static final Field<ImageSpec, String> PULL_POLICY = SECTION_TYPE.optional(
      "pullPolicy",
      ValueTypes.oneOf("Always", "IfNotPresent", "Never"),
      "IfNotPresent",
      "IfNotPresent",
      "The `imagePullPolicy` of the containers.");
  public static final Field<ImageSpec, List<Located<String>>> PULL_SECRETS = SECTION_TYPE.optional(
      "pullSecrets",
      ValueTypes.listOf(FieldTypes.DNS_NAME),
      List.of(),
      "none",
      "The names of image pull Secrets in the cluster's namespace.");

  private ImageSpec(ParsedEntries values) {
    super(values);
  }
}
