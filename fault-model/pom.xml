<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-model</artifactId>
  <description>The model of a sharded distributed system, its faults, and the hosts of entities</description>

  <properties>
    <test.jit>${test.jit.long}</test.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-kernel</artifactId></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The agent's classes carry annotations of a library that it does not bring. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append"><arg>-Xlint:-classfile</arg></compilerArgs>
        </configuration>
      </plugin>
      <!-- The client API alone, for compiled clients to depend on. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>client</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>client</classifier>
              <includes>
                <include>io/faultline/client/**</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <id>tests</id>
            <goals><goal>test-jar</goal></goals>
            <!-- The launcher compiles no tests, but Maven still resolves this jar for the runtime's tests. -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
