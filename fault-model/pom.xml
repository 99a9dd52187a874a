<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-model</artifactId>
  <description>The model of a sharded distributed system, its faults, and the runtime for unmodified applications</description>

  <properties>
    <test.jit>${test.jit.long}</test.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-kernel</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-linux</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-jvm</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-supervisor</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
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
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>com/acme/**</exclude>
            <exclude>io/faultline/model/runtime/**</exclude>
          </excludes>
        </configuration>
        <executions>
          <execution>
            <!-- In a JVM whose JDK runs programs in virtual time. -->
            <id>programs</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m ${test.memory} -Xmx2g @jvm/target/jdk/options</argLine>
              <reportsDirectory>${project.build.directory}/surefire-reports/programs</reportsDirectory>
              <!-- Such a JVM runs one simulation at a time. -->
              <forkCount>2</forkCount>
              <properties combine.self="override"/>
              <excludes combine.self="override"/>
              <includes>
                <include>com/acme/**</include>
                <include>io/faultline/model/runtime/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
