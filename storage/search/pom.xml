<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-search</artifactId>
  <name>Torc search</name>
  <properties><torc.test.compiler>4</torc.test.compiler></properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-store</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId></dependency>
    <dependency>
      <groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId>
      <exclusions>
        <!-- Only the Snowball stemmers are used, and they need nothing else of Lucene. -->
        <exclusion><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
