<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.faultline</groupId>
  <artifactId>faultline</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>

  <name>Faultline</name>
  <description>A deterministic simulator for testing distributed systems</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- scenarios -> reports -> fault-model -> simulation-kernel; the weaver is compiled before all that it weaves -->
  <modules>
    <module>.mvn</module>
    <module>simulation-kernel/weaver</module>
    <module>simulation-kernel</module>
    <module>fault-model/linux</module>
    <module>fault-model/jvm</module>
    <module>fault-model/supervisor</module>
    <module>fault-model</module>
    <module>fault-model/runtime</module>
    <module>reports</module>
    <module>scenarios</module>
    <module>scenarios/cli</module>
    <module>scenarios/entities</module>
    <module>scenarios/guest</module>
    <module>scenarios/toolchain</module>
    <module>scenarios/programs</module>
    <module>scenarios/all</module>
    <module>scenarios/distribution</module>
    <module>docs/examples/extensions</module>
    <module>docs/examples/libraries</module>
  </modules>

  <properties>
    <!-- The version of every module; docs/internals/releasing.md says when it changes. -->
    <revision>1.0.0</revision>
    <jdk>[25.0.3,26)</jdk>
    <!-- check skips the files that equal those of origin/HEAD; check-all does not. -->
    <format>check</format>
    <format.phase>verify</format.phase>
    <lint.phase>verify</lint.phase>
    <!-- Tests tagged slow run only in a validation part, except for a slow class's quick cases. -->
    <slow.tests>slow &amp; !quick</slow.tests>
    <excludedGroups>extended | (${slow.tests})</excludedGroups>
    <!-- Short test runs, and those that spread over much code, finish before C2 compilation pays off. They gain a tenth if C1 compiles early. -->
    <test.jit.short>-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.1 -XX:ReservedCodeCacheSize=256m</test.jit.short>
    <test.jit>${test.jit.short}</test.jit>
    <!-- Long ones gain from C2 if it compiles later, inlines less and skips most loop optimisations. So does javac inside Maven (.mvn/jvm.config). -->
    <test.jit.long>-XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=5000 -XX:Tier3BackEdgeThreshold=10000 -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=45000 -XX:Tier4BackEdgeThreshold=120000 -XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000 -XX:LoopUnrollLimit=0 -XX:LoopOptsCount=5 -XX:-UseSuperWord</test.jit.long>
    <test.memory>-XX:+UseParallelGC -XX:MetaspaceSize=256m ${jvm.pages}</test.memory>
    <!-- The launcher's layout of objects. It makes the tests about a tenth faster, since they allocate much. Maven has it too, if its JDK knows the option. -->
    <test.layout>-XX:+UseCompactObjectHeaders</test.layout>
    <!-- The default of the JVM, since an argument cannot be empty. The profile huge-pages changes it. -->
    <jvm.pages>-XX:-UseLargePages</jvm.pages>
    <!-- The profile maven-on-jdk-25 changes these two. -->
    <toolchain.useJdk>Never</toolchain.useJdk>
    <java.executable>java</java.executable>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <batik.version>1.20</batik.version>
    <byte-buddy.version>1.18.17</byte-buddy.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang.version>3.22.0</commons-lang.version>
    <commons-math.version>3.6.1</commons-math.version>
    <commons-rng.version>1.7</commons-rng.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <jfreechart.version>1.5.6</jfreechart.version>
    <json-path.version>3.0.0</json-path.version>
    <swagger-parser.version>2.1.49</swagger-parser.version>
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <spark.version>4.3.0</spark.version>
    <typesafe-config.version>1.4.10</typesafe-config.version>
    <uplot.version>1.6.30</uplot.version>
    <jackson2.version>2.23.1</jackson2.version>
    <xgboost4j.version>3.4.0</xgboost4j.version>
    <zstd-jni.version>1.6.0-3</zstd-jni.version>

    <closure-compiler.version>v20261118</closure-compiler.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <pmd.version>7.30.0</pmd.version>
    <slf4j.version>2.0.20</slf4j.version>

    <!-- The simulator beside which the benchmarks measure. -->
    <ssj.version>3.3.2</ssj.version>

    <!-- The backing services and their drivers, which Maven fetches when a scenario first uses one. -->
    <jedis.version>8.0.2</jedis.version>
    <kafka.version>4.4.0</kafka.version>
    <mariadb-java-client.version>4.0.0</mariadb-java-client.version>
    <metrics-core.version>4.2.40</metrics-core.version>
    <mongodb-driver-sync.version>5.17.0</mongodb-driver-sync.version>
    <pgjdbc.version>42.7.15</pgjdbc.version>
    <snappy-java.version>1.1.10.13</snappy-java.version>
    <zookeeper.version>3.10.0</zookeeper.version>
    <!-- The native servers that come from conda-forge where none is installed. -->
    <etcd.version>3.4</etcd.version>
    <mongodb.version>8.3</mongodb.version>
    <postgresql-server.version>18</postgresql-server.version>
    <redis-server.version>8.8</redis-server.version>
    <valkey-server.version>9.1</valkey-server.version>

    <grpc.version>1.86.0</grpc.version>
    <microraft.version>0.9</microraft.version>
    <scalecube-cluster.version>2.7.10</scalecube-cluster.version>

    <antithesis.version>1.4.4</antithesis.version>
    <antithesis-jackson.version>2.2.3</antithesis-jackson.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <junit.version>6.1.3</junit.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-weaver</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-linux</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-jvm</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-supervisor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-reports</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-guest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-toolchain</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-model</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-cli</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-entities</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-programs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.faultline</groupId><artifactId>faultline-scenarios</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>org.mongodb</groupId><artifactId>mongodb-driver-sync</artifactId><version>${mongodb-driver-sync.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd-jni.version}</version></dependency>
      <dependency><groupId>com.google.javascript</groupId><artifactId>closure-compiler</artifactId><version>${closure-compiler.version}</version></dependency>
      <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><version>${swagger-parser.version}</version></dependency>
      <dependency>
        <groupId>com.jayway.jsonpath</groupId>
        <artifactId>json-path</artifactId>
        <version>${json-path.version}</version>
        <exclusions>
          <!-- Only for mapping JSON to beans. -->
          <exclusion><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>${typesafe-config.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency>
        <groupId>ml.dmlc</groupId>
        <artifactId>xgboost4j_2.12</artifactId>
        <version>${xgboost4j.version}</version>
        <exclusions>
          <!-- Its classes for Java need none of Scala. -->
          <exclusion><groupId>org.scala-lang</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.scala-lang.modules</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId><version>${commons-math.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-rng-simple</artifactId><version>${commons-rng.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.spark</groupId><artifactId>spark-core_2.13</artifactId><version>${spark.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${byte-buddy.version}</version></dependency>
      <dependency><groupId>org.apache.xmlgraphics</groupId><artifactId>batik-svggen</artifactId><version>${batik.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.jfree</groupId><artifactId>jfreechart</artifactId><version>${jfreechart.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>

      <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.microraft</groupId><artifactId>microraft</artifactId><version>${microraft.version}</version></dependency>
      <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-cluster</artifactId><version>${scalecube-cluster.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId><version>3.3.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <!-- Maven 3.8 cannot run this plugin, and only names the execution that fails. -->
            <id>Faultline needs Maven 3.10 or later: run ./mvnw</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Faultline needs Maven 3.10 or later, but this is ${maven.version}: run ./mvnw, which downloads it</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Maven itself may run on JDK 17; whatever compiles, tests or runs uses an installed JDK 25. This plugin is not marked as safe for modules side by side (.mvn/maven.config), but what its runs share is synchronised. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <!-- Maven names the execution that fails, so this is what it says where it finds no such JDK. Updates before 25.0.3: JDK-8377811, G1 moves pinned objects. -->
            <id>Faultline needs a JDK 25, 25.0.3 or later: install one and set JAVA_HOME</id>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration>
              <version>${jdk}</version>
              <useJdk>${toolchain.useJdk}</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Maven 3 would install each POM with the placeholder of the version, which no other project can resolve. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.9.0</version>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- source and target instead of release: the kernel compiles against a package of java.base that release hides. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <source>25</source>
          <target>25</target>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-options,-serial</arg>
            <arg>-Werror</arg>
            <!-- A forked javac finishes before C2 or a concurrent collector pays off. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms512m</arg>
            <arg>-J${jvm.pages}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>io.faultline</groupId>
              <artifactId>faultline-weaver</artifactId>
              <version>${project.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.jit} ${test.memory} ${test.layout} -Xmx3g --add-exports java.base/jdk.internal.vm=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</argLine>
          <!-- Two classes at a time in one JVM, which compiles the hot code once for both. A test that changes what the whole JVM has, such as the locale, is @Isolated. -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled=true
              junit.jupiter.execution.parallel.mode.default=same_thread
              junit.jupiter.execution.parallel.mode.classes.default=concurrent
              junit.jupiter.execution.parallel.config.strategy=fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism=2
              junit.jupiter.execution.parallel.config.fixed.max-pool-size=2
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- If Maven already runs on a suitable JDK, javac runs inside it and stays warm. A toolchain starts a new javac for each compilation. -->
    <profile>
      <id>maven-on-jdk-25</id>
      <activation>
        <jdk>[25.0.3,26)</jdk>
        <property><name>!jdk</name></property>
        <file><exists>${java.home}/bin/javac</exists></file>
      </activation>
      <properties>
        <toolchain.useJdk>IfMatch</toolchain.useJdk>
        <java.executable>${java.home}/bin/java</java.executable>
      </properties>
    </profile>
    <!-- Huge pages spare the JVMs of the build most of their page faults. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file><exists>/sys/kernel/mm/transparent_hugepage</exists></file>
      </activation>
      <properties>
        <jvm.pages>-XX:+UseTransparentHugePages</jvm.pages>
      </properties>
    </profile>
    <!-- ./mvnw -Pformat rewrites the sources that verify complains about. -->
    <profile>
      <id>format</id>
      <properties>
        <format>rewrite</format>
        <format.phase>process-sources</format.phase>
      </properties>
      <build>
        <defaultGoal>process-sources</defaultGoal>
      </build>
    </profile>
    <!-- ./mvnw -Pextended verify adds the tests that take a few seconds each. Some of them write golden files. -->
    <profile>
      <id>extended</id>
      <activation>
        <property><name>golden</name><value>write</value></property>
      </activation>
      <properties>
        <excludedGroups>${slow.tests}</excludedGroups>
      </properties>
    </profile>
    <!-- ./mvnw -Pvalidation verify adds the slow tests, and raises seed counts and precision. .ci/validate runs it in parts. -->
    <profile>
      <id>validation</id>
      <properties>
        <excludedGroups/>
        <!-- With its default thresholds C2 took a third of the CPU time of the tests; these are ten times as high. -->
        <test.jit.long>-XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</test.jit.long>
        <test.jit>${test.jit.long}</test.jit>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <validation>true</validation>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Psources install -DskipTests puts a jar with the sources beside each jar. -->
    <profile>
      <id>sources</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Pjavadoc install -DskipTests puts a jar with the Javadoc beside each jar, and fails where doclint finds something. -->
    <profile>
      <id>javadoc</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <quiet>true</quiet>
              <!-- The class path, on which the exported package below is visible. -->
              <legacyMode>true</legacyMode>
              <notimestamp>true</notimestamp>
              <additionalOptions>
                <additionalOption>--add-exports</additionalOption>
                <additionalOption>java.base/jdk.internal.vm=ALL-UNNAMED</additionalOption>
              </additionalOptions>
            </configuration>
            <executions>
              <execution><id>javadoc</id><goals><goal>jar</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Pspark package makes scenarios/spark/target/faultline-spark.jar: docs/guide/ci.md. -->
    <profile>
      <id>spark</id>
      <modules>
        <module>scenarios/spark</module>
      </modules>
    </profile>
    <!-- ./mvnw -Pxgboost builds the jar that foresees failures by a fitted model: scenarios/xgboost/README.md. -->
    <profile>
      <id>xgboost</id>
      <modules>
        <module>scenarios/xgboost</module>
      </modules>
    </profile>
    <!-- ./mvnw -Pbenchmarks builds the benchmarks too: simulation-kernel/benchmarks/README.md, scenarios/benchmarks/README.md. -->
    <profile>
      <id>benchmarks</id>
      <properties>
        <!-- The checks of the sources belong to the default build. -->
        <format.phase>none</format.phase>
        <lint.phase>none</lint.phase>
      </properties>
      <modules>
        <module>simulation-kernel/benchmarks</module>
        <module>scenarios/benchmarks</module>
      </modules>
    </profile>
  </profiles>
</project>
