<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.acme</groupId>
  <artifactId>heartbeats</artifactId>
  <version>1.0-SNAPSHOT</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-kernel</artifactId><version>1.0.0</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Turns the methods of @Entity classes into events. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>25</release>
          <annotationProcessorPaths>
            <path><groupId>io.faultline</groupId><artifactId>faultline-weaver</artifactId><version>1.0.0</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- Finds a JDK 25 on the machine, even if Maven itself runs on an older JDK. -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25.0.3,26)</version><useJdk>Never</useJdk></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- mvn compile exec:exec runs the simulation on that JDK. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>java</executable>
          <arguments><argument>-classpath</argument><classpath/><argument>Heartbeats</argument></arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
