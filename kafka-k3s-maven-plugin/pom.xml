<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.kafkak3s</groupId>
    <artifactId>kafka-k3s-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kafka-k3s-maven-plugin</artifactId>
  <packaging>maven-plugin</packaging>
  <name>kafka-k3s Maven Plugin</name>
  <description>Compiles kafka.yaml into Kubernetes manifests for Kafka on K3s, and checks them in the build.</description>
  <url>https://github.com/kafkak3s/kafka-k3s-maven-plugin</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The kafka-k3s-maven-plugin authors</name>
      <url>https://github.com/kafkak3s</url>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:https://github.com/kafkak3s/kafka-k3s-maven-plugin.git</connection>
    <url>https://github.com/kafkak3s/kafka-k3s-maven-plugin</url>
  </scm>
  <issueManagement>
    <url>https://github.com/kafkak3s/kafka-k3s-maven-plugin/issues</url>
  </issueManagement>
  <prerequisites>
    <maven>3.6.3</maven>
  </prerequisites>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.version>3.9.16</maven.version>
    <!-- The builds in src/it that "mvn verify" runs. The slow profile runs the others. -->
    <builds.quick>loaded-classes/pom.xml,quickstart,smallest/pom.xml</builds.quick>
    <builds.included>${builds.quick}</builds.included>
    <builds.excluded/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-plugin-api</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-core</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.plugin-tools</groupId>
      <artifactId>maven-plugin-annotations</artifactId>
      <version>3.15.2</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-tasks</artifactId>
      <version>${project.version}</version>
    </dependency>

    <dependency>
      <groupId>org.apache.maven.plugin-testing</groupId>
      <artifactId>maven-plugin-testing-harness</artifactId>
      <version>3.5.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-test-support</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-compiler</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-metadata</artifactId>
      <version>${kafka.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise, Shade could take stale classes from its own previous output. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <!-- Packs the modules into the jar. Their libraries become dependencies in the published POM. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>${project.groupId}:*</include>
                </includes>
              </artifactSet>
              <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Removes the parent from the POM that Shade writes, so that the plugin can be published on its own. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>package</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>oss</flattenMode>
              <pomElements>
                <profiles>remove</profiles>
              </pomElements>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Shade always compresses the jar, which adds about 10% to the class loading of every goal. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <id>decompress</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="plugin.jar" value="${project.build.directory}/${project.build.finalName}.jar"/>
                <property name="descriptors" value="META-INF/maven/${project.groupId}/${project.artifactId}"/>
                <move file="${plugin.jar}" tofile="${plugin.jar}.compressed"/>
                <!-- A fixed local time gives the same bytes in every time zone. -->
                <zip destfile="${plugin.jar}" compress="false" encoding="UTF-8" modificationtime="01/01/2026 10:00 AM">
                  <!-- install-file and deploy-file read the POM in the jar, so it must have only the published POM. -->
                  <zipfileset src="${plugin.jar}.compressed" excludes="META-INF/maven/${project.groupId}/**"/>
                  <zipfileset src="${plugin.jar}.compressed" includes="${descriptors}/*" excludes="**/pom.xml"/>
                  <zipfileset file="${project.build.directory}/.flattened-pom.xml" fullpath="${descriptors}/pom.xml"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.10.1</version>
        <executions>
          <execution>
            <id>it</id>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
            <configuration>
              <projectsDirectory>${project.basedir}/../src/it</projectsDirectory>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <localRepositoryPath>${project.build.directory}/it-repo</localRepositoryPath>
              <settingsFile>${project.basedir}/../src/it/settings.xml</settingsFile>
              <preBuildHookScript>setup</preBuildHookScript>
              <postBuildHookScript>verify</postBuildHookScript>
              <pomIncludes>${builds.included}</pomIncludes>
              <pomExcludes>${builds.excluded}</pomExcludes>
              <parallelThreads>2</parallelThreads>
              <!-- These builds take seconds, so the optimizing JIT compiler would only waste CPU time. -->
              <mavenOpts>-XX:TieredStopAtLevel=1</mavenOpts>
              <!-- These builds have no target branch, so the check goal must not look for one. -->
              <environmentVariables>
                <CI>false</CI>
                <GITHUB_BASE_REF/>
                <GITHUB_EVENT_PATH/>
              </environmentVariables>
              <streamLogs>false</streamLogs>
              <showErrors>false</showErrors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- The goals must behave the same in CI and on a laptop. -->
            <CI>false</CI>
            <GITHUB_ACTIONS>false</GITHUB_ACTIONS>
            <GITHUB_BASE_REF/>
            <GITHUB_EVENT_PATH/>
            <!-- The tests and the goals run Git. Hide the user's settings, such as commit signing, hooks and ignored files. -->
            <GIT_CONFIG_GLOBAL>/dev/null</GIT_CONFIG_GLOBAL>
            <GIT_CONFIG_NOSYSTEM>1</GIT_CONFIG_NOSYSTEM>
            <XDG_CONFIG_HOME>${project.build.directory}/no-user-config</XDG_CONFIG_HOME>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-plugin-plugin</artifactId>
        <version>3.15.2</version>
        <configuration>
          <goalPrefix>kafka-k3s</goalPrefix>
          <requiredJavaVersion>17</requiredJavaVersion>
        </configuration>
        <executions>
          <execution>
            <id>help</id>
            <goals>
              <goal>helpmojo</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>slow</id>
      <properties>
        <builds.included>*/pom.xml,distribution,init</builds.included>
        <!-- The weekly workflow runs the last three builds. -->
        <builds.excluded>${builds.quick},quarkus/pom.xml,spring-dead-letters/pom.xml,streams/pom.xml</builds.excluded>
      </properties>
    </profile>
    <profile>
      <id>cluster</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution>
                <!-- The tests run the goals in a separate Maven process, as users do. -->
                <id>for-e2e</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>install</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the sources, Javadoc and signatures that Maven Central requires. See CONTRIBUTING.md. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-shade-plugin</artifactId>
            <configuration>
              <createSourcesJar>true</createSourcesJar>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <includeDependencySources>true</includeDependencySources>
              <includeTransitiveDependencySources>true</includeTransitiveDependencySources>
              <dependencySourceIncludes>
                <include>${project.groupId}:*</include>
              </dependencySourceIncludes>
              <!-- Tags are optional where the description is enough. -->
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <detectJavaApiLink>false</detectJavaApiLink>
              <quiet>true</quiet>
              <!-- The restarter uses the Jackson of Kafka's image, which is not on the plugin's class path. -->
              <additionalDependencies>
                <additionalDependency>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-core</artifactId>
                  <version>${runtime.jackson.version}</version>
                </additionalDependency>
                <additionalDependency>
                  <groupId>com.fasterxml.jackson.core</groupId>
                  <artifactId>jackson-databind</artifactId>
                  <version>${runtime.jackson.version}</version>
                </additionalDependency>
              </additionalDependencies>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Signs in the verify phase, so "mvn -Prelease package" needs no key. -->
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <configuration>
              <bestPractices>true</bestPractices>
            </configuration>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
