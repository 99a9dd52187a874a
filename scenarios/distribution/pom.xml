<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-distribution</artifactId>
  <packaging>pom</packaging>
  <!-- Maven prints this in the last lines of a build. -->
  <name>Packages, in scenarios/distribution/target</name>
  <description>A deterministic simulator for testing distributed systems</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <extras>${project.build.directory}/extras</extras>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-scenarios</artifactId></dependency>
    <!-- The licence of JFreeChart asks for its source beside it. -->
    <dependency><groupId>org.jfree</groupId><artifactId>jfreechart</artifactId><version>${jfreechart.version}</version><classifier>sources</classifier><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <finalName>faultline-${project.version}</finalName>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>Gather the libraries, licences, man page and shell completion</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>--class-path</argument>
                <classpath/>
                <argument>Extras.java</argument>
                <argument>${extras}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <appendAssemblyId>false</appendAssemblyId>
              <descriptors><descriptor>archive.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <skipPOMs>false</skipPOMs>
              <controlDir>${project.basedir}/debian</controlDir>
              <deb>${project.build.directory}/${project.build.finalName}.deb</deb>
              <attach>false</attach>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/${project.build.finalName}.tar.gz</src>
                  <mapper><type>perm</type><strip>1</strip><prefix>/usr/share/faultline</prefix></mapper>
                </data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/bin/faultline</linkName><linkTarget>../share/faultline/faultline</linkTarget></data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/share/man/man1/faultline.1</linkName><linkTarget>../../faultline/faultline.1</linkTarget></data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/share/bash-completion/completions/faultline</linkName><linkTarget>../../faultline/completion.sh</linkTarget></data>
                <data><type>file</type><src>../../LICENSE</src><dst>/usr/share/doc/faultline/copyright</dst></data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests need the archive, so they come after it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- There are no classes besides the tests. -->
          <compilerArgs combine.children="append"><arg>-Xlint:-path</arg></compilerArgs>
        </configuration>
        <executions>
          <execution><id>tests</id><phase>pre-integration-test</phase><goals><goal>testCompile</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <systemPropertyVariables><archive>${project.build.finalName}</archive></systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./mvnw -Pruntime verify -DskipTests makes an archive for people without a JDK, too; for the kind of system that it runs on. -->
    <profile>
      <id>runtime</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>Build the archive with a Java runtime</id>
                <phase>pre-integration-test</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.executable}</executable>
                  <arguments>
                    <argument>WithRuntime.java</argument>
                    <argument>${project.build.directory}/${project.build.finalName}.tar.gz</argument>
                    <argument>${project.build.directory}/with-runtime</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
