package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class PortableFileNamesTest {

    @TempDir Path folder;

    @Test
    void aValidFileNameIsUnchanged() {
        assertThat(new PortableFileNames().fileNameFor("com.acme.Slow(than=5ms)"))
                .isEqualTo("com.acme.Slow(than=5ms)");
    }

    @Test
    void distinctStringsGetDistinctValidFileNames() throws IOException {
        var names = new PortableFileNames();
        var texts =
                List.of(
                        "Slow(of=a/b)",
                        "Slow(of=a\\b)",
                        "Slow(of=a_b)",
                        "slow(of=A_B)",
                        "../../up",
                        "Slow(of=\u0000)",
                        "Slow(of=ü\n)",
                        "Slow(of=" + "x".repeat(1000) + "a)",
                        "Slow(of=" + "x".repeat(1000) + "b)");
        for (var text : texts) {
            Files.createFile(folder.resolve(names.fileNameFor(text) + ".hlog"));
        }
        try (var files = Files.list(folder)) {
            assertThat(files.map(file -> file.toString().toLowerCase(java.util.Locale.ROOT)))
                    .hasSize(texts.size())
                    .doesNotHaveDuplicates();
        }
    }
}
