import com.google.googlejavaformat.java.Main;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Checks or rewrites the Java sources of the repository with google-java-format, AOSP style.
///
/// Run by the build: `./mvnw verify` checks the sources that differ from `origin/HEAD`,
/// `-Dformat=check-all` checks all, and `./mvnw -Pformat` rewrites.
class Format {

    /// Folders without sources. Files come and go there while Maven compiles, and `out` has the
    /// results of runs, such as the JUnit tests that `shrink` writes.
    private static final Set<String> OTHERS = Set.of("target", "out", ".git");

    /// The default branch of the repository that was cloned. CI has checked its sources.
    private static final String BASE = "origin/HEAD";

    public static void main(String[] args) throws Exception {
        List<String> sources = sources();
        if (args[0].equals("rewrite")) {
            // Twice: a long string in an annotation is where it belongs only after two passes.
            System.exit(run(sources, "--replace") == 0 ? run(sources, "--replace") : 1);
        }
        Priority.lower();
        Set<Path> skipped = args[0].equals("check") ? unchanged() : Set.of();
        List<String> checked =
                sources.stream().filter(source -> !skipped.contains(Path.of(source))).toList();
        if (checked.size() < sources.size()) {
            System.out.printf(
                    "format: checking the %s of %s files that differ from %s; -Dformat=check-all"
                            + " checks all%n",
                    checked.size(), sources.size(), BASE);
        }
        int code = 0;
        for (String source : checked) { // One by one on one thread, as Maven compiles meanwhile.
            code = Math.max(code, run(List.of(source), "--dry-run", "--set-exit-if-changed"));
        }
        System.exit(code);
    }

    /// Returns the files that equal those of [#BASE]. There are none if Git does not know that
    /// branch, or if the formatter's version or options may have changed.
    private static Set<Path> unchanged() throws IOException, InterruptedException {
        var all = Git.paths(Map.of(), "ls-tree", "-r", "--name-only", "-z", BASE);
        var changed =
                Git.paths(
                        Map.of(),
                        "diff",
                        "--name-only",
                        "--no-renames",
                        "--relative",
                        "-z",
                        BASE,
                        "--");
        if (all.isEmpty()
                || changed.isEmpty()
                || changed.get().stream().anyMatch(Format::configuresFormatter)) {
            return Set.of();
        }
        var unchanged = new HashSet<>(all.get());
        changed.get().forEach(unchanged::remove);
        return unchanged;
    }

    private static boolean configuresFormatter(Path file) {
        return file.equals(Path.of("pom.xml")) || file.startsWith(".mvn");
    }

    private static int run(List<String> sources, String... mode) throws Exception {
        StringWriter unformatted = new StringWriter();
        PrintWriter err = new PrintWriter(System.err, true);
        int code =
                new Main(new PrintWriter(unformatted), err, System.in)
                        .format(
                                Stream.of(List.of("--aosp"), List.of(mode), sources)
                                        .flatMap(List::stream)
                                        .toArray(String[]::new));
        unformatted.toString().lines().forEach(file -> err.println("not formatted: " + file));
        return code;
    }

    private static List<String> sources() throws IOException {
        List<String> sources = new ArrayList<>();
        Files.walkFileTree(
                Path.of(""),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes its) {
                        return OTHERS.contains(folder.getFileName().toString())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes its) {
                        if (file.toString().endsWith(".java")) {
                            sources.add(file.toString());
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return sources.stream().sorted().toList();
    }
}
