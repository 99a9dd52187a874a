import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Packs an installed Faultline together with the parts of this JDK that it needs, and with the
/// classes that a run loads, stored as this JVM has them in memory. It runs on systems of this kind
/// without a JDK, and its first run is as fast as all others.
///
/// Run by the build: `WithRuntime.java ARCHIVE.tar.gz FOLDER`.
class WithRuntime {

    /// Programs may need all that Java has, and some of what this JDK adds.
    private static final String MODULES =
            "java.se,jdk.compiler,jdk.httpserver,jdk.jdwp.agent,jdk.management,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs";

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
        // The variable has words, so the path in it must have no space. StartCache has the reason
        // for the level, and says what is rehearsed. The file only has the script choose the
        // options
        // for files: with those for the catalogue, the JVM would not store what it has compiled.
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
