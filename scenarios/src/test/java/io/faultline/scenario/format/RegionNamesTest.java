package io.faultline.scenario.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.HistogramLogs;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Regions are called as their providers call them, and files saved as editors save them.
class RegionNamesTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v1
            name: region-names
            topology:
              partitions: 6
              regions: ["Washington DC", "Dallas, TX", "=1+1", "Zürich: 1"]
              network: { latency: 1ms }
            protocol: { detector: { kind: heartbeat-timeout, suspect: 2s, failure: 4s } }
            phases: { chaos: 30s, quiet: 10s }
            faults: [{ at: 5s, crash: { partitions: [%s] } }]
            thresholds: { "detection.latency{region:%s,during:chaos}": ["p99<8s"] }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"P0|Washington DC", "P2|Dallas, TX", "P3|=1+1", "P5|Zürich: 1"})
    void aThresholdMayNameARegionWithSpecialCharacters(
            String partition, String region, @TempDir Path folder) throws IOException {
        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(new Source("x", SCENARIO.formatted(partition, region)), Map.of());
        var result = Run.of(scenario, "", "").result();
        var parts = result.parts().get("detection.latency");
        assertThat(parts).hasSize(1);
        assertThat(parts.firstEntry().getValue().count()).isEqualTo(1);

        var log = new HistogramLogs().write(result, folder).resolve("detection.latency.hlog");
        try (var reader = new HistogramLogReader(log.toFile())) {
            var whole = (Histogram) reader.nextIntervalHistogram();
            var part = (Histogram) reader.nextIntervalHistogram();
            assertThat(whole.getTotalCount()).isEqualTo(1);
            assertThat(part).as("the part with its tag").isNotNull();
            assertThat(part.getTotalCount()).isEqualTo(1);
            assertThat(part.getTag()).contains("region:" + region.substring(0, 4));
        }
    }

    @Test
    void aScenarioMayBeInAnyEncodingThatItsByteOrderMarkStates(@TempDir Path folder)
            throws IOException {
        var text = SCENARIO.formatted("P0", "Zürich: 1");
        var expected = new ScenarioParser().parse(new Source("x", text), Map.of());
        for (var encoding : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"}) {
            var file = folder.resolve("scenario.yaml");
            Files.writeString(
                    file, "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(encoding));
            assertThat(new ScenarioParser().parse(file)).isEqualTo(expected);
        }
    }
}
