<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-client</artifactId>
  <name>Torc client</name>
  <description>A cache in one line, for applications on Java 17 or newer.</description>
  <properties>
    <torc.test.jvms>2</torc.test.jvms>
  </properties>
  <dependencies>
    <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.objenesis</groupId><artifactId>objenesis</artifactId></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-replication</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- StaleReads, for the tests with a whole cluster. -->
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
