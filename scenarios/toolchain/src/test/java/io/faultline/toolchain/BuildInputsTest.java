package io.faultline.toolchain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Whatever a build may read changes the digest of its inputs, and nothing else does.
class BuildInputsTest {

    private static final String POM =
            """
            <parent><groupId>example</groupId><artifactId>parent</artifactId><version>1</version>
              <relativePath>../parent</relativePath></parent>
            <properties><shared>${project.basedir}/../common</shared></properties>
            <build>
              <filters><filter>.config/${stage}.properties</filter><filter>values.txt</filter></filters>
              <resources>
                <resource><directory>${shared}/resources</directory></resource>
                <resource><directory>${extra}</directory></resource>
                <resource><directory>..</directory><includes><include>NOTICE</include></includes></resource>
              </resources>
            </build>
            <profiles>
              <profile><activation><property><name>env.SHOP_STAGE</name></property></activation>
                <properties><stage>live</stage></properties></profile>
              <profile><activation><file><exists>../switch</exists></file></activation></profile>
            </profiles>
            """;

    private ProjectFiles project;

    @BeforeEach
    void create(@TempDir Path temporary) throws IOException {
        project = new ProjectFiles(temporary);
        project.environmentVariables.put("HOME", project.path("../../home").toString());
        project.environmentVariables.remove("GRADLE_USER_HOME");
    }

    private void writeMavenProject() throws IOException {
        project.write("pom.xml", ProjectFiles.pomXml(POM));
        project.write(
                "../parent/pom.xml",
                "<project><artifactId>parent</artifactId>"
                        + "<properties><extra>../extra</extra></properties></project>");
    }

    private void writeGradleProject() throws IOException {
        project.write("settings.gradle", "include 'app'");
        project.write("app/build.gradle", "apply from: \"$rootDir/../common.gradle\"");
        project.write("../common.gradle", "file('../version.txt'); System.getenv('SHOP_STAGE')");
    }

    /// Each file is created, changed and deleted.
    private void assertWatches(String... files) throws IOException {
        var initial = project.inputDigest();
        for (var file : files) {
            project.write(file, "1");
            var created = project.inputDigest();
            project.write(file, "22");
            assertThat(List.of(initial, created, project.inputDigest()))
                    .as(file)
                    .doesNotHaveDuplicates();
            project.delete(file);
            initial = project.inputDigest();
            assertThat(initial).as(file).isNotEqualTo(created);
        }
    }

    private void assertIgnores(String... files) throws IOException {
        var initial = project.inputDigest();
        for (var file : files) {
            project.write(file, "apiVersion: faultline/v2\nname: shop\n");
            assertThat(project.inputDigest()).as(file).isEqualTo(initial);
        }
    }

    private boolean watchesVariable(String name) {
        var initial = project.inputDigest();
        project.environmentVariables.put(name, project.path("../other").toString());
        return !project.inputDigest().equals(initial);
    }

    @Test
    void filesAnywhereInAProjectAreBuildInputs() throws IOException {
        writeMavenProject();
        assertWatches(
                "src/main/resources/out/notes.log",
                "api/orders.yaml",
                "queries/explain.json",
                "build/values.properties",
                "docs/intro.md",
                ".mvn/maven.config");
    }

    @Test
    void aFileThatAPomNamesIsABuildInputEvenOutsideTheProject() throws IOException {
        writeMavenProject();
        assertWatches(
                "values.txt",
                ".config/live.properties",
                "../common/resources/a.sql",
                "../extra/b.sql",
                "../NOTICE",
                "../switch");
        var initial = project.inputDigest();
        project.write("../parent/pom.xml", "<project/>");
        assertThat(project.inputDigest()).isNotEqualTo(initial);
    }

    @Test
    void mavenSettingsAreBuildInputs() throws IOException {
        writeMavenProject();
        project.environmentVariables.put("MAVEN_ARGS", "-s ../team.xml -Dextra=../given");
        assertWatches(
                "../../home/.m2/settings.xml",
                "../team.xml",
                "../given/c.sql",
                "../.mvn/jvm.config");
    }

    @Test
    void resultsScenariosTestsAndOutputsAreNotBuildInputs() throws IOException {
        writeMavenProject();
        project.write("src/main/java/A.java", "");
        assertIgnores(
                "faultline.yaml",
                "src/main/resources/crash.yml",
                "out/index.html",
                "results/1/scenario.resolved.yaml",
                "results/1/result.json",
                "target/classes/A.class",
                "src/test/java/ATest.java",
                "logs/app.log",
                "summary.txt",
                "README.md",
                ".git/index",
                "../unrelated/A.java");
    }

    @Test
    void anEnvironmentVariableIsABuildInputIfTheToolOrAFileReadsIt() throws IOException {
        writeMavenProject();
        project.write("src/main/resources/app.properties", "region=${env.SHOP_REGION}");
        assertThat(List.of("SHOP_STAGE", "SHOP_REGION", "MAVEN_ARGS", "MAVEN_OPTS"))
                .allMatch(this::watchesVariable);
        assertThat(List.of("SHOP_JOB_ID", "OLDPWD")).noneMatch(this::watchesVariable);
    }

    @Test
    void theJdkIsABuildInput() throws IOException {
        writeMavenProject();
        project.environmentVariables.put("JAVA_HOME", project.path("../jdk").toString());
        assertWatches("../jdk/release");
    }

    @Test
    void gradleScriptsSettingsAndTheirReferencesAreBuildInputs() throws IOException {
        writeGradleProject();
        assertWatches(
                "gradle.properties",
                "gradle/libs.versions.toml",
                "app/schemas/order.avsc",
                "../version.txt",
                "../../home/.gradle/gradle.properties",
                "../../home/.gradle/init.d/team.gradle");
        assertThat(List.of("SHOP_STAGE", "ORG_GRADLE_PROJECT_stage"))
                .allMatch(this::watchesVariable);
        assertIgnores("build/a", "app/build/b", ".gradle/c", "../../home/.gradle/caches/d");
    }

    @Test
    void aSymbolicLinkIsFollowedUnlessItLeadsBack() throws IOException {
        writeMavenProject();
        Files.createSymbolicLink(project.path("self"), project.directory);
        Files.createSymbolicLink(
                project.path("api"), Files.createDirectory(project.path("../api")));
        assertWatches("../api/orders.yaml");
    }
}
