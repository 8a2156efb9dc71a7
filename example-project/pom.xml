<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- The parent manages versions, including the plugin's. In your own project, declare them here. It also skips the
       integration tests and their brokers, unless you run "mvn -Pslow verify". -->
  <parent>
    <groupId>io.github.kafkak3s</groupId>
    <artifactId>kafka-k3s-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kafka-k3s-example</artifactId>
  <name>Example: an order service and its Kafka cluster</name>
  <description>Publishes order events; kafka.yaml describes the cluster, deploy/ holds its manifests.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Without this, Failsafe 3.6.0 and later would run the integration tests despite -DskipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>4.3.1</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.14.0</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.kafkak3s</groupId>
        <artifactId>kafka-k3s-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>kafka-manifests</id>
            <!-- Omit the phase in your own project (the default is verify). It is set here because the
                 plugin is built in the same reactor, and an earlier phase would need it before it is built. -->
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
              <goal>lint</goal>
            </goals>
          </execution>
          <execution>
            <!-- Runs the cluster from kafka.yaml locally during the integration tests. -->
            <id>kafka-brokers</id>
            <goals>
              <goal>start</goal>
              <goal>stop</goal>
            </goals>
            <configuration>
              <failOnDenial>true</failOnDenial>
              <expectedDenials>
                <denial>billing:topic:orders.created</denial>
              </expectedDenials>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
