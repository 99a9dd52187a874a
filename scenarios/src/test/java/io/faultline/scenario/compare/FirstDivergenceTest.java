package io.faultline.scenario.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.compare.StoredTimeline.Event;

import org.junit.jupiter.api.Test;

/// Where two runs go apart, by what their pages tell.
class FirstDivergenceTest {

    /// Three sentences, the last of which is said so often that some are left out.
    private static StoredTimeline storedTimeline(String log, String leftOut) {
        return StoredTimeline.read(
                """
                {"end": 9000, "rows": [], "events": {
                  "topics": ["fault", "status"],
                  "sentences": [0, "node n\\u0001 crashes", 1, "P\\u0001 is suspected", 1, "again \\u0001"],
                  "actors": ["faults", "coordinator"],
                  "log": "%s", "leftOut": [%s]}}
                """
                        .formatted(log, leftOut));
    }

    @Test
    void theFirstDifferingEventIsReported() {
        var before = storedTimeline("5 a 0 0 0 12\\n1 a 1 1 1 12\\n", "");
        var after = storedTimeline("5 a 0 0 0 12\\n1 b 1 1 1 12\\n", "");

        var fork = FirstDivergence.of(before, after);
        assertThat(fork.commonPrefixLength()).isEqualTo(1);
        assertThat(fork.baseEvents())
                .containsExactly(
                        new Event(6, 20, "P12 is suspected", "P… is suspected", "coordinator"));
        assertThat(fork.newEvents()).extracting(Event::timeNanos).containsExactly(21L);
        assertThat(FirstDivergence.of(before, before).isIdentical()).isTrue();
    }

    @Test
    void eventsOmittedFromAShortenedReportAreNotADivergence() {
        var whole = storedTimeline("5 a 0 0 0 12\\n1 a 2 1 0 1\\n", "");
        var shortened = storedTimeline("5 a 0 0 0 12\\n", "1, \"again …\"");

        assertThat(FirstDivergence.of(whole, shortened).isIdentical()).isTrue();
        assertThat(FirstDivergence.of(whole, storedTimeline("5 a 0 0 0 12\\n", "")).baseEvents())
                .hasSize(1);
    }
}
