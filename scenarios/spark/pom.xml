<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-spark</artifactId>
  <description>Runs campaigns on an Apache Spark cluster; built only with -Pspark</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-scenarios</artifactId></dependency>
    <dependency><groupId>org.apache.spark</groupId><artifactId>spark-core_2.13</artifactId><scope>provided</scope></dependency>
    <!-- A jar as users have it, which has to be there before the tests. -->
    <dependency><groupId>com.acme</groupId><artifactId>own-code</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>classes-of-faultline-spark</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Scala's classes have annotations that javac does not find. -->
          <compilerArgs combine.children="append"><arg>-Xlint:-classfile</arg></compilerArgs>
        </configuration>
      </plugin>
      <!-- The tests need the application, so they come after it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- .ci/profiles selects this module's tests by their package. -->
          <failIfNoSpecifiedTests>true</failIfNoSpecifiedTests>
        </configuration>
        <executions>
          <execution><id>default-test</id><phase>integration-test</phase></execution>
        </executions>
      </plugin>
      <!-- One file for spark-submit: all of Faultline, and nothing of Spark. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>application</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>faultline-spark</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptorRefs><descriptorRef>jar-with-dependencies</descriptorRef></descriptorRefs>
              <archive>
                <manifest>
                  <mainClass>io.faultline.scenario.cli.Main</mainClass>
                  <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                </manifest>
                <manifestEntries>
                  <Implementation-Title>Faultline</Implementation-Title>
                  <Add-Exports>java.base/jdk.internal.vm</Add-Exports>
                  <Add-Opens>java.base/java.lang</Add-Opens>
                  <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  <Multi-Release>true</Multi-Release>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
