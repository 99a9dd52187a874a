package io.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.cli.Main;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;

/// What the archive promises once it is unpacked.
class InstalledTest {

    private static final int WRITE_ERROR_EXIT_CODE = 74;

    private final Map<String, String> environment =
            new HashMap<>(
                    Map.of("CI", "true", "FAULTLINE_JAVA_HOME", System.getProperty("java.home")));

    @TempDir private Path folder;
    private Path installDirectory;

    @BeforeEach
    void unpack() throws Exception {
        var archive = Path.of("target", System.getProperty("archive") + ".tar.gz").toAbsolutePath();
        assertThat(runAndReadOutput(folder, "tar", "xzf", archive.toString())).isEmpty();
        installDirectory = folder.resolve(System.getProperty("archive"));
    }

    /// The JVM silently skips a missing library, so only the command that needs it would fail.
    @Test
    void theLibrariesAreExactlyThoseOnTheClassPath() throws IOException {
        try (var jar = new JarFile(installDirectory.resolve("faultline.jar").toFile());
                var libraries = Files.list(installDirectory.resolve("lib"))) {
            var classPath = jar.getManifest().getMainAttributes().getValue("Class-Path");
            assertThat(libraries.map(it -> "lib/" + it.getFileName()))
                    .containsExactlyInAnyOrder(classPath.split(" "));
        }
    }

