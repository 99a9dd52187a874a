<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.acme</groupId>
  <artifactId>own-code</artifactId>
  <version>1.0.0</version>

  <properties>
    <faultline.version>1.0.0</faultline.version>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <excludedGroups>slow</excludedGroups>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-entities</artifactId><version>${faultline.version}</version></dependency>
    <!-- JUnit 5 or 6. Faultline is built with 6; this project checks that 5 works too. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.4</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>own-code</finalName>
    <plugins>
      <!-- Finds a JDK 25 on the machine, even if Maven itself runs on an older JDK. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25.0.3,26)</version></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Turns the methods of @Entity classes into events. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>25</release>
          <annotationProcessorPaths>
            <path><groupId>io.faultline</groupId><artifactId>faultline-weaver</artifactId><version>${faultline.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- Optional: the export makes blocking events more than ten times faster, and short tests finish before C2 compilation pays off. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseParallelGC --add-exports java.base/jdk.internal.vm=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -Pvalidation verify adds the tests that are tagged slow. -->
    <profile>
      <id>validation</id>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
  </profiles>
</project>
