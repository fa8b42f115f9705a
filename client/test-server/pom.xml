<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.torc</groupId><artifactId>torc-clients</artifactId><version>${revision}</version></parent>
  <artifactId>torc-test-server</artifactId>
  <name>Torc test server</name>
  <description>A Redis-compatible server or cluster for tests, without Docker.</description>
  <!-- The sources jar would otherwise hold a second copy of the server. -->
  <properties>
    <maven.source.excludeResources>true</maven.source.excludeResources>
    <maven.source.forceCreation>true</maven.source.forceCreation>
  </properties>
  <dependencies>
    <dependency><groupId>dev.torc</groupId><artifactId>torc-testing</artifactId><version>${project.version}</version></dependency>
  </dependencies>
  <build>
    <resources>
      <resource>
        <directory>../../app/target/runtime</directory>
        <targetPath>META-INF/torc-server</targetPath>
        <includes><include>torc.jar</include><include>lib/*.jar</include></includes>
        <!-- The largest libraries that only SQL, backups to S3, regions and change data capture need. -->
        <excludes>
          <exclude>lib/avatica-*</exclude>
          <exclude>lib/calcite-*</exclude>
          <exclude>lib/commons-math3-*</exclude>
          <exclude>lib/guava-*</exclude>
          <exclude>lib/jackson-databind-*</exclude>
          <exclude>lib/janino-*</exclude>
          <exclude>lib/jts-*</exclude>
          <exclude>lib/kafka-*</exclude>
          <exclude>lib/lz4-*</exclude>
          <exclude>lib/postgresql-*</exclude>
          <exclude>lib/proj4j-*</exclude>
          <exclude>lib/protobuf-*</exclude>
          <exclude>lib/s3-*</exclude>
          <exclude>lib/sts-*</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>../..</directory>
        <targetPath>META-INF</targetPath>
        <includes><include>LICENSE</include><include>THIRD-PARTY.md</include></includes>
      </resource>
    </resources>
    <plugins>
      <!-- The launcher finds a JDK 25, and builds the server's jars unless they are up to date. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${project.basedir}/../../torc</executable>
          <arguments><argument>--version</argument></arguments>
        </configuration>
        <executions><execution><id>server</id><phase>generate-resources</phase><goals><goal>exec</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
