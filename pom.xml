<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.torc</groupId>
  <artifactId>torc</artifactId>
  <!-- Set in .mvn/maven.config: a property here would not reach the modules whose parent is Spring Boot's. Maven
       reads only the nearest .mvn, so client/.mvn links to that file, and has its own options in jvm.config. -->
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Torc</name>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>

  <modules>
    <module>tests/peers</module>
    <module>tests/runner</module>
    <module>tests/kafka</module>
    <module>common</module>
    <module>storage/memory</module>
    <module>storage/store</module>
    <module>storage/files</module>
    <module>storage/search</module>
    <module>wire/protocol</module>
    <module>wire/transport</module>
    <module>lua</module>
    <module>node/settings</module>
    <module>node/commands</module>
    <module>node/server</module>
    <module>cluster/topology</module>
    <module>cluster/coordination</module>
    <module>cluster/replication</module>
    <module>cluster/member</module>
    <module>client</module>
    <module>tools/kit</module>
    <module>tools/measure</module>
    <module>tools/copy</module>
    <module>services/proxy</module>
    <module>services/relay</module>
    <module>services/follow</module>
    <module>services/sql</module>
    <module>services/console</module>
    <module>app</module>
    <module>examples/shop</module>
    <module>examples/answers</module>
    <module>tests/interleavings</module>
    <module>tests/acceptance</module>
    <module>tests/packaging</module>
    <module>tests/spring</module>
  </modules>

  <properties>
    <torc.commit>unknown</torc.commit> <!-- ./torc passes the real one -->
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <aws.version>2.61.10</aws.version>
    <errorprone.version>2.54.0</errorprone.version>
    <jcstress.version>0.16</jcstress.version>
    <jmh.version>1.37</jmh.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- A test that -Dtest names is in only one of the modules. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- How many JVMs may run a module's test classes side by side. Raise it where the tests take minutes. -->
    <torc.test.jvms>1</torc.test.jvms>
    <!-- Makes all tests of a module large, whether they are marked @Large or not. -->
    <torc.test.large>false</torc.test.large>
    <!-- The last compiler of the tests' JVMs. Short-lived servers need far less processor time with the first alone. The
         modules of a request's path take 4 for their large tests, which compute much, and some count allocations. -->
    <torc.test.compiler>1</torc.test.compiler>
    <torc.surefire.compiler>${torc.test.compiler}</torc.surefire.compiler>
    <!-- The static checks cover all files, unless the lint script narrows them to those changed since a commit. -->
    <torc.format.since>NONE</torc.format.since>
    <torc.analysis.skipped>NONE</torc.analysis.skipped>

    <!-- Classes that run one at a time, beside other tests. A cluster under steady load uses CPU time for as long as its
         test lasts, so two that slow each other down cost more than one after the other. -->
    <torc.test.serial/>
    <torc.format.phase>none</torc.format.phase> <!-- only the profile "analysis" checks the format -->
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>4.2.22.Final</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.23.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>net.minidev</groupId><artifactId>json-smart</artifactId><version>2.6.1</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>5.5.1</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>10.6.1</version></dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version>
        <exclusions>
          <!-- It runs with our Netty 4.2, and logs by our backend. -->
          <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          <!-- Only connection strings that name an SRV record need it. -->
          <exclusion><groupId>dnsjava</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- What ZooKeeper's server loads but does not name as a dependency. -->
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.2.40</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.13</version></dependency>
      <dependency>
        <groupId>org.apache.calcite</groupId><artifactId>calcite-core</artifactId><version>1.43.0</version>
        <exclusions>
          <!-- Calcite needs these only for model files, precomputed aggregates and pictures of plans. -->
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.yahoo.datasketches</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>net.hydromatic</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>commons-io</groupId><artifactId>*</artifactId></exclusion>
          <!-- Only Avatica's remote driver and the adapter for other JDBC databases use these. -->
          <exclusion><groupId>org.apache.httpcomponents.client5</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId></exclusion>
          <!-- An empty jar, and annotations that are not read at run time. -->
          <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
          <exclusion><groupId>com.google.j2objc</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <!-- The client must work with any Lettuce from 6.6 on, because an application's Spring Boot chooses the
           version. -->
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>7.9.0.RELEASE</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <!-- 3.2 needs annotations that Spring Boot 3.5 does not have. -->
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>3.1.10</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version></dependency>
      <dependency><groupId>org.objenesis</groupId><artifactId>objenesis</artifactId><version>3.7</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.17.1</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version></dependency>
      <dependency><groupId>org.redisson</groupId><artifactId>redisson</artifactId><version>4.9.0</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>8.0.2</version></dependency>
      <dependency><groupId>net.spy</groupId><artifactId>spymemcached</artifactId><version>2.12.3</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${torc.test.jvms}</forkCount>
            <argLine>"@${maven.multiModuleProjectDirectory}/tests/jvm.options" -XX:TieredStopAtLevel=${torc.surefire.compiler}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <!-- Servers that tests start inherit the checked mode, and leave the cores to the tests. -->
            <environmentVariables><TORC_CHECKED>true</TORC_CHECKED><TORC_REHEARSAL>no</TORC_REHEARSAL></environmentVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>maven</id>
            <inherited>false</inherited>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Torc needs Maven 3.10 or newer. Run ./mvnw, which downloads it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Looks at the files of all modules, before any of them is compiled. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <inherited>false</inherited>
        <configuration>
          <ratchetFrom>${torc.format.since}</ratchetFrom>
          <java>

            <includes><include>*/src/*/java/**/*.java</include><include>*/*/src/*/java/**/*.java</include></includes>
            <palantirJavaFormat><version>2.103.0</version><formatJavadoc>true</formatJavadoc></palantirJavaFormat>
            <formatAnnotations/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>${torc.format.phase}</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <!-- An installed POM names its version and has no parent, so it works outside these sources. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>ossrh</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions><execution><id>flatten</id><phase>install</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
      <!-- Maven's own execution would run before the POM is flattened. -->
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution><id>default-install</id><phase>none</phase></execution>
          <execution><id>flattened</id><phase>install</phase><goals><goal>install</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- On unless ./torc builds for a start: the start needs the classes, not what the compiler has to say about them.
         -->
    <profile>
      <id>checked</id>
      <activation><property><name>!torc.unchecked</name></property></activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs>
                  <arg>-Xlint:all,-processing,-classfile,-restricted,-serial,-this-escape</arg>
                  <arg>-Werror</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- Spotless, Error Prone and NullAway, for `./torc lint`. Its own output directory lets it run beside tests. -->
    <profile>
      <id>analysis</id>
      <properties><torc.format.phase>validate</torc.format.phase></properties>
      <build>
        <directory>${project.basedir}/target/analysis</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:ArrayRecordComponent:OFF -Xep:LongDoubleConversion:OFF -XepExcludedPaths:.*/(src/test/.*|target/generated-.*|${torc.analysis.skipped})[.]java -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.torc -Xep:MissingSummary:OFF -Xep:InvalidParam:OFF -Xep:AddressSelection:OFF -Xep:EffectivelyPrivate:OFF -Xep:OperatorPrecedence:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:BadInstanceof:OFF -Xep:EnumOrdinal:OFF -Xep:UnnecessaryLambda:OFF -Xep:AvoidCommonTypeNames:OFF</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- Maven runs the quick tests, unless -Dtest names others. Modules with Spring Boot's parent repeat this. -->
    <profile>
      <id>quick-tests</id>
      <activation><property><name>!test</name></property></activation>
      <properties>
        <excludedGroups>large</excludedGroups>
        <torc.surefire.compiler>1</torc.surefire.compiler>
        <skipTests>${torc.test.large}</skipTests>
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>
    <!-- An older JDK gets this far because .mvn/jvm.config lets it ignore the flags that it does not know. -->
    <profile>
      <id>older-jdk</id>
      <activation><jdk>(,25)</jdk><property><name>!torc.library</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Torc needs JDK 25, but Maven runs on ${java.version}. Run 'export JAVA_HOME=$(./torc --jdk)', which finds an installed JDK 25 or says where to get one.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
            <executions><execution><id>jdk</id><goals><goal>enforce</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Has a folder of its own, so that its classes are never taken for checked ones. -->
    <profile>
      <id>unchecked</id>
      <activation><property><name>torc.unchecked</name></property></activation>
      <build>
        <directory>${project.basedir}/target/unchecked</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>false</showWarnings>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
