<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.kafkak3s.testing</groupId>
  <artifactId>class-paths</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>Class paths for tests</name>
  <description>
    The jars that the tests run beside the plugin: each Kafka release, and the generated models of
    Kubernetes. One POM each, since they exclude one another; never deployed. A test resolves the one that it needs
    when no other has before, and says where the class path goes (classpath.directory).
  </description>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <id>classpath</id>
              <phase>validate</phase>
              <goals>
                <goal>build-classpath</goal>
              </goals>
              <configuration>
                <outputFile>${classpath.directory}/${project.artifactId}.classpath</outputFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
