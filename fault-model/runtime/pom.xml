<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-runtime</artifactId>
  <description>The simulated hosts of unmodified programs: their network, disks and processes</description>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-model</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-linux</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-jvm</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-supervisor</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- In a JVM whose JDK runs programs in virtual time. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.jit.short} ${test.memory} -Xmx2g @../jvm/target/jdk/options</argLine>
          <!-- Such a JVM runs one simulation at a time. -->
          <properties combine.self="override"/>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
