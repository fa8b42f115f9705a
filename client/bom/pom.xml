<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Without the parent: whoever imports it wants these versions and no others. -->
  <groupId>dev.torc</groupId>
  <artifactId>torc-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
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
      <dependency><groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- It has nothing to format here. Maven finds "spotless:apply" for the whole project only if each module knows
           the plug-in. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
