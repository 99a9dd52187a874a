import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes down what a build is made of: `Commit.java ROOT FILE`.
///
/// That is the commit, `94fda7671234`. If what is built differs from it, a hash of the sources
/// follows, `94fda7671234-dirty.0123456789ab`. Without Git, as in an archive of the sources, the
/// hash stands alone: `sources.0123456789ab`. Equal sources always give the same.
class Commit {

    private static final int DIGITS = 12;

    /// The POMs, the build steps that write into the jars, and every source root of a module.
    private static final String SOURCE =
            "(.*/)?(src/.*|pom\\.xml)|\\.mvn/(ClassFiles|Commit)\\.java";

    public static void main(String[] args) throws Exception {
        Path root = Path.of(args[0]).toRealPath();
        Path file = Path.of(args[1]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, commit(root).orElse("sources." + hash(root)));
    }

    /// Nothing if these are not the sources of a commit.
    private static Optional<String> commit(Path root) throws Exception {
        // The first line is where this folder lies in a repository: at its top, if it is ours.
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

    /// Of all that is built.
    private static String hash(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            List<String> sources =
                    files.filter(Files::isRegularFile)
                            .map(file -> root.relativize(file).toString().replace('\\', '/'))
                            .filter(file -> file.matches(SOURCE))
                            .filter(file -> !file.matches("(.*/)?(target|src/test)/.*"))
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
}
