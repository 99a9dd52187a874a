<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-scenarios</artifactId>
  <description>The dependency for all of Faultline, including unmodified programs</description>

  <!-- Not in the parent, where it would also replace the Jackson 2 that Spark needs. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson2.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Also so that this faultline.jar replaces the one that has only the core. -->
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-entities</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-programs</artifactId></dependency>
    <!-- Only for the command init. They bring Jackson 2, which must not displace the version of a user's project. -->
    <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId><optional>true</optional></dependency>
  </dependencies>

  <build>
    <finalName>faultline</finalName>
    <resources>
      <resource>
        <directory>../..</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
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
                <argument>${project.basedir}/../../.mvn/Commit.java</argument>
                <argument>${project.basedir}/../..</argument>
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
                <argument>${project.basedir}/../../.mvn/ClassFiles.java</argument>
                <argument>${project.basedir}/../target/lib</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- java -jar scenarios/target/faultline.jar: all that it runs lies beside it in lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>executable</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <attach>false</attach>
              <forceCreation>true</forceCreation>
              <outputDirectory>${project.basedir}/../target</outputDirectory>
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
          </execution>
        </executions>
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
              <outputDirectory>${project.basedir}/../target/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
