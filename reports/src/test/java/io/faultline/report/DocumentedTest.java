package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.chart.Figure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// What the pages about results say by hand.
class DocumentedTest {

    static Stream<String> figures() {
        return Figure.all().stream().map(Figure::name);
    }

    @ParameterizedTest
    @MethodSource("figures")
    void isExplained(String name) throws IOException {
        var pages = new StringBuilder();
        try (var files =
                Stream.concat(
                        Files.list(Path.of("../docs/guide")),
                        Files.list(Path.of("../docs/concepts")))) {
            for (var page : files.filter(it -> it.toString().endsWith(".md")).toList()) {
                pages.append(Files.readString(page));
            }
        }
        assertThat(pages.toString()).as("a row in the manual").contains("`" + name);
    }
}
