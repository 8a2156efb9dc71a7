<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>it</groupId>
    <artifactId>top</artifactId>
    <version>1</version>
  </parent>
  <artifactId>platform</artifactId>
  <packaging>pom</packaging>
  <properties>
    <kafka-k3s.skip>false</kafka-k3s.skip>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>io.github.kafkak3s</groupId>
        <artifactId>kafka-k3s-maven-plugin</artifactId>
        <configuration>
          <skipLint>false</skipLint>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
