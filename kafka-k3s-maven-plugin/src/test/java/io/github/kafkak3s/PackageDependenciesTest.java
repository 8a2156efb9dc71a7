package io.github.kafkak3s;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the dependencies between packages against the table in CONTRIBUTING.md, and the use of
 * libraries.
 */
@AnalyzeClasses(packages = "io.github.kafkak3s", importOptions = DoNotIncludeTests.class)
class PackageDependenciesTest {
  private static final String ROOT = "io.github.kafkak3s.";
  private static final Pattern ROW = Pattern.compile("\\| `([a-z]+)` \\|.*\\| ([^|]+) \\|");

  /** A row of the table: a top-level package and the packages that it may use. */
  private record Layer(String name, String mayUse) {}

  @ArchTest
  static final ArchRule onlyMojoUsesMaven = noClasses()
      .that()
      .resideOutsideOfPackages(ROOT + "mojo..", ROOT + "kafka_k3s_maven_plugin..")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.apache.maven..", "org.codehaus.plexus..");

  @ArchTest
  static final ArchRule onlyRenderersUseKubernetesModel = noClasses()
      .that()
      .resideOutsideOfPackages(ROOT + "compiler.render..", ROOT + "compiler.legacy..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("io.fabric8..");

  @ArchTest
  static final ArchRule onlyCertificatesPackageUsesBouncyCastle = noClasses()
      .that()
      .resideOutsideOfPackage(ROOT + "core.certificates..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("org.bouncycastle..");

  @ArchTest
  static final ArchRule onlyYamlPackageUsesSnakeYaml = noClasses()
      .that()
      .resideOutsideOfPackage(ROOT + "core.yaml..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("org.yaml.snakeyaml..");

  @ArchTest
  static final ArchRule onlyRuntimeAndChildProcessesUseKafka = noClasses()
      .that()
      .resideOutsideOfPackages(
          ROOT + "brokers.local.child..",
          ROOT + "provision..",
          ROOT + "backup..",
          ROOT + "node..",
          ROOT + "inspect..",
          ROOT + "forward..")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.apache.kafka..", "kafka..");

  @ArchTest
  static final ArchRule childProcessesDoNotUsePluginClasses = noClasses()
      .that()
      .resideInAPackage(ROOT + "brokers.local.child..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT + "brokers.local.child..",
          ROOT + "node..",
          "org.apache.kafka..",
          "java..",
          "javax..");

  @ArchTest
  static final ArchRule provisionerUsesOnlyKafkaClients = noClasses()
      .that()
      .resideInAPackage(ROOT + "provision..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(ROOT + "provision..", "org.apache.kafka..", "java..");

  @ArchTest
  static final ArchRule backupProgramUsesOnlyKafkaClients = noClasses()
      .that()
      .resideInAPackage(ROOT + "backup..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(ROOT + "backup..", "org.apache.kafka..", "java..");

  @ArchTest
  static final ArchRule programsInKafkaPodsUseOnlyKafkaLibraries = noClasses()
      .that()
      .resideInAnyPackage(ROOT + "node..", ROOT + "inspect..", ROOT + "forward..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT + "node..",
          ROOT + "inspect..",
          ROOT + "forward..",
          "org.apache.kafka..",
          "org.slf4j..", // SLF4J is allowed because Kafka's client library depends on it.
          "java..",
          "javax..");

  @ArchTest
  static final ArchRule buildGatesDoNotLoadBrokersPackage = noClasses()
      .that()
      .haveSimpleName("GenerateMojo")
      .or()
      .haveSimpleName("CheckMojo")
      .or()
      .haveSimpleName("LintMojo")
      .should()
      .transitivelyDependOnClassesThat()
      .resideInAPackage(ROOT + "brokers..");

  @ArchTest
  static final ArchRule renderersDoNotDependOnOlderDefaults = noClasses()
      .that()
      .resideInAPackage(ROOT + "compiler.render..")
      .and()
      .doNotHaveSimpleName("DefaultsAnnotation")
      .should()
      .dependOnClassesThat(resideInAPackage(ROOT + "compiler.legacy..")
          .or(name(ROOT + "compiler.cluster.Defaults$Level").forSubtype()));

  @ArchTest
  static final ArchRule manifestsSubpackagesHaveNoCycles =
      slices().matching(ROOT + "manifests.(*)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule manifestsSubpackagesDoNotUseParentPackage = noClasses()
      .that()
      .resideInAPackage(ROOT + "manifests.*")
      .should()
      .dependOnClassesThat()
      .resideInAPackage(ROOT + "manifests");

  @ArchTest
  static void dependenciesMatchContributingGuide(JavaClasses classes) throws IOException {
    architecture().check(classes);
  }

  private static List<Layer> readTable() throws IOException {
    return Files.readAllLines(CaseFiles.repository().resolve("CONTRIBUTING.md")).stream()
        .map(ROW::matcher)
        .filter(Matcher::matches)
        .map(row -> new Layer(row.group(1), row.group(2)))
        .toList();
  }

  private static ArchRule architecture() throws IOException {
    LayeredArchitecture layers = layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .ensureAllClassesAreContainedInArchitectureIgnoring(ROOT + "kafka_k3s_maven_plugin..");
    List<Layer> table = readTable();
    for (Layer layer : table) {
      layers = layers.layer(layer.name()).definedBy(ROOT + layer.name() + "..");
    }
    for (Layer layer : table) {
      layers = layer.mayUse().equals("–")
          ? layers.whereLayer(layer.name()).mayNotAccessAnyLayer()
          : layers.whereLayer(layer.name()).mayOnlyAccessLayers(layer.mayUse().split(", "));
    }
    return layers;
  }
}
