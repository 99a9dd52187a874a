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
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Checks or rewrites every Java source of the repository with google-java-format, AOSP style.
///
/// Run by the build: `./mvnw verify` checks, `./mvnw -Pformat` rewrites.
class Format {

    /// Folders without sources. Files come and go there while Maven compiles.
    private static final Set<String> OTHERS = Set.of("target", ".git");

    public static void main(String[] args) throws Exception {
        List<String> sources = sources();
        if (args[0].equals("rewrite")) {
            // Twice: a long string in an annotation is where it belongs only after two passes.
            System.exit(run(sources, "--replace") == 0 ? run(sources, "--replace") : 1);
        }
        Priority.lower();
        int code = 0;
        for (String source : sources) { // One by one on one thread, as Maven compiles meanwhile.
            code = Math.max(code, run(List.of(source), "--dry-run", "--set-exit-if-changed"));
        }
        System.exit(code);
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
