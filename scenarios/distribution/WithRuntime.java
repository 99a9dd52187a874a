import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// A build step that creates a self-contained, platform-specific archive: Faultline, a Java runtime
/// trimmed with `jlink`, and a pre-built AOT cache. It needs no installed JDK, and its first run is
/// as fast as later ones.
///
/// Usage: `WithRuntime.java ARCHIVE.tar.gz DIRECTORY`.
class WithRuntime {

    /// Programs under test may need all of Java SE and some JDK-specific modules.
    private static final String MODULES =
            "java.se,jdk.compiler,jdk.httpserver,jdk.jdwp.agent,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs";

    public static void main(String[] arguments) throws Exception {
        var archive = Path.of(arguments[0]).toAbsolutePath();
        var folder = Files.createDirectories(Path.of(arguments[1])).toAbsolutePath();
        var name = archive.getFileName().toString().replace(".tar.gz", "");
        var installed = folder.resolve(name);
        var jdk = Path.of(System.getProperty("java.home"));

        run(folder, "rm", "-rf", name);
        run(folder, "tar", "xzf", archive.toString());
        run(
                folder,
                jdk.resolve("bin/jlink").toString(),
                "--add-modules=" + MODULES,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output=" + installed.resolve("runtime"));
        // The variable is split at spaces, so the path in it must have none. StartCache explains
        // the tier and performs the training run. The file argument only makes the script choose
        // its JVM options for files; with those for bundled scenarios, the JVM would not record
        // the compiled methods.
        run(
                installed,
                "env",
                "FAULTLINE_JAVA_OPTS=-XX:TieredStopAtLevel=2 -XX:Tier3BackEdgeThreshold=3000"
                        + " -Dfaultline.rehearsal=true -XX:AOTCacheOutput=faultline.aot",
                "./faultline",
                "run",
                "example.yaml");
        run(
                folder,
                "tar",
                "czf",
                archive.resolveSibling(name + system() + ".tar.gz").toString(),
                name);
    }

    /// Such as `-linux-amd64`.
    private static String system() {
        return ("-" + System.getProperty("os.name") + "-" + System.getProperty("os.arch"))
                .replace(" ", "")
                .toLowerCase(Locale.ROOT);
    }

    private static void run(Path folder, String... command)
            throws IOException, InterruptedException {
        int code =
                new ProcessBuilder(List.of(command))
                        .directory(folder.toFile())
                        .inheritIO()
                        .start()
                        .waitFor();
        if (code != 0) {
            throw new IOException(String.join(" ", command) + " ended with " + code);
        }
    }
}
