<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-interleavings</artifactId>
  <name>Torc interleavings</name>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-commands</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-files</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.openjdk.jcstress</groupId><artifactId>jcstress-core</artifactId><version>${jcstress.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <testSourceDirectory>src/jcstress/java</testSourceDirectory>
    <plugins>
      <!-- jcstress writes most of this module's code, which would not pass the static checks. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override">
            <path><groupId>org.openjdk.jcstress</groupId><artifactId>jcstress-core</artifactId><version>${jcstress.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
