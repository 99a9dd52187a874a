package io.faultline.scenario.search;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Probability;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.Lossy;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.search.GuidedResults.Step;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the page of a search says.
class SearchPageTest {

    private static final String REPLAY_COMMAND = "./faultline run '<b>&\"</script>.yaml'";

    @TempDir private Path folder;
    private int fileCount;

    @Test
    void failuresAreShownWithTheirFirstSeedAndHowToRepeatThem() throws IOException {
        var report = search("1..60", 2);
        var group = report.failureGroups().getFirst();
        assertThat(new SearchPage(report, Optional.empty(), Optional.empty()).html())
                .contains("<span class=\"word\">Failures</span> lossy")
                .contains(
                        group.getValue().count()
                                + " runs</span> <code>violated (safety): never suspicion-withdrawn,"
                                + " detected at the event status-changed</code>")
                .contains("First seen with seed <b>" + group.getValue().seed() + "</b>")
                .contains("--seed " + group.getValue().seed() + "</code>")
                .contains("faultline shrink ")
                .contains("<td class=\"no\">never</td>");
    }

    @Test
    void thePageBeginsWithWhatFailedAndFoldsTheRest() throws IOException {
        var report = search("1..20", 1);
        var page = new SearchPage(report, Optional.empty(), Optional.empty()).html();

        assertThat(page)
                .containsPattern(
                        inOrder(
                                "Violated: never suspicion-withdrawn",
                                "</header>",
                                "Failures</h2>",
                                "<details class=\"fold\" id=\"impact\">",
                                "<dt>Seeds</dt>"));
        assertThat(page + report.text()).doesNotContain("←");
        assertThat(report.json()).contains("never suspicion-withdrawn ← status-changed");
    }

    @Test
    void userSuppliedTextIsHtmlEscaped() throws IOException {
        var page = new SearchPage(search("1..5", 1), Optional.empty(), Optional.empty()).html();
        assertThat(page).contains("run '&lt;b&gt;&amp;&quot;&lt;/script&gt;.yaml'");
        assertThat(page.split("</script>", -1)).hasSize(2);
    }

    @Test
    void theReportDoesNotDependOnTheNumberOfThreads() throws IOException {
        assertThat(new SearchPage(search("1..60", 3), Optional.empty(), Optional.empty()).html())
                .isEqualTo(
                        new SearchPage(search("1..60", 1), Optional.empty(), Optional.empty())
                                .html());
    }

    /// As much is known after all seeds as the summary says, and every step is a seed that was run.
    @Test
    void discoveriesListEverySignatureAndCoverageItemOnceInRunOrder() throws IOException {
        var report = search("1..60", 2);
        var news = report.news();
        assertThat(news)
                .filteredOn(one -> !one.signature().isEmpty())
                .extracting(SearchDiscovery::signature)
                .containsExactlyInAnyOrderElementsOf(report.summary().groups().keySet());
        assertThat(news.stream().flatMap(one -> one.meetings().stream()))
                .hasSize(
                        report.summary().coverage().runs().values().stream()
                                .mapToInt(row -> row.size())
                                .sum())
                .doesNotHaveDuplicates();
        assertThat(news).extracting(SearchDiscovery::runs).isSorted().allMatch(runs -> runs <= 60);
    }

    @Test
    void aSearchWithoutCountedRunsIsShownAsInconclusive() throws IOException {
        var nothing = search(Seeds.parse("1..3").part(4, 4), 1);
        assertThat(new SearchPage(nothing, Optional.empty(), Optional.empty()).html())
                .contains("banner inconclusive")
                .contains("No run was counted: this search proves nothing.");
    }

    @Test
    void aFindingEndsInOneFullStop() throws IOException {
        var found = new TreeMap<String, SearchSummary.Seen>();
        found.put("a", new SearchSummary.Seen(1, 1, "main died: the log is empty."));
        found.put("b", new SearchSummary.Seen(1, 2, "a client stalled"));
        assertThat(
                        new SearchPage(
                                        reportWith(found, Optional.empty()),
                                        Optional.empty(),
                                        Optional.empty())
                                .html())
                .contains("the log is empty.<details>", "a client stalled.<details>");
    }

    @Test
    void theCoverageCurveSpansThePage() throws IOException {
        var growth = List.of(new Step(1, 171), new Step(4, 180), new Step(19, 196));
        var guided =
                Optional.of(
                        new GuidedResults(
                                growth,
                                Map.of(),
                                new TrialTable(List.of(), Optional.empty()),
                                Map.of(),
                                Optional.empty()));
        assertThat(
                        new SearchPage(
                                        reportWith(new TreeMap<>(), guided),
                                        Optional.empty(),
                                        Optional.empty())
                                .html())
                .contains("viewBox=\"0 0 1040 300\" aria-label=\"Features covered")
                .doesNotContain("<div class=\"grid\"><figure class=\"card\"><figcaption><p>196");
    }

    private SearchReport reportWith(
            SortedMap<String, SearchSummary.Seen> found, Optional<GuidedResults> guided)
            throws IOException {
        var report = search("1..20", 1);
        var all = report.summary();
        var summary =
                new SearchSummary(
                        all.exitCodes(),
                        new TreeMap<>(),
                        found,
                        all.hints(),
                        all.safetyOnly(),
                        all.coverage(),
                        all.metrics(),
                        all.vacuous(),
                        all.twice(),
                        all.fingerprints(),
                        all.assertions());
        return new SearchReport(
                report.plan(),
                summary,
                report.news(),
                report.ending(),
                report.version(),
                report.shrunk(),
                report.failingSeeds(),
                report.baseline(),
                guided,
                report.causes(),
                false,
                OutsideEvents.NONE,
                List.of());
    }

    private SearchReport search(String seeds, int threads) throws IOException {
        return search(Seeds.parse(seeds), threads);
    }

    private SearchReport search(Seeds seeds, int threads) throws IOException {
        var plan =
                new Search.Plan(
                        Lossy.scenario(),
                        List.of(),
                        REPLAY_COMMAND,
                        seeds,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        new Probability(0),
                        Optional.empty(),
                        Strategy.RANDOM);
        try (var log = RunLog.open(folder.resolve(fileCount++ + ".ndjson"))) {
            var search = Lossy.search(plan);
            var ending =
                    new Campaign(search, log, new LocalEngine(threads), Optional.empty()).run();
            return new SearchReport(search, ending, "test");
        }
    }
}
