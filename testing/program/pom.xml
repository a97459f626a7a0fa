<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.evenkeel</groupId>
    <artifactId>evenkeel</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>evenkeel-program</artifactId>
  <name>Evenkeel program</name>
  <description>The server for the JUnit extension, as resources, so that its libraries stay off the class path</description>

  <properties>
    <app.directory>${project.basedir}/../../server/target/app</app.directory>
  </properties>

  <dependencies>
    <!-- Only orders the build. -->
    <dependency>
      <groupId>dev.evenkeel</groupId>
      <artifactId>evenkeel-server</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/contents/dev/evenkeel/program</outputDirectory>
              <resources>
                <resource>
                  <directory>${app.directory}</directory>
                  <includes>
                    <include>evenkeel.jar</include>
                    <include>lib/*.jar</include>
                  </includes>
                </resource>
                <resource>
                  <directory>${project.basedir}/../../packaging</directory>
                  <includes>
                    <include>run</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.build.directory}/contents</classesDirectory>
          <archive>
            <compress>false</compress>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
