<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.kafkak3s</groupId>
  <artifactId>kafka-k3s-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Kafka on K3s</name>
  <description>The versions, build plugins and checks of all modules. Only the Maven plugin is published.</description>

  <modules>
    <module>modules/test-support</module>
    <module>modules/core</module>
    <module>modules/runtime</module>
    <module>modules/manifests</module>
    <module>modules/compiler</module>
    <module>modules/lint</module>
    <module>modules/local-brokers</module>
    <module>modules/operations</module>
    <module>modules/tasks</module>
    <module>kafka-k3s-maven-plugin</module>
    <!-- After the plugin, because the end-to-end tests run its goals. -->
    <module>modules/system-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>
    <maven.deploy.skip>true</maven.deploy.skip>
    <bouncycastle.version>1.87</bouncycastle.version>
    <fabric8.version>8.0.0</fabric8.version>
    <jackson.version>3.2.3</jackson.version>
    <!-- The oldest supported release. Code compiled against it runs in pods and child processes with the jars of
         any later release. Kafka is never on the plugin's class path. -->
    <kafka.version>3.9.2</kafka.version>
    <!-- The version in the image of that release. -->
    <runtime.jackson.version>2.16.2</runtime.jackson.version>
    <skipTests>false</skipTests>
    <!-- -DskipTests also skips the builds in src/it. -->
    <invoker.skip>${skipTests}</invoker.skip>
    <!-- The integration tests of the example start brokers, so they belong to the slow profile. -->
    <example.skipITs>true</example.skipITs>
    <surefire.forks>2</surefire.forks>
    <!-- With -am, most modules do not contain the class that -Dtest names. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- Tagged tests run in the profile of the same name. -->
    <tests.included/>
    <tests.excluded>slow,all-releases,cluster</tests.excluded>
    <!-- The limit for each test method. It only ends tests that hang. -->
    <tests.timeout>20m</tests.timeout>
    <!-- A test JVM is too short-lived for the optimizing JIT compiler, which would take CPU time from the tests. -->
    <tests.jit>-XX:TieredStopAtLevel=1</tests.jit>
    <!-- Set by the coverage profile. -->
    <coverage.agent/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>2.7</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-common</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-core</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-apps</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-policy</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-networking</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <!-- The version of Fabric8. Otherwise, a test library would choose the version in the published POM. -->
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>5.14.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>4.3.0</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>1.9.3</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>1.4.1</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>3.0.9</version>
      </dependency>
      <dependency>
        <groupId>com.google.jimfs</groupId>
        <artifactId>jimfs</artifactId>
        <version>1.3.1</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>4.15</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>0.11.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>io.github.kafkak3s</groupId>
          <artifactId>kafka-k3s-maven-plugin</artifactId>
          <version>${project.version}</version>
          <executions>
            <execution>
              <!-- Only the example's execution is skipped, so "mvn kafka-k3s:start" still works in that directory. -->
              <id>kafka-brokers</id>
              <configuration>
                <skipITs>${example.skipITs}</skipITs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-classfile,-requires-automatic</arg>
              <arg>-Werror</arg>
              <!-- A goal runs once in a cold JVM, where linking each string concatenation costs more than it saves. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <!-- An unusual locale exposes code that depends on the default locale. -->
            <argLine>@{coverage.agent} -XX:+UseSerialGC ${tests.jit} -Duser.language=tr -Duser.country=TR -Duser.extensions=u-nu-arab</argLine>
            <forkCount>${surefire.forks}</forkCount>
            <runOrder>alphabetical</runOrder>
            <groups>${tests.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${tests.timeout}</junit.jupiter.execution.timeout.default>
              <!-- A suffix for files that both test JVMs write. The hyphen stops Maven from resolving the
                   placeholder as a property. -->
              <kafka-k3s.fork>-${surefire.forkNumber}</kafka-k3s.fork>
              <jqwik.database>target/jqwik-database-${surefire.forkNumber}</jqwik.database>
              <!-- Tests use these to resolve the class paths of tools/testing on demand. -->
              <maven.home>${maven.home}</maven.home>
              <maven.repo.local>${settings.localRepository}</maven.repo.local>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <skipITs>${example.skipITs}</skipITs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <executions>
            <execution>
              <!-- A module whose test fixtures are used by other modules binds this execution to a phase. -->
              <id>test-fixtures</id>
              <phase>none</phase>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <!-- Other modules need the artifact even with -Dmaven.test.skip. -->
                <skip>false</skip>
                <includes>
                  <include>**/*.class</include>
                </includes>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <!-- For mvn dependency:analyze -->
          <configuration>
            <failOnWarning>true</failOnWarning>
            <ignoredDependencies>
              <!-- The modules end up in one jar. -->
              <ignored>io.github.kafkak3s</ignored>
              <!-- The test libraries, which test-support provides to all modules. -->
              <ignored>com.google.jimfs</ignored>
              <ignored>com.networknt</ignored>
              <ignored>com.tngtech.archunit</ignored>
              <ignored>io.github.java-diff-utils</ignored>
              <ignored>net.jqwik</ignored>
              <ignored>org.awaitility</ignored>
              <ignored>org.junit.*</ignored>
              <ignored>org.opentest4j</ignored>
            </ignoredDependencies>
            <ignoredUsedUndeclaredDependencies>
              <!-- Tests use these libraries of other modules. Declaring them with the scope "test" would hide them from the plugin. -->
              <ignored>com.fasterxml.jackson.core:jackson-annotations</ignored>
              <ignored>org.yaml:snakeyaml</ignored>
              <ignored>tools.jackson.core</ignored>
              <!-- These come with maven-core and the testing harness, and must have their versions. -->
              <ignored>javax.inject</ignored>
              <ignored>org.apache.maven*</ignored>
              <ignored>org.codehaus.plexus</ignored>
              <ignored>org.eclipse.sisu</ignored>
              <ignored>org.mockito</ignored>
            </ignoredUsedUndeclaredDependencies>
            <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
            <!-- Bytecode analysis cannot see what Javadoc or a test needs at run time. -->
            <ignoreNonCompile>true</ignoreNonCompile>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/**/*.java</include>
              </includes>
              <excludes>
                <exclude>src/it/**</exclude>
              </excludes>
              <palantirJavaFormat>
                <version>2.103.0</version>
                <style>GOOGLE</style>
                <formatJavadoc>true</formatJavadoc>
              </palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.3</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>17</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.6.3</version>
                </requireMavenVersion>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Selecting any other profile except slow leaves the example out of the build. -->
      <id>example</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>example-project</module>
      </modules>
    </profile>
    <profile>
      <!-- The tests that "mvn verify" leaves out: those that start brokers or other child processes, and exhaustive cases. -->
      <id>slow</id>
      <modules>
        <module>example-project</module>
      </modules>
      <properties>
        <example.skipITs>${skipITs}</example.skipITs>
        <tests.included>slow</tests.included>
        <tests.excluded>all-releases,cluster</tests.excluded>
      </properties>
    </profile>
    <profile>
      <!-- Only the tests that start real brokers of every supported Kafka release line. -->
      <id>all-releases</id>
      <properties>
        <invoker.skip>true</invoker.skip>
        <tests.included>all-releases</tests.included>
        <tests.excluded/>
        <tests.timeout>1h</tests.timeout>
      </properties>
    </profile>
    <profile>
      <!-- Only the end-to-end tests, on the cluster of KUBECONFIG. -->
      <id>cluster</id>
      <properties>
        <skipTests>true</skipTests>
        <tests.included>cluster</tests.included>
        <tests.excluded/>
        <tests.timeout>2h</tests.timeout>
      </properties>
    </profile>
    <profile>
      <!-- Only the fuzzers, which the tasks module configures. -->
      <id>fuzz</id>
      <properties>
        <skipTests>true</skipTests>
        <tests.timeout>24h</tests.timeout>
      </properties>
    </profile>
    <profile>
      <!-- Measures the test JVMs and the runtime programs that they start. All modules and runs add to one data file. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.14</version>
            <configuration>
              <propertyName>coverage.agent</propertyName>
              <destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</destFile>
              <dataFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</dataFile>
              <includes>
                <include>io/github/kafkak3s/**</include>
              </includes>
              <excludes>
                <exclude>**/*.jar</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Builds the sources jars that the plugin's build merges. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Static analysis: mvn -Perrorprone clean test-compile. It needs the exports in .mvn/jvm.config. -->
      <id>errorprone</id>
      <properties>
        <errorprone.checks>-Xep:UnusedVariable:ERROR -Xep:UnusedMethod:ERROR -Xep:UnusedNestedClass:ERROR -Xep:InvalidParam:ERROR -Xep:RedundantControlFlow:ERROR -Xep:DefaultCharset:ERROR</errorprone.checks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.42.0</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- All errors, plus the warnings that have found bugs in this project. -->
                <arg>-Xplugin:ErrorProne -XepDisableAllWarnings ${errorprone.checks}</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
