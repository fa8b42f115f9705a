<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- A Kafka broker, which tests run as a process of its own: its jars lie in target/broker, on nobody's class path.
       It has no parent, as Torc's versions of libraries are not its own. -->
  <groupId>dev.torc</groupId>
  <artifactId>torc-kafka-broker</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Kafka broker for tests</name>
  <build>
    <plugins>
      <!-- Maven finds "spotless:apply" for the whole project only if each module knows the plug-in. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Only large tests start the broker, so the quick run downloads nothing for it. -->
    <profile>
      <id>broker</id>
      <activation><property><name>!torc.quick</name></property></activation>
      <dependencies>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <version>3.11.0</version>
            <executions>
              <execution>
                <id>broker</id>
                <phase>generate-resources</phase>
                <goals><goal>copy-dependencies</goal></goals>
                <configuration><outputDirectory>${project.build.directory}/broker</outputDirectory></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
