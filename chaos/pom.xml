<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.evenkeel</groupId>
    <artifactId>evenkeel</artifactId>
    <version>0.7.0</version>
  </parent>

  <artifactId>evenkeel-chaos</artifactId>
  <name>Evenkeel chaos</name>
  <description>Tests that kill real processes, exhaust their resources and corrupt their data</description>

  <properties>
    <!-- Some of these tests measure real time. `make chaos` runs the others in parallel. -->
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.evenkeel</groupId>
      <artifactId>evenkeel-server</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the instrumented application. -->
    <dependency>
      <groupId>dev.evenkeel</groupId>
      <artifactId>evenkeel-metrics</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>dynamodb</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The history checker. -->
    <dependency>
      <groupId>dev.evenkeel</groupId>
      <artifactId>evenkeel-server</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
