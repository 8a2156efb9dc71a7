package io.github.kafkak3s.loopback;

import io.github.kafkak3s.compiler.SampleBundles;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.AnnotationConsumer;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Marks a test that reproduces the documented consequence of lint rules on real brokers. It runs
 * once for each affected release. Use {@code -Dkafka-k3s.releases=4.3.1,4.4.0} to select releases.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "Kafka {0}", allowZeroInvocations = true)
@ArgumentsSource(Reproduces.AffectedReleasesProvider.class)
public @interface Reproduces {
  /** The IDs of the reproduced rules. */
  String[] value();

  /** The first affected Kafka minor version. */
  String from() default "3.9";

  /** Provides the affected releases, filtered by {@code kafka-k3s.releases}. */
  final class AffectedReleasesProvider
      implements ArgumentsProvider, AnnotationConsumer<Reproduces> {
    private String from;

    @Override
    public void accept(Reproduces annotation) {
      from = annotation.from();
    }

    @Override
    public Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context) {
      return SampleBundles.selectedReleases()
          .filter(affectedReleases(from)::contains)
          .map(Arguments::of);
    }

    /** Returns the available releases, starting at the given minor version. */
    static List<String> affectedReleases(String from) {
      return SampleBundles.RELEASES.stream()
          .filter(release -> compareToMinorVersion(release, from) >= 0)
          .toList();
    }

    /** Compares a release such as {@code 4.3.1} with a minor version such as {@code 4.3}. */
    public static int compareToMinorVersion(String release, String minorVersion) {
      String[] numbers = release.split("\\.");
      String[] others = minorVersion.split("\\.");
      for (int i = 0; i < others.length; i++) {
        int order = Integer.compare(Integer.parseInt(numbers[i]), Integer.parseInt(others[i]));
        if (order != 0) {
          return order;
        }
      }
      return 0;
    }
  }
}
