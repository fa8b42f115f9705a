<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-spring-boot-starter</artifactId>
  <name>Torc Spring Boot starter</name>
  <description>Spring's caching annotations on a Torc server or cluster.</description>
  <properties>
    <torc.test.large>true</torc.test.large>
    <spring-boot.version>4.2.1</spring-boot.version>
  </properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-client</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-cache</artifactId><version>${spring-boot.version}</version></dependency>
    <!-- With Micrometer in the application, its caches have meters. -->
    <dependency><groupId>dev.torc</groupId><artifactId>torc-observability</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>1.18.1</version><optional>true</optional></dependency>
    <!-- With Spring Data Redis, its cache's entries are shared. Health indicators differ between Spring Boot 3 and 4. -->
    <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-redis</artifactId><version>4.2.1</version><optional>true</optional></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>8.0.2</version><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>3.5.16</version><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-micrometer-metrics</artifactId><version>${spring-boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>7.1.1</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
