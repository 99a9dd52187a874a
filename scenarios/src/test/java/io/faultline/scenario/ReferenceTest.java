package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.cli.ReferencePages;
import io.faultline.scenario.reference.ReferencePage;
import io.faultline.scenario.reference.ReferenceSection;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pages in `docs/reference` are what `faultline help` prints. `-Dgolden=write` writes them.
class ReferenceTest {

    private static final Path FOLDER = Path.of("../docs/reference");
    private static final String INDEX_FILE = "README.md";

    /// What was measured stands in the same folder.
    private static final String SCALE_PAGE = "scale.md";

    /// [ServicesTest] generates it.
    private static final String SUBSTITUTES_PAGE = "substitutes.md";

    /// Written by hand.
    private static final List<String> UNGENERATED_PAGES =
            List.of("actors.md", "docker.md", "launch.md", "samples.md", "luciferase.md");

    /// Each is made once for all tests.
    private static final List<ReferencePage> PAGES =
            ReferencePages.all().stream().map(ReferenceTest::withCachedSections).toList();

    static List<ReferencePage> pages() {
        return PAGES;
    }

    private static ReferencePage withCachedSections(ReferencePage page) {
        var sections = page.sections();
        return new ReferencePage(page.name(), page.description(), () -> sections);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void eachReferencePageInTheManualMatchesTheGeneratedMarkdown(ReferencePage page) {
        assertMatchesGolden(page.name() + ".md", page.markdown());
    }

    @Test
    void theIndexListsEveryPageAndTheDirectoryHasNoOtherPages() throws IOException {
        var rows =
                pages().stream()
                        .map(page ->
                                "| [%1$s](%1$s.md) | %2$s |\n"
                                        .formatted(page.name(), page.description()))
                        .collect(Collectors.joining());
        assertMatchesGolden(
                INDEX_FILE,
                "# Reference\n\n"
                        + "For the pages up to `scenarios`, `faultline help` followed by the page's"
                        + " name prints that page.\n"
                        + "It also explains a single command, fault or setting: `faultline help"
                        + " crash`.\n\n"
                        + "| Page | Content |\n"
                        + "|---|---|\n"
                        + rows
                        + "| [scale](scale.md) | measured simulation speed by cluster size |\n"
                        + "| [substitutes](substitutes.md) | answers of PostgreSQL and Redis beside"
                        + " those of their substitutes |\n"
                        + "| [linux](linux.md) | system calls, options and files of native"
                        + " programs, and how far each is simulated |\n"
                        + "| [docker](docker.md) | what a container observes, in Docker and in"
                        + " Faultline |\n"
                        + "| [launch](launch.md) | JVM options, Java agents and subprocesses of"
                        + " programs |\n"
                        + "| [actors](actors.md) | custom actors beside the built-in model |\n"
                        + "| [samples](samples.md) | encoding of samples in `runs.ndjson` |\n"
                        + "| [luciferase](luciferase.md) | Luciferase's targets and their"
                        + " measurements |\n");
        try (var files = Files.list(FOLDER)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.endsWith(".md"))
                    .containsAll(UNGENERATED_PAGES)
                    .filteredOn(name -> !UNGENERATED_PAGES.contains(name))
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(
                                            Stream.of(
                                                    INDEX_FILE,
                                                    SCALE_PAGE,
                                                    SUBSTITUTES_PAGE,
                                                    "linux.md"),
                                            pages().stream().map(page -> page.name() + ".md"))
                                    .toList());
        }
    }

    /// Whatever people can name has its meaning, and a setting also its type and its default.
    @ParameterizedTest
    @MethodSource("pages")
    void everyRowHasADescriptionAndEverySettingATypeAndDefault(ReferencePage page) {
        for (var section : page.sections()) {
            int range = section.columns().indexOf("Range");
            for (var row : section.rows()) {
                assertThat(row.getLast()).as("meaning of %s", rowLabel(section, row)).isNotBlank();
                if (range > 0) {
                    assertThat(row.subList(0, range))
                            .as("type and default of %s", rowLabel(section, row))
                            .allSatisfy(cell -> assertThat(cell).isNotBlank());
                }
            }
        }
    }

    private static String rowLabel(ReferenceSection section, List<String> row) {
        return section.title() + ": " + row.getFirst();
    }

    /// Else a link to the second one would lead to the first.
    @ParameterizedTest
    @MethodSource("pages")
    void noTwoSectionsHaveTheSameHeading(ReferencePage page) {
        assertThat(page.sections().stream().map(ReferenceSection::anchor)).doesNotHaveDuplicates();
    }

    private static void assertMatchesGolden(String name, String text) {
        var file = FOLDER.resolve(name);
        if (Golden.isWriting()) {
            Golden.write(file, text);
        }
        assertThat(file).as("write it with -Dgolden=write").exists();
        assertThat(Golden.read(file)).as("%s; rewrite with -Dgolden=write", file).isEqualTo(text);
    }
}
