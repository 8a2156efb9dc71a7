<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.kafkak3s</groupId>
    <artifactId>kafka-k3s-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kafka-k3s-system-tests</artifactId>
  <description>The tests that need real Kafka brokers or Kubernetes.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <tests.jit>@jit.options</tests.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-tasks</artifactId>
      <version>${project.version}</version>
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
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-lint</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-local-brokers</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-runtime</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.kafkak3s</groupId>
      <artifactId>kafka-k3s-agent</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For a tiered storage plugin, which runs in brokers. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-storage-api</artifactId>
      <version>${kafka.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For the runtime programs that run in the test JVM. Kafka's image provides it. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${runtime.jackson.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <!-- Jackson 3 brings a newer version, which both can use. -->
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Each Kafka client with a PEM key encrypts that key again in memory, which is slow by default. -->
            <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>cluster</id>
      <properties>
        <kafka-k3s.e2e.build>${maven.build.timestamp}</kafka-k3s.e2e.build>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <!-- These JVMs mostly wait. -->
              <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
              <skipTests>false</skipTests>
              <includes>
                <include>**/*E2E.java</include>
              </includes>
              <systemPropertyVariables>
                <kafka-k3s.e2e>true</kafka-k3s.e2e>
                <kafka-k3s.e2e.version>${project.version}</kafka-k3s.e2e.version>
                <kafka-k3s.e2e.build>${kafka-k3s.e2e.build}</kafka-k3s.e2e.build>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
