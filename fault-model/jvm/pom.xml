<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-jvm</artifactId>
  <description>The JDK patch that runs unmodified applications in virtual time</description>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-linux</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- This module has no entities, so it need not wait for the weaver. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <proc>none</proc>
          <annotationProcessorPaths combine.self="override"/>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- As Maven prints it where it fails. -->
            <id>Compile the JDK patch and apply it for the tests</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:CompileThresholdScaling=0.3</argument>
                <argument>-Xms512m</argument>
                <argument>${jvm.pages}</argument>
                <argument>-XX:+UseCompactObjectHeaders</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>--class-path</argument>
                <classpath/>
                <argument>src/jdk/Compile.java</argument>
                <argument>${project.build.directory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
