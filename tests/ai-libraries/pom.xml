<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Java's libraries that search by meaning. They need Jedis 7, and Torc's other tests have Jedis 8. So this is no
       module of the build: scripts/install-programs copies the jars into .torc/ai-libraries. AiLibrariesTest compiles the
       programs in src/ against them, and runs each as a process. -->
  <groupId>dev.torc</groupId>
  <artifactId>torc-ai-libraries</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Spring AI, langchain4j and RedisVL for tests</name>
  <dependencies>
    <dependency>
      <groupId>org.springframework.ai</groupId><artifactId>spring-ai-redis-store</artifactId><version>2.0.0-M2</version>
    </dependency>
    <dependency>
      <groupId>dev.langchain4j</groupId><artifactId>langchain4j-community-redis</artifactId><version>1.13.0-beta23</version>
    </dependency>
    <dependency>
      <groupId>com.redis</groupId><artifactId>redisvl</artifactId><version>0.13.1</version>
      <exclusions>
        <!-- 100 MB for embedding models, which the tests do not use. -->
        <exclusion><groupId>com.microsoft.onnxruntime</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>ai.djl.huggingface</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The newest of the versions that the three ask for. -->
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>7.3.0</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.21.1</version></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>generate-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><outputDirectory>${project.basedir}/../../.torc/ai-libraries</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
