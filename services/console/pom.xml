<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-console</artifactId>
  <name>Torc console</name>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-kit</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-copy</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-topology</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-store</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-protocol</artifactId><version>${project.version}</version></dependency>
    <dependency>
      <groupId>dev.torc</groupId><artifactId>torc-sql</artifactId><version>${project.version}</version>
      <!-- Calcite runs in a process of its own, and stays off the class path of servers. -->
      <exclusions><exclusion><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-kit</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-replication</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
