<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-kit</artifactId>
  <name>Torc kit</name>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-topology</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-coordination</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-transport</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-files</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-protocol</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-replication</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-transport</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- LocalServers and CommandRunner, for the tests of tools. -->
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
