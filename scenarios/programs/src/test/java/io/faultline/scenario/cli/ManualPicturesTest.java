package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Browser;
import io.faultline.scenario.Golden;
import io.faultline.scenario.InstalledPrograms;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Each picture of the manual is a part of a real report. `-Dgolden=write` replaces the files.
/// Fonts differ between machines, so only the text of that part is checked.
@Tag("slow")
@Tag("commands")
class ManualPicturesTest {
    private static final Path DIRECTORY = Path.of("../docs/pictures");
    private static final String EXAMPLES = "../docs/examples/";
    private static final int WINDOW_WIDTH = 1100;

    @TempDir private Path results;

    /// @param command its words are separated by `|`
    /// @param text what the part of the report must contain
    record Picture(String file, String command, String report, String selector, String text) {}

    static List<Picture> pictures() {
        return List.of(
                new Picture(
                        "cascade.png",
                        "run|failures/load-transfer",
                        "report.html",
                        "#failure-overview",
                        "quorum: 7 healthy"),
                new Picture(
                        "sequence.png",
                        "shrink|"
                                + EXAMPLES
                                + "protocols/raft/raft.yaml|--set=bug=local-read|--seed=123",
                        "report.html",
                        ".card.sequence",
                        "raft3 to client2: read"),
                new Picture(
                        "timeout.png",
                        "tune|src/test/resources/slow-disk.yaml",
                        "tune.html",
                        "figure.card",
                        "proposed 9.5s"),
                new Picture(
                        "goodput.png",
                        "run|" + EXAMPLES + "applications/overload/retry-storm.yaml",
                        "report.html",
                        "#lanes",
                        "metastable"),
                new Picture(
                        "struck-calls.png",
                        "search|"
                                + EXAMPLES
                                + "applications/checkout/checkout.yaml|--guided|--seeds=1..9",
                        "summary.html",
                        ".card:has(svg):has(td .badge)",
                        "POST /charges"),
                new Picture(
                        "duplicate.png",
                        "run|" + EXAMPLES + "applications/shop/shop.yaml|--seed=1",
                        "report.html",
                        "#lanes",
                        "mentions buyer-"));
    }

    @ParameterizedTest
    @MethodSource("pictures")
    void theReportShowsWhatItsPictureIsFor(Picture picture) {
        InstalledPrograms.assumeInstalled("python3");
        var command =
                Cli.run(
                        Stream.concat(
                                        Stream.of(picture.command.split("\\|")),
                                        Stream.of("--out=" + results))
                                .toArray(String[]::new));
        assertThat(results.resolve(picture.report)).as(command.out() + command.err()).exists();

        try (var browser = Browser.start();
                var tab = browser.open(results.resolve(picture.report), WINDOW_WIDTH, false)) {
            tab.evaluate(
                    "document.querySelector('%s').closest('.fold')?.toggleAttribute('open') ?? false"
                            .formatted(picture.selector));
            var text =
                    tab.evaluate(
                            "document.querySelector('%s').textContent".formatted(picture.selector));
            assertThat(text.stringValue()).contains(picture.text);
            if (Golden.isWriting()) {
                tab.screenshot(DIRECTORY.resolve(picture.file), picture.selector);
            }
        }
    }

    @Test
    void theManualHasNoOtherPictures() throws IOException {
        try (var files = Files.list(DIRECTORY)) {
            assertThat(files.map(it -> it.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            pictures().stream().map(Picture::file).toList());
        }
    }
}
