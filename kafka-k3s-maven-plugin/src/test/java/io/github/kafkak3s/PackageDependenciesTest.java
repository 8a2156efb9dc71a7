package io.github.kafkak3s;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * Checks the dependencies between the packages of a module, and the use of libraries. The POMs
 * define the dependencies between modules.
 */
@AnalyzeClasses(
    packages = "io.github.kafkak3s",
    importOptions = PackageDependenciesTest.ProductClasses.class)
class PackageDependenciesTest {
  private static final String ROOT_PACKAGE_PREFIX = "io.github.kafkak3s.";

  /** Excludes tests and test fixtures. */
  static final class ProductClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("/test-classes/")
          && !location.contains("-tests.jar")
          && !location.contains("test-support");
    }
  }

  @ArchTest
  static final ArchRule onlyRenderersUseKubernetesModel = noClasses()
      .that()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "compiler.render..", ROOT_PACKAGE_PREFIX + "compiler.legacy..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("io.fabric8..");

  @ArchTest
  static final ArchRule onlyCertificatesPackageUsesBouncyCastle = noClasses()
      .that()
      .resideOutsideOfPackage(ROOT_PACKAGE_PREFIX + "core.certificates..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("org.bouncycastle..");

  @ArchTest
  static final ArchRule onlyYamlPackageUsesSnakeYaml = noClasses()
      .that()
      .resideOutsideOfPackage(ROOT_PACKAGE_PREFIX + "core.yaml..")
      .should()
      .dependOnClassesThat()
      .resideInAPackage("org.yaml.snakeyaml..");

  @ArchTest
  static final ArchRule onlyRuntimeAndChildProcessesUseKafka = noClasses()
      .that()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "brokers.local.child..",
          ROOT_PACKAGE_PREFIX + "provision..",
          ROOT_PACKAGE_PREFIX + "backup..",
          ROOT_PACKAGE_PREFIX + "program..",
          ROOT_PACKAGE_PREFIX + "node..",
          ROOT_PACKAGE_PREFIX + "inspect..",
          ROOT_PACKAGE_PREFIX + "forward..")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.apache.kafka..", "kafka..");

  @ArchTest
  static final ArchRule childProcessesDoNotUsePluginClasses = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "brokers.local.child..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "brokers.local.child..", "org.apache.kafka..", "java..", "javax..");

  @ArchTest
  static final ArchRule provisionerUsesOnlyKafkaClients = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "provision..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "provision..",
          ROOT_PACKAGE_PREFIX + "program..",
          "org.apache.kafka..",
          "java..",
          "javax..");

  @ArchTest
  static final ArchRule sharedRuntimeCodeUsesNoProgram = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "program..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(ROOT_PACKAGE_PREFIX + "program..", "org.apache.kafka..", "java..");

  @ArchTest
  static final ArchRule runtimePackagesHaveNoCycles = slices()
      .matching(ROOT_PACKAGE_PREFIX + "(**)")
      .that(describe(
          "belong to the runtime",
          slice -> slice.getNamePart(1).matches("(program|provision|backup)(\\..+)?")))
      .should()
      .beFreeOfCycles();

  @ArchTest
  static final ArchRule backupProgramUsesOnlyLibrariesOfKafkaImage = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "backup..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "backup..",
          ROOT_PACKAGE_PREFIX + "program..",
          "org.apache.kafka..",
          "com.fasterxml.jackson..",
          "java..");

  @ArchTest
  static final ArchRule programsInKafkaPodsUseOnlyKafkaLibraries = noClasses()
      .that()
      .resideInAnyPackage(
          ROOT_PACKAGE_PREFIX + "node..",
          ROOT_PACKAGE_PREFIX + "inspect..",
          ROOT_PACKAGE_PREFIX + "forward..")
      .should()
      .dependOnClassesThat()
      .resideOutsideOfPackages(
          ROOT_PACKAGE_PREFIX + "node..",
          ROOT_PACKAGE_PREFIX + "inspect..",
          ROOT_PACKAGE_PREFIX + "forward..",
          ROOT_PACKAGE_PREFIX + "program..",
          "org.apache.kafka..",
          "com.fasterxml.jackson..",
          "org.slf4j..", // SLF4J is allowed because Kafka's client library depends on it.
          "com.sun.management..", // The JRE's module jdk.management.
          "java..",
          "javax..");

  @ArchTest
  static final ArchRule onlyInternalsPackageTouchesKafkasServer = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "node..")
      .and()
      .resideOutsideOfPackage(ROOT_PACKAGE_PREFIX + "node.internals")
      .should()
      .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
              "java.lang.reflect..", "javax.management..", "kafka..", "scala..", "com.yammer..")
          .or(JavaClass.Predicates.resideInAPackage("org.apache.kafka..")
              .and(JavaClass.Predicates.resideOutsideOfPackages(
                  "org.apache.kafka.common..",
                  "org.apache.kafka.clients..",
                  "org.apache.kafka.server.authorizer"))))
      .orShould()
      .callMethod(Class.class, "forName", String.class)
      .orShould()
      .callMethod(Thread.class, "getAllStackTraces");

  @ArchTest
  static final ArchRule buildGatesDoNotLoadBrokersPackage = noClasses()
      .that()
      .haveSimpleName("GenerateTask")
      .or()
      .haveSimpleName("CheckTask")
      .or()
      .haveSimpleName("LintTask")
      .should()
      .transitivelyDependOnClassesThat()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "brokers..");

  @ArchTest
  static final ArchRule modelAndRenderersDoNotKnowVersions = noClasses()
      .that()
      .resideInAnyPackage("..compiler.render..", "..compiler.cluster..")
      .should()
      .dependOnClassesThat(resideInAnyPackage(
              "..compiler.legacy..",
              "..compiler.previous..",
              "..compiler.upgrade..",
              "..compiler.version..")
          .and(not(nameMatching(".*[.](BundledProgram([$]Jar)?|RestarterAbility)"))));

  @ArchTest
  static final ArchRule renderersAskOnlyOnceForTheMode = noClasses()
      .that()
      .resideInAPackage("..compiler.render..")
      .and()
      .doNotHaveSimpleName("Mode")
      .should()
      .callMethod(ROOT_PACKAGE_PREFIX + "compiler.cluster.Cluster", "hasAgent")
      .orShould()
      .accessField(ROOT_PACKAGE_PREFIX + "compiler.spec.KafkaSpec", "AGENT");

  @ArchTest
  static final ArchRule outputAndPlansDoNotDependOnWhichVersionIsNewest = noClasses()
      .that()
      .resideInAnyPackage(
          "..compiler.render..",
          "..compiler.cluster..",
          "..compiler.legacy..",
          "..compiler.plan..",
          "..compiler.transition..")
      .should()
      .dependOnClassesThat()
      .haveFullyQualifiedName(ROOT_PACKAGE_PREFIX + "compiler.version.Upgrades");

  @ArchTest
  static final ArchRule manifestsSubpackagesHaveNoCycles =
      slices().matching(ROOT_PACKAGE_PREFIX + "manifests.(*)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule manifestsSubpackagesDoNotUseParentPackage = noClasses()
      .that()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "manifests.*")
      .should()
      .dependOnClassesThat()
      .resideInAPackage(ROOT_PACKAGE_PREFIX + "manifests");

  /** Each step of {@code status} uses only the model and the results of earlier steps. */
  @ArchTest
  static final ArchRule statusCollectsThenDiagnosesThenPrints = layeredArchitecture()
      .consideringOnlyDependenciesInLayers()
      .layer("kubectl")
      .definedBy("..operations.kubectl..")
      .layer("collect")
      .definedBy("..operations.status.collect..")
      .layer("model")
      .definedBy("..operations.status.model..")
      .layer("problem")
      .definedBy("..operations.status.problem..")
      .layer("advice")
      .definedBy("..operations.status.advice..")
      .layer("diagnosis")
      .definedBy("..operations.status.diagnosis..")
      .layer("report")
      .definedBy("..operations.status.report..")
      .whereLayer("model")
      .mayNotAccessAnyLayer()
      .whereLayer("collect")
      .mayOnlyAccessLayers("kubectl", "model")
      .whereLayer("problem")
      .mayOnlyAccessLayers("model")
      .whereLayer("advice")
      .mayOnlyAccessLayers("model", "problem")
      .whereLayer("diagnosis")
      .mayOnlyAccessLayers("model", "problem", "advice")
      .whereLayer("report")
      .mayOnlyAccessLayers("model", "problem", "diagnosis");

  @ArchTest
  static final ArchRule statusPackagesHaveNoCycles =
      slices().matching(ROOT_PACKAGE_PREFIX + "operations.status.(**)").should().beFreeOfCycles();
}