    @Test
    void theLauncherRunsInAnyDirectoryAndLeavesTheInstallationUnchanged() throws Exception {
        var before = modificationTimes();
        var working = Files.createDirectory(folder.resolve("elsewhere"));
        var example = installDirectory.resolve("example.yaml").toString();
        var said =
                runAndReadOutput(
                        working, installDirectory.resolve("faultline").toString(), "run", example);
        assertThat(said).startsWith("HELD  example").contains("results: out/example/");
        var report = said.replaceFirst("(?s).*results: ", "").strip();
        assertThat(working.resolve(report)).isNotEmptyFile();
        assertThat(modificationTimes()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void theAotCacheIsBuiltOnceAndTheInstallationCanBeMovedAfterwards() throws Exception {
        var stored = aotCache();
        var earlier = Files.createFile(stored.resolveSibling("faultline-1.aot"));
        environment.put("FAULTLINE_JAVA_HOME", System.getProperty("java.home"));
        environment.remove("CI");
        runAndReadOutput(
                folder,
                installDirectory.resolve("faultline").toString(),
                "run",
                "failures/gray-failure-fixed");
        processesMentioning(stored).forEach(process -> process.onExit().join());
        assertThat(stored).isNotEmptyFile();
        assertThat(earlier).doesNotExist();
        runAndReadOutput(
                folder,
                installDirectory.resolve("faultline").toString(),
                "run",
                "failures/gray-failure-fixed");
        assertThat(processesMentioning(stored)).isEmpty();

        // The JVM takes the stored classes wherever the jars are now.
        var moved = Files.move(installDirectory, folder.resolve("moved"));
        runAndReadOutput(
                folder,
                moved.resolve("faultline").toString(),
                "run",
                "failures/gray-failure-fixed");
        processesMentioning(stored).forEach(process -> process.onExit().join());
    }

    /// With the caches, a declared client runs in the linked JDK, and the shell alone in the
    /// command's JVM.
    @ParameterizedTest
    @Tag("slow")
    @Tag("commands")
    @ValueSource(booleans = {false, true})
    void cachesLocaleAndUmaskDoNotChangeARunOfPrograms(boolean withClient) throws Exception {
        var project = Files.createDirectory(folder.resolve("project"));
        Files.writeString(
                project.resolve("app.yaml"),
                """
                apiVersion: faultline/v2
                name: app
                programs:
                  shell: { command: [sh, -c, "ls -l . /; for n in 1 2 3 4; do touch r\\u00e9sum\\u00e9$$n; done; sleep 9"] }
                %s
                phases: { chaos: 5s }
                faults: [{ at: 1s, for: 1s, crash: { nodes: [shell] } }]
                expect: { observed: [{ printed: { line: /tmp/ } }] }
                """
                        .formatted(
                                withClient
                                        ? "clients: { readyWithin: 2s, c: { http: { hosts: shell },"
                                              + " write: { post: /, body: $id }, list: { get: / } }"
                                              + " }"
                                        : ""));
        var run =
                "'"
                        + installDirectory.resolve("faultline")
                        + "' run app.yaml --json --out ../out 2>/dev/null || true";
        var stored = aotCache();
        environment.put("FAULTLINE_JAVA_HOME", System.getProperty("java.home"));
        environment.remove("CI");

        var first = runAndReadOutput(project, "sh", "-c", "umask 077; export LC_ALL=C; " + run);
        processesMentioning(stored).forEach(process -> process.onExit().join());

        try (var ready =
                Files.find(folder.resolve("cache"), 3, (file, _) -> file.endsWith("ready"))) {
            assertThat(ready).hasSize(1);
        }
        assertThat(
                        runAndReadOutput(
                                project, "sh", "-c", "umask 022; export LC_ALL=C.UTF-8; " + run))
                .contains("fingerprint")
                .isEqualTo(first);
    }

    /// Tests that run as root have another user run it; root may write everywhere.
    @Test
    @Tag("slow")
    @Tag("commands")
    void anUnprivilegedRunInAReadOnlyDirectoryWritesResultsToTheTempDirectory() throws Exception {
        var before = modificationTimes();
        var locked = Files.createDirectory(folder.resolve("locked"));
        var temporary = Files.createDirectory(folder.resolve("temporary"));
        setPermissions(folder, "rwxr-xr-x");
        setPermissions(locked, "r-xr-xr-x");
        setPermissions(temporary, "rwxrwxrwx");
        environment.put("FAULTLINE_JAVA_OPTS", "-Djava.io.tmpdir=" + temporary);
        var command = new ArrayList<String>();
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(
                List.of(installDirectory.resolve("faultline").toString(), "run", "three-regions"));

        var said = runAndReadOutput(locked, command.toArray(String[]::new));

        assertThat(said).startsWith("HELD  three-regions").contains("results: " + temporary);
        assertThat(Path.of(said.replaceFirst("(?s).*results: ", "").strip())).isNotEmptyFile();
        assertThat(modificationTimes()).isEqualTo(before);
    }

    private static void setPermissions(Path folder, String permissions) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(permissions));
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void anUnwritableOutputDirectoryIsAnErrorThatSuggestsTheOutOption() throws Exception {
        Files.writeString(folder.resolve("out"), "in the way");
        var run =
                start(
                        folder,
                        installDirectory.resolve("faultline").toString(),
                        "run",
                        "three-regions");
        assertThat(readOutput(run))
                .startsWith("faultline: cannot write ")
                .endsWith("; choose another directory with --out\n");
        assertThat(run.waitFor()).isEqualTo(WRITE_ERROR_EXIT_CODE);
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void explainWithoutAScenarioExplainsTheLatestFailure() throws Exception {
        var launcher = installDirectory.resolve("faultline").toString();
        assertThat(readOutput(start(folder, launcher, "explain"))).contains("no failed run in out");
        readOutput(start(folder, launcher, "run", "failures/half-lost"));

        var explain = start(folder, launcher, "explain", "--rolls", "1");

        assertThat(readOutput(explain)).contains("half-lost, seed 1: ", "Causal chain");
        assertThat(explain.waitFor()).isZero();
    }

    @Test
    void c2IsDisabledForModelsOnlyIfTheCommandIsKnownToBeShort() throws Exception {
        var firstOnly = "-XX:TieredStopAtLevel=1";
        var example = installDirectory.resolve("example.yaml").toString();

        assertThat(captureJavaArguments("run", "three-regions")).contains(firstOnly);
        assertThat(captureJavaArguments("lint", example)).contains(firstOnly);
        assertThat(captureJavaArguments("run", example)).doesNotContain(firstOnly);
        assertThat(captureJavaArguments("run", "three-regions", "--set=a=b"))
                .doesNotContain(firstOnly);
        assertThat(captureJavaArguments("search", "three-regions")).doesNotContain(firstOnly);
        assertThat(captureJavaArguments("explain", "three-regions")).contains(firstOnly);
        assertThat(captureJavaArguments("explain")).doesNotContain(firstOnly);
        assertThat(captureJavaArguments("explain", folder.toString())).doesNotContain(firstOnly);
    }

    @Test
    void aSearchOfProgramsDisablesC2() throws Exception {
        var scenario = Files.writeString(folder.resolve("service.yaml"), "programs:\n");

        assertThat(captureJavaArguments("search", scenario.toString()))
                .contains("-XX:TieredStopAtLevel=1");
    }

    @Test
    void onlyCampaignsLimitC2Inlining() throws Exception {
        var smallerPieces = "-XX:FreqInlineSize=100";
        var example = installDirectory.resolve("example.yaml").toString();

        assertThat(captureJavaArguments("search", example)).contains(smallerPieces);
        assertThat(captureJavaArguments("tune", example)).contains(smallerPieces);
        assertThat(captureJavaArguments("run", example)).doesNotContain(smallerPieces);
    }

    /// An event cannot wait inside a native call.
    @Test
    void nativeReflectionIsNotForcedWithAUserClassPath() throws Exception {
        var onlyNative = "-Djdk.reflect.useNativeAccessorOnly=true";

        assertThat(captureJavaArguments("run", "my.yaml")).contains(onlyNative);
        for (var option : List.of("-cp=my.jar", "--class-path=my.jar", "@arguments")) {
            assertThat(captureJavaArguments("run", "my.yaml", option)).doesNotContain(onlyNative);
        }
        environment.put("FAULTLINE_CLASSPATH", "my.jar");
        assertThat(captureJavaArguments("search", "my.yaml")).doesNotContain(onlyNative);
    }

    /// The JVM itself would accept it, and run the classes of the earlier build.
    @Test
    void theAotCacheOfAnotherBuildIsNotLoaded() throws Exception {
        var cache = Files.createFile(aotCache());
        assertThat(captureJavaArguments("version")).contains("-XX:AOTCache=" + cache);

        try (var jar = FileSystems.newFileSystem(installDirectory.resolve("faultline.jar"))) {
            Files.writeString(jar.getPath("io/faultline/scenario/cli/commit"), "0123456789ab");
        }

        assertThat(captureJavaArguments("version")).noneMatch(it -> it.startsWith("-XX:AOTCache="));
    }

    private Path aotCache() throws Exception {
        var option = "-Dfaultline.cache=";
        return captureJavaArguments("version").stream()
                .filter(it -> it.startsWith(option))
                .map(it -> Path.of(it.substring(option.length())))
                .findFirst()
                .orElseThrow();
    }

    /// What the script hands to a Java that only prints its arguments.
    private List<String> captureJavaArguments(String... arguments) throws Exception {
        var jdk = folder.resolve("jdk");
        var java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        setPermissions(Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n"), "rwxr-xr-x");
        environment.put("FAULTLINE_JAVA_HOME", jdk.toString());
        var command = new ArrayList<>(List.of(arguments));
        command.addFirst(installDirectory.resolve("faultline").toString());
        return runAndReadOutput(folder, command.toArray(String[]::new)).lines().toList();
    }

    @Test
    void theManualAndTheShellCompletionListEveryCommand() throws IOException {
        var manual = Files.readString(installDirectory.resolve("faultline.1"));
        var completion = Files.readString(installDirectory.resolve("completion.sh"));
        for (var command : Main.commands().getSubcommands().keySet()) {
            assertThat(manual).contains("Usage: faultline " + command + " ");
            assertThat(completion).contains("_picocli_faultline_" + command + "()");
        }
        assertThat(manual).contains("\nFAULTLINE_JAVA_HOME ");
    }

    /// All that is in the folder of the installation, with the time of its last change.
    private Map<Path, String> modificationTimes() throws IOException {
        var files = new TreeMap<Path, String>();
        try (var all = Files.walk(installDirectory)) {
            for (var file : (Iterable<Path>) all::iterator) {
                files.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return files;
    }

    private static List<ProcessHandle> processesMentioning(Path file) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().commandLine().orElse("").contains(file.toString()))
                .toList();
    }

    /// What a command prints; it must succeed.
    private String runAndReadOutput(Path working, String... command) throws Exception {
        var process = start(working, command);
        var said = readOutput(process);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    private static String readOutput(Process process) throws IOException {
        try (var out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Process start(Path working, String... command) throws IOException {
        var builder = new ProcessBuilder(List.of(command)).directory(working.toFile());
        builder.environment().remove("CI");
        builder.environment().putAll(environment);
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return builder.redirectErrorStream(true).start();
    }
}
