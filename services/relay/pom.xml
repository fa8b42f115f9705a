<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-relay</artifactId>
  <name>Torc relay</name>
  <properties><torc.test.jvms>2</torc.test.jvms><torc.test.optimized>RegionSimulationTest</torc.test.optimized></properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-kit</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-store</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-replication</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-commands</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-transport</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- Only so that the broker's jars are copied before these tests run. -->
    <dependency>
      <groupId>dev.torc</groupId><artifactId>torc-kafka-broker</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- OneRule, for the test with real clusters. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <!-- Also where no test is compiled: the others' dependency on it has to be found. -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
