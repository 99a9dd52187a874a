package io.faultline.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/// What is quoted is read back as it was, by us and by a shell.
class ShellWordsTest {

    private static final List<String> WORDS =
            List.of(
                    "three-regions",
                    "",
                    "a b",
                    "it's",
                    "''",
                    "$HOME",
                    "`id`; echo \"no\" \\",
                    "~/x*",
                    "Zürich\ttwo\nlines");

    private final String quotedCommand =
            WORDS.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));

    @Test
    void splittingAQuotedCommandReturnsTheOriginalWords() {
        assertThat(ShellWords.split(quotedCommand)).isEqualTo(WORDS);
        assertThat(ShellWords.split("  run  x ")).containsExactly("run", "x");
    }

    @Test
    void aRealShellSplitsAQuotedCommandIntoTheSameWords() throws IOException {
        var shell = new ProcessBuilder("sh").start();
        // The JVM would encode an argument in the locale's charset, which may be ASCII.
        try (var script = shell.outputWriter(StandardCharsets.UTF_8)) {
            script.write("printf '%s\\0' " + quotedCommand);
        }
        try (var out = shell.getInputStream()) {
            assertThat(new String(out.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(String.join("\0", WORDS) + "\0");
        }
    }

    @Test
    void aWordWithoutShellMetacharactersIsNotQuoted() {
        assertThat(ShellWords.quoted("protocol.detector.suspect=3s"))
                .isEqualTo("protocol.detector.suspect=3s");
    }
}
