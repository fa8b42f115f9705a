<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>torc-commands</artifactId>
  <name>Torc commands</name>
  <properties>
    <torc.test.jvms>2</torc.test.jvms>
    <torc.test.compiler>4</torc.test.compiler>
    <torc.test.unoptimized>GeneratedCommandsTest,GreedyClientsTest,ExhaustedMemoryTest,WorkTest,*RedisTest</torc.test.unoptimized>
  </properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-settings</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-files</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-search</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-script</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- CommandFixture, for the simulator of regions. -->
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
