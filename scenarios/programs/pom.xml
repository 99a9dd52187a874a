<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-programs</artifactId>
  <description>Unmodified programs as a kind of system: Compose, services, clients, and init for projects</description>

  <!-- Not in the parent, where it would also replace the Jackson 2 that Spark needs. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson2.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-cli</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-runtime</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-guest</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId></dependency>
    <dependency><groupId>com.jayway.jsonpath</groupId><artifactId>json-path</artifactId></dependency>
    <!-- Only for the command init. They bring Jackson 2, which must not displace the version of a user's project. -->
    <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-reports</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-cli</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>src/main/filtered</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <!-- The tests share their files with those of the core. Scenarios resolve their libraries with mvn; if none is installed, they use the one that runs this build. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <workingDirectory>${project.basedir}/..</workingDirectory>
          <environmentVariables>
            <PATH>${env.PATH}${path.separator}${maven.home}/bin</PATH>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For the programs of one test. As a dependency it would be on the class path of the programs of all tests. -->
            <id>Copy the Antithesis SDK for the tests</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <outputDirectory>${project.build.directory}/antithesis</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>com.antithesis</groupId><artifactId>sdk</artifactId><version>${antithesis.version}</version></artifactItem>
                <artifactItem><groupId>com.antithesis</groupId><artifactId>ffi</artifactId><version>${antithesis.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${antithesis-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${antithesis-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${antithesis-jackson.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
