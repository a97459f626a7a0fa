<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.evenkeel</groupId>
    <artifactId>evenkeel</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>evenkeel-testing</artifactId>
  <name>Evenkeel for tests</name>
  <description>A JUnit extension that runs Evenkeel for the tests of other projects</description>

  <properties>
    <!-- Older versions, so that users do not have to upgrade. The conformance module tests the extension with JUnit 6. -->
    <maven.compiler.release>17</maven.compiler.release>
    <junit.version>5.14.4</junit.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
