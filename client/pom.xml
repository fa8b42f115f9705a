<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc</artifactId><version>${revision}</version></parent>
  <artifactId>torc-clients</artifactId>
  <packaging>pom</packaging>
  <name>Torc clients</name>
  <description>What applications use of Torc. `./mvnw -f client install` installs it.</description>

  <modules>
    <module>core</module>
    <module>bom</module>
    <module>testing</module>
    <module>observability</module>
    <module>jcache</module>
    <module>spring-boot-starter</module>
  </modules>

  <properties>
    <!-- Applications may be older than the server. Tests run against the server, so they are not. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
  </properties>

  <profiles>
    <profile>
      <id>server</id>
      <activation><property><name>!torc.library</name></property></activation>
      <modules>
        <module>spring-boot-versions/3.5</module>
        <module>spring-boot-versions/4.0</module>
        <module>spring-boot-versions/4.1</module>
        <module>spring-boot-versions/4.2</module>
      </modules>
    </profile>
    <!-- On for builds that begin in this folder (see .mvn/jvm.config): jars with sources and Javadoc, and no
         tests. Only test-server needs a JDK 25 on the machine. -->
    <profile>
      <id>library</id>
      <activation><property><name>torc.library</name></property></activation>
      <modules><module>test-server</module></modules>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions><execution><id>default-testResources</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions><execution><id>default-test</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions><execution><id>fixtures</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><id>format</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions><execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <detectOfflineLinks>false</detectOfflineLinks>
            </configuration>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
