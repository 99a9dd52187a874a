package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.program.EvidenceText;
import io.faultline.scenario.campaign.Signature;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The exit code, signature, summary and evidence of each scenario in `pinned` are those in the
/// text file beside it. `-Dgolden=write` rewrites these files.
class PinnedProgramsTest {

    private static final Path PINNED = Path.of("src/test/resources/pinned");
    private static final String YAML = ".yaml";
    private static final int EVIDENCE_LINES = 4;

    static List<String> names() throws IOException {
        try (var files = Files.list(PINNED)) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.endsWith(YAML))
                    .map(it -> it.substring(0, it.length() - YAML.length()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void aRunOfProgramsKeepsItsResult(String name) {
        var source = Source.of(PINNED.resolve(name + YAML));
        var scenario = new ScenarioParser(Judge.VOCABULARY).parse(source, Map.of());
        var result = describe(Run.of(scenario, "replay", "test"));
        var pin = PINNED.resolve(name + ".txt");
        if (Golden.isWriting()) {
            Golden.write(pin, result);
        }

        assertThat(result).isEqualTo(Golden.read(pin));
    }

    private static String describe(Run run) {
        var lines = new ArrayList<String>();
        lines.add("exit code: " + run.result().verdict().exitCode());
        lines.add(("signature: " + Signature.of(run)).strip());
        lines.add("");
        lines.addAll(run.summary().lines().toList());
        for (var evidence : run.result().evidence()) {
            lines.addAll(List.of("", "evidence for " + evidence.check()));
            lines.addAll(EvidenceText.lines(evidence, EVIDENCE_LINES));
        }
        lines.removeIf(PinnedProgramsTest::dependsOnTheJdk);
        return String.join("\n", lines).replaceAll("\\.java:\\d+", ".java") + "\n";
    }

    /// The fingerprint, the number of events and its stack frames change with the code of the JDK.
    private static boolean dependsOnTheJdk(String line) {
        return line.contains(", fingerprint ")
                || line.contains(" of virtual time (")
                || line.contains("at java.base/");
    }
}
