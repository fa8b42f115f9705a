<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-bom</artifactId>
  <packaging>pom</packaging>
  <name>Torc BOM</name>
  <description>The versions of Torc's libraries for applications, which fit each other.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-jcache</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-observability</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-test-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Whoever imports the installed POM gets the versions above, and none of the parent's. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements><dependencyManagement>interpolate</dependencyManagement><dependencies>remove</dependencies></pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
