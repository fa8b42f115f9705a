<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- As in an application: this parent chooses the versions of Spring, Lettuce, Netty and Jackson. -->
  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>3.5.16</version><relativePath/></parent>
  <groupId>dev.torc</groupId>
  <artifactId>torc-spring-boot-3.5-test</artifactId>
  <version>${revision}</version>
  <name>Torc with Spring Boot 3.5</name>
  <description>Starts an application with the starter on this version. All versions share the tests beside it.</description>

  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-redis</artifactId></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-tx</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency>
      <!-- Has Maven build the server first. It runs as a process of its own: its jar would bring its Netty here. -->
      <groupId>dev.torc</groupId><artifactId>torc-app</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../tests</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <!-- These flags save processor time in a short run. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <systemPropertyVariables>
            <torc.server.jar>${project.basedir}/../../../app/target/torc-app.jar</torc.server.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Maven finds "spotless:apply" for the whole project only if each module knows the plug-in. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- All tests here are large, so Maven runs them only if -Dtest names them. -->
    <profile>
      <id>quick-tests</id>
      <activation><property><name>!test</name></property></activation>
      <properties><skipTests>true</skipTests></properties>
    </profile>
  </profiles>
</project>
