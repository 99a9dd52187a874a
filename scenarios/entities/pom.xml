<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- It has no classes. It is a jar all the same, so that a dependency on it needs no type. -->
  <artifactId>faultline-entities</artifactId>
  <description>The dependency for entities and models: faultline-scenarios without the libraries that only programs need</description>

  <dependencies>
    <dependency>
      <groupId>io.faultline</groupId>
      <artifactId>faultline-scenarios</artifactId>
      <exclusions>
        <!-- For container images. -->
        <exclusion><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></exclusion>
        <!-- For declared clients. -->
        <exclusion><groupId>com.jayway.jsonpath</groupId><artifactId>json-path</artifactId></exclusion>
        <!-- Batik brings this for its image loaders, which charts do not use. -->
        <exclusion><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <!-- Maven warns of an empty jar. -->
    <resources>
      <resource>
        <directory>../..</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- In this build, the manifest of faultline.jar finds the excluded libraries in the lib directory beside it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <classpathDependencyExcludes>io.faultline:faultline-scenarios</classpathDependencyExcludes>
          <additionalClasspathElements>${project.basedir}/../target/classes</additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
