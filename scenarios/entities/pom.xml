<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-entities</artifactId>
  <description>The dependency for entities and models: the core and the command line</description>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-cli</artifactId></dependency>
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
