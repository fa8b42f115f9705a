<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-observability</artifactId>
  <name>Torc observability</name>
  <description>Micrometer meters and OpenTelemetry spans for the Torc client.</description>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-client</artifactId><version>${project.version}</version></dependency>
    <!-- An application brings the one that it uses. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>1.18.1</version><optional>true</optional></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.69.1</version><optional>true</optional></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><version>1.69.1</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
