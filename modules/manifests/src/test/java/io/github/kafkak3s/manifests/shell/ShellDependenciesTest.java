package io.github.kafkak3s.manifests.shell;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * Checks that the shell package does not depend on Kafka, Kubernetes or YAML code, and never starts
 * a process.
 */
@AnalyzeClasses(
    packages = "io.github.kafkak3s.manifests.shell",
    importOptions = DoNotIncludeTests.class)
class ShellDependenciesTest {
  @ArchTest
  static final ArchRule dependsOnlyOnDiagnosticsAndJdk = classes()
      .should()
      .onlyDependOnClassesThat()
      .resideInAnyPackage(
          "io.github.kafkak3s.manifests.shell",
          "io.github.kafkak3s.core.diagnostics",
          "java.lang",
          "java.lang.invoke",
          "java.lang.runtime",
          "java.math",
          "java.util",
          "java.util.function",
          "java.util.regex",
          "java.util.stream");

  @ArchTest
  static final ArchRule startsNoProcess = noClasses()
      .should()
      .dependOnClassesThat()
      .belongToAnyOf(Process.class, ProcessBuilder.class, Runtime.class);
}
