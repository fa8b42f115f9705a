<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-jcache</artifactId>
  <name>Torc JCache</name>
  <description>JCache (JSR-107) on a Torc server or cluster.</description>
  <properties>
    <torc.test.large>true</torc.test.large>
  </properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-client</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>javax.cache</groupId><artifactId>cache-api</artifactId><version>1.1.1</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- The specification's own tests. They are JUnit 4. -->
    <dependency><groupId>javax.cache</groupId><artifactId>cache-tests</artifactId><version>1.1.1</version><scope>test</scope></dependency>
    <dependency><groupId>javax.cache</groupId><artifactId>cache-tests</artifactId><version>1.1.1</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest-all</artifactId><version>1.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-suite</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
