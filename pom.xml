<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.evenkeel</groupId>
  <artifactId>evenkeel</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Evenkeel</name>
  <description>A self-hosted, replicated, DynamoDB-compatible database</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>testing</module>
    <module>clients/java</module>
    <module>server</module>
    <module>bench</module>
    <module>chaos</module>
    <module>fuzz</module>
    <module>spec</module>
    <module>conformance</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <surefire.runOrder>alphabetical</surefire.runOrder>

    <netty.version>4.2.22.Final</netty.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <jackson.version>3.2.4</jackson.version>
    <micrometer.version>1.17.2</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <caffeine.version>3.3.1</caffeine.version>
    <event-ruler.version>2.1.0</event-ruler.version>
    <lucene.version>10.6.0</lucene.version>
    <nimbus.version>10.10</nimbus.version>
    <ion.version>1.12.1</ion.version>
    <zstd.version>1.6.0-1</zstd.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jspecify.version>1.0.1</jspecify.version>
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <protobuf.version>4.36.2</protobuf.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <archunit.version>1.5.0</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <tlatools.version>1.1.0</tlatools.version>
    <awssdk.version>2.57.8</awssdk.version>
    <!-- This version is compatible with the newer SDK core. -->
    <awssdk.scaling.version>2.49.3</awssdk.scaling.version>
    <slf4j.version>2.0.17</slf4j.version>
    <s3proxy.version>4.1.0</s3proxy.version>
    <awssdk.v1.version>1.12.797</awssdk.v1.version>
    <lockclient.version>1.4.0</lockclient.version>
    <encryptionsdk.version>3.9.0</encryptionsdk.version>
    <compress.version>1.28.0</compress.version>
    <xz.version>1.12</xz.version>

    <!-- The launcher sets this to true to build without the tests. -->
    <maven.test.skip>false</maven.test.skip>

    <!-- Tests that Surefire skips by default (comma-separated tags). -->
    <tests.excluded>slow,chaos,soak,upgrade,clients,fuzz,packages</tests.excluded>
    <tests.included/>
    <!-- One test JVM per core. -->
    <forkCount>1C</forkCount>
    <test.jvm.arguments>-Xmx1g -Djdk.trackAllThreads=false --add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.arguments>
    <test.jvm.tuning/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.evenkeel</groupId>
        <artifactId>evenkeel-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${awssdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <!-- Lists the libraries in THIRD-PARTY.txt. Only packaging/third-party runs it. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.7.1</version>
          <configuration>
            <includedScopes>compile,runtime</includedScopes>
            <failOnMissing>true</failOnMissing>
            <force>true</force>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile,-requires-automatic</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>${test.jvm.arguments} ${test.jvm.tuning}</argLine>
          <groups>${tests.included}</groups>
          <excludedGroups>${tests.excluded}</excludedGroups>
          <trimStackTrace>false</trimStackTrace>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>2.0.0</version>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `make check`: the formatter, Error Prone and NullAway. -->
    <profile>
      <id>check</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -Xep:MissingSummary:OFF -Xep:InvalidBlockTag:OFF -Xep:InvalidParam:OFF -Xep:EscapedEntity:OFF -Xep:UnescapedEntity:OFF -Xep:NotJavadoc:OFF -Xep:ThreadPriorityCheck:OFF -Xep:StatementSwitchToExpressionSwitch:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
