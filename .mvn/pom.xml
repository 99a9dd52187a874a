<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <!-- A module that no other one needs, so Maven checks while it compiles. -->
  <artifactId>faultline-sources</artifactId>
  <packaging>pom</packaging>
  <name>Format and lint checks</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <build>
    <plugins>
      <!-- Each in a JVM of its own: Maven's may be one of JDK 17. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <workingDirectory>..</workingDirectory>
        </configuration>
        <dependencies>
          <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
          <dependency><groupId>net.sourceforge.pmd</groupId><artifactId>pmd-java</artifactId><version>${pmd.version}</version></dependency>
          <!-- PMD logs through SLF4J, which complains where it finds nothing to log to. -->
          <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
        </dependencies>
        <executions>
          <execution>
            <!-- Maven names the execution that fails, so this is what it says then. -->
            <id>Check formatting (fix with ./mvnw -Pformat)</id>
            <phase>${format.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xms768m</argument>
                <argument>${jvm.pages}</argument>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                <argument>--class-path</argument>
                <classpath/>
                <argument>.mvn/Format.java</argument>
                <argument>${format}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>Lint with PMD (rules in .mvn/lint.xml)</id>
            <phase>${lint.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <!-- It runs long enough for C2, if that compiles late and inlines little. -->
                <argument>-XX:Tier4InvocationThreshold=15000</argument>
                <argument>-XX:Tier4CompileThreshold=45000</argument>
                <argument>-XX:FreqInlineSize=60</argument>
                <argument>-XX:MaxInlineLevel=6</argument>
                <argument>-XX:InlineSmallCode=1000</argument>
                <argument>-XX:+UseCompactObjectHeaders</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xms768m</argument>
                <argument>${jvm.pages}</argument>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>--class-path</argument>
                <classpath/>
                <argument>.mvn/Lint.java</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
