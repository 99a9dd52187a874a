package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Lossy;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.search.SearchSummary.Group;
import io.faultline.scenario.search.SearchSummary.Seen;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

class SearchHeadlineTest {

    private final TreeMap<Integer, Long> exitCodes = new TreeMap<>(Map.of(0, 5L));
    private final TreeMap<String, Group> groups = new TreeMap<>();
    private final TreeMap<String, Seen> found = new TreeMap<>();

    @Test
    void aCleanSearchWithoutFindingsGivesNoReason() {
        assertThat(headline()).isEqualTo("CLEAN  lossy");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    1  | FAILURES  lossy: seed 7 violates 'check': finding
                    3  | FAILURES  lossy: seed 7 violates 'check': finding
                    4  | FAILURES  lossy: seed 7 violates 'check': finding
                    2  | INCONCLUSIVE  lossy: seed 7 is inconclusive on 'check': finding
                    5  | FAILURES  lossy: finding
                    70 | FAILURES  lossy: seed 7 ended with an error: finding
                    """)
    void onlyAViolationIsCalledOne(int exitCode, String expected) {
        addGroup(1, exitCode, 7, "check", "finding");

        assertThat(headline()).isEqualTo(expected);
    }

    @Test
    void theMostSevereFailureComesBeforeMoreFrequentOnes() {
        addGroup(9, 2, 1, "completed", "the limit was reached");
        addGroup(4, 3, 2, "eventually programs-up", "db exited");
        addGroup(1, 1, 3, "exactly-once", "a write was lost");
        found.put("standstill", new Seen(20, 1, "nothing happens"));

        assertThat(headline())
                .isEqualTo(
                        "FAILURES  lossy: seed 3 violates 'exactly-once': a write was lost; also"
                                + " violated: 'eventually programs-up'");
    }

    @Test
    void aSearchWithAFindingAboutDataIsNotClean() {
        found.put("uncaught-exception", new Seen(5, 1, "api has an uncaught exception"));
        assertThat(headline())
                .isEqualTo(
                        "CLEAN  lossy: no check failed, but the search found uncaught-exception");
        found.put("half-done POST /orders", new Seen(1, 2, "effects are missing"));

        assertThat(headline())
                .isEqualTo(
                        "FINDINGS  lossy: no check failed, but the search found half-done POST"
                                + " /orders and 1 other finding");
    }

    @Test
    void aLongFindingWithControlCharactersStaysOneShortLine() {
        addGroup(1, 1, 7, "check", "first\n\u001b[2Jsecond " + "word ".repeat(1000));

        assertThat(headline())
                .hasLineCount(1)
                .doesNotContain("\u001b")
                .hasSizeLessThan(200)
                .endsWith("word …");
    }

    @Test
    void aRunThatIsAllowedToBeVacuousIsNotBlamedForAnInconclusiveSearch() {
        addGroup(9, 2, 1, "faults took effect", "0 of 1");
        addGroup(1, 2, 2, "run timeout", "did not finish");
        var report =
                RecordCopier.in(
                        report(), "summary", RecordCopier.in(report().summary(), "vacuous", 9L));

        assertThat(new SearchHeadline(report.concludedWith(true, OutsideEvents.NONE)).text())
                .isEqualTo(
                        "INCONCLUSIVE  lossy: --allow-vacuous accepts only 9 of 10 inconclusive"
                                + " runs");
    }

    @Test
    void aSafetyViolationWithoutFaultsComesBeforeTheLivenessViolationOfASeed() {
        addGroup(1, 3, 7, "eventually programs-up", "db exited");
        var baseline = new BaselineFailure(Lossy.scenario(), "a write was lost", true);
        var report = RecordCopier.in(report(), "baseline", Optional.of(baseline));

        assertThat(report.exitCode()).isOne();
        assertThat(new SearchHeadline(report).text())
                .isEqualTo("FAILURES  lossy: without faults, a write was lost");
    }

    private void addGroup(long count, int exitCode, long seed, String check, String finding) {
        var findings = new LinkedHashMap<>(Map.of(check, finding));
        exitCodes.merge(exitCode, count, Long::sum);
        groups.put(check, new Group(count, exitCode, seed, RunRecord.NOTHING, findings, 0));
    }

    private String headline() {
        return new SearchHeadline(report()).text();
    }

    private SearchReport report() {
        var search = Lossy.search(Lossy.plan("1..40"));
        var summary =
                RecordCopier.in(
                        search.summary(), "exitCodes", exitCodes, "groups", groups, "found", found);
        var report = new SearchReport(search, Campaign.Ending.ALL, "test");
        return RecordCopier.in(report, "summary", summary);
    }
}
