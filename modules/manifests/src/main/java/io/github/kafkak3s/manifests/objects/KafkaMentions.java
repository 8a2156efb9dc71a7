package io.github.kafkak3s.manifests.objects;

import java.util.regex.Pattern;

/** Recognizes text that refers to Kafka. This is the evidence of last resort for unread input. */
public final class KafkaMentions {
  private static final Pattern TERMS =
      Pattern.compile("(?i)kafka|strimzi|process[._]roles|advertised[._]listeners");

  private KafkaMentions() {}

  public static boolean foundIn(String text) {
    return TERMS.matcher(text).find();
  }
}
