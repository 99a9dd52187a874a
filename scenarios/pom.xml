<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-scenarios</artifactId>
  <description>Scenario files, the command line, and the catalogue of scenarios</description>

  <properties>
    <test.jit>${test.jit.long}</test.jit>
  </properties>

  <!-- Not in the parent, where it would also replace the Jackson 2 that Spark needs. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson2.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-linux</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-jvm</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-supervisor</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-reports</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-guest</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>com.jayway.jsonpath</groupId><artifactId>json-path</artifactId></dependency>
    <!-- Only for the command init. They bring Jackson 2, which must not displace the version of a user's project. -->
    <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId><optional>true</optional></dependency>
    <!-- For the JUnit annotation; the user's tests bring their own JUnit. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-reports</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>faultline</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>src/main/filtered</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <!-- The version names the commit, so that results say which model made them. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>prepare-package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../.mvn/Commit.java</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.outputDirectory}/io/faultline/scenario/cli/commit</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The start takes a fifth less time with them. -->
            <id>Prepare library classes for the AOT cache</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../.mvn/ClassFiles.java</argument>
                <argument>${project.build.directory}/lib</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Scenarios resolve their libraries with mvn. If none is installed, the tests use the one that runs this build. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <PATH>${env.PATH}${path.separator}${maven.home}/bin</PATH>
          </environmentVariables>
        </configuration>
      </plugin>
      <!-- java -jar target/faultline.jar: the libraries lie beside it in target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.faultline.scenario.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Implementation-Title>Faultline</Implementation-Title>
              <Add-Exports>java.base/jdk.internal.vm</Add-Exports>
              <!-- For the hash codes of users' enums; see StableOrder. -->
              <Add-Opens>java.base/java.lang</Add-Opens>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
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
