import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Build step that writes an identifier of the sources being built: `Commit.java ROOT FILE`.
///
/// The identifier is the Git commit, `94fda7671234`. With uncommitted changes, a hash of the
/// sources follows: `94fda7671234-dirty.0123456789ab`. Without Git, as in a source archive, it is
/// the hash alone: `sources.0123456789ab`. Equal sources always give the same identifier.
class Commit {

    private static final int DIGITS = 12;

    /// The POMs, the build steps that write into the jars, and every source root of a module.
    private static final String SOURCE =
            "(.*/)?(src/.*|pom\\.xml)|\\.mvn/(ClassFiles|Commit)\\.java";

    public static void main(String[] args) throws Exception {
        Path root = Path.of(args[0]).toRealPath();
        Path file = Path.of(args[1]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, commit(root).orElseGet(() -> "sources." + hash(root)));
    }

    /// Returns the commit identifier, or empty if `root` is not the top of a Git checkout.
    private static Optional<String> commit(Path root) throws Exception {
        // The first line is this directory's path in the repository: empty if it is our repository.
        Optional<String> head = git(root, "rev-parse", "--show-prefix", "HEAD");
        if (head.filter(text -> text.matches("\n[0-9a-f]{40,}\n")).isEmpty()) {
            return Optional.empty();
        }
        String name = head.get().substring(1, 1 + DIGITS);
        Optional<String> changes =
                git(
                        root,
                        "status",
                        "--porcelain",
                        "--untracked-files=all",
                        "--",
                        "*/src/*",
                        "*pom.xml",
                        ".mvn/ClassFiles.java",
                        ".mvn/Commit.java",
                        ":(exclude)*/src/test/*");
        return changes.map(text -> text.isEmpty() ? name : name + "-dirty." + hash(root));
    }

    private static Optional<String> git(Path root, String... arguments)
            throws InterruptedException {
        try {
            Process git =
                    new ProcessBuilder(
                                    Stream.concat(
                                                    Stream.of("git", "--no-optional-locks"),
                                                    Stream.of(arguments))
                                            .toList())
                            .directory(root.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.waitFor() == 0 ? Optional.of(text) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // There is no Git on this machine.
        }
    }

    /// Hashes the names and contents of all non-test sources.
    private static String hash(Path root) {
        try {
            List<String> sources =
                    filesIn(root).stream()
                            .map(file -> root.relativize(file).toString().replace('\\', '/'))
                            .filter(file -> file.matches(SOURCE))
                            .filter(file -> !file.matches("(.*/)?src/test/.*"))
                            .sorted()
                            .toList();
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            for (String source : sources) {
                byte[] content = Files.readAllBytes(root.resolve(source));
                sha.update(
                        (source + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
                sha.update(content);
            }
            return HexFormat.of().formatHex(sha.digest()).substring(0, DIGITS);
        } catch (Exception e) {
            throw new IllegalStateException("the sources cannot be read", e);
        }
    }

    /// Without the `target` directories, which other modules rewrite during a parallel build.
    private static List<Path> filesIn(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.filter(it -> !it.endsWith("target")).toList()) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.addAll(filesIn(entry));
                } else if (Files.isRegularFile(entry)) {
                    files.add(entry);
                }
            }
        }
        return files;
    }
}
