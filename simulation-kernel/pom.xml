<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-kernel</artifactId>
  <description>The discrete-event kernel: virtual time, timers, random streams and traces</description>

  <properties>
    <test.jit>${test.jit.long}</test.jit>
  </properties>

  <dependencies>
    <!-- Only so that the reactor builds the weaver first; nothing of it is needed at run time. -->
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-weaver</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-rng-simple</artifactId><scope>test</scope></dependency>
    <!-- For those who test their models with @SimulationTest; they have it already. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>compile</scope><optional>true</optional></dependency>

    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>io.faultline.kernel</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Some of its tests look at all that a JVM has. -->
          <properties combine.self="override"/>
        </configuration>
        <executions>
          <execution>
            <!-- Once more as a new project runs them, without an option for the JVM; but not what never suspends an event, or does so a million times. -->
            <id>without-options</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <argLine>${test.jit.short} ${test.memory} -Xmx2g</argLine>
              <reportsDirectory>${project.build.directory}/surefire-reports/without-options</reportsDirectory>
              <excludes>
                <exclude>io/faultline/kernel/random/**</exclude>
                <exclude>io/faultline/kernel/statistics/**</exclude>
                <exclude>io/faultline/kernel/entity/DiagnosticsTest</exclude>
                <exclude>io/faultline/kernel/EventListTest</exclude>
                <exclude>io/faultline/kernel/TraceTest</exclude>
                <exclude>io/faultline/kernel/process/PholdTest</exclude>
                <exclude>io/faultline/kernel/process/QueueingTest</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
