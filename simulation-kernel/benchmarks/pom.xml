<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kernel-benchmarks</artifactId>
  <description>Compares the speed of the kernel with other simulators; built only with -Pbenchmarks, never published</description>

  <properties>
    <jmh.version>1.37</jmh.version>
    <kotlin.version>2.5.0</kotlin.version>

    <dsol.version>4.3.2</dsol.version>
    <kalasim.version>1.3.6</kalasim.version>

    <!-- What verify passes on to the benchmarks. -->
    <benchmarks/>

    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-kernel</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    <dependency><groupId>ca.umontreal.iro.simul</groupId><artifactId>ssj</artifactId><version>${ssj.version}</version></dependency>
    <dependency>
      <groupId>com.github.holgerbrandl</groupId>
      <artifactId>kalasim</artifactId>
      <version>${kalasim.version}</version>
      <exclusions>
        <!-- Only for exporting statistics as data frames. -->
        <exclusion><groupId>com.github.holgerbrandl</groupId><artifactId>kdfutils</artifactId></exclusion>
        <exclusion><groupId>org.jetbrains.kotlinx</groupId><artifactId>dataframe-csv</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- That of the compiler, in place of the older one of kalasim. -->
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version></dependency>
    <!-- kalasim uses it, but gets it only through the excluded libraries. -->
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-reflect</artifactId><version>${kotlin.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>nl.tudelft.simulation</groupId><artifactId>dsol-core</artifactId><version>${dsol.version}</version></dependency>
    <!-- Says nothing where kalasim would log. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <finalName>benchmarks</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- .ci/profiles selects this module's tests by their package. -->
          <failIfNoSpecifiedTests>true</failIfNoSpecifiedTests>
        </configuration>
      </plugin>
      <!-- Before javac: one peer is written in Kotlin, and so is its model. -->
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <executions>
          <execution>
            <id>kotlin</id>
            <phase>process-sources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <jvmTarget>25</jvmTarget>
              <!-- A daemon would outlive the build, and be there when it measures. -->
              <useDaemon>false</useDaemon>
              <sourceDirs>
                <sourceDir>src/main/kotlin</sourceDir>
                <sourceDir>src/main/java</sourceDir>
              </sourceDirs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- java -jar target/benchmarks.jar: the libraries lie beside it in target/lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.faultline.benchmark.Benchmarks</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- verify measures, on the JDK that compiled; package does not. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>measure</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.executable}</executable>
              <commandlineArgs>--sun-misc-unsafe-memory-access=allow -jar ${project.build.directory}/${project.build.finalName}.jar ${benchmarks}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
