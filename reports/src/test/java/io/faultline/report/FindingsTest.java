package io.faultline.report;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.suspected;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.Queued;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.Finding.Certainty;
import io.faultline.report.diagnosis.QuorumLoss;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Watched;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What was found is in all that is written of a run.
class FindingsTest {

    private static final Finding LOSS =
            new Finding(
                    "quorum-loss",
                    "permanent",
                    Certainty.FOUND,
                    TraceBuilder.time(100),
                    TraceBuilder.time(5000),
                    1,
                    "for 4.900s no majority was up & together",
                    new QuorumLoss.Gap(
                            List.of(1, 2), Optional.empty(), 1, 2, List.of(), List.of(P0, P1)));

    @TempDir Path folder;

    private static Result result(List<Finding> findings) {
        var trace =
                new TraceBuilder()
                        .at(100, suspected(P0, StatusReason.HEARTBEAT_MISS))
                        .at(200, failed(P0, StatusReason.HEARTBEAT_MISS))
                        .at(300, new Queued(P0, 1))
                        .build();
        return Results.of(
                "found",
                1,
                "0".repeat(64),
                new Outcome(Outcome.Ending.END_TIME, TraceBuilder.time(5000), 9),
                TraceBuilder.chaosUntil(new SimTime(5_000_000_000L)),
                trace,
                List.of(),
                findings,
                IntStream.range(0, 30)
                        .mapToObj(i ->
                                Judgement.held(
                                        CheckKind.INVARIANT.idWithKey("safe " + i),
                                        Concern.SAFETY,
                                        "fine",
                                        Watched.throughout(1, "observation")))
                        .toList(),
                "faultline run found --seed 1",
                "0.1.0");
    }

    private static List<String> summary(List<Finding> findings) throws IOException {
        var out = new StringBuilder();
        new TextSummary(false).print(result(findings), out);
        return out.toString().lines().toList();
    }

    @Test
    void theSummaryHasIt() throws IOException {
        assertThat(summary(List.of(LOSS)))
                .contains(
                        "  found  from 0.100s: for 4.900s no majority was up & together",
                        "         to fail on it: never: [\"quorum-loss{permanent}\"]   to accept"
                                + " it: tolerates: [\"quorum-loss{permanent}\"]");
    }

    @Test
    void theSummaryStaysOnOneScreen() throws IOException {
        var many = Collections.nCopies(9, LOSS);
        assertThat(summary(many))
                .hasSizeLessThanOrEqualTo(TextSummary.MAX_LINES)
                .contains(
                        "  found  from 0.100s: for 4.900s no majority was up & together (and 8"
                                + " more)");
    }

    @Test
    void aRunInWhichNothingWasFoundSaysNothingOfIt() throws IOException {
        assertThat(summary(List.of())).noneMatch(line -> line.contains("found  "));
        assertThat(Files.readString(new HtmlReport().write(result(List.of()), folder)))
                .doesNotContain(">Findings<");
    }

    @Test
    void thePageHasItWithItsCertificate() throws IOException {
        assertThat(Files.readString(new HtmlReport().write(result(List.of(LOSS)), folder)))
                .contains(">Findings<")
                .contains("<code>quorum-loss{permanent}</code>")
                .contains("for 4.900s no majority was up &amp; together.")
                .contains("Certificate: gap")
                .contains("<td>The largest connected set is not a majority</td>");
    }

    @Test
    void thePageSaysOfASetWhoIsInItAndListsWhatWasFound() throws IOException {
        assertThat(Files.readString(new HtmlReport().write(result(List.of(LOSS, LOSS)), folder)))
                .containsOnlyOnce("<code>quorum-loss{permanent}</code>")
                .contains("<li>Crashed permanently: P0 P1</li>")
                .contains("data-finding=\"1\">From 0.100s", "data-finding=\"2\">From 0.100s")
                .contains("Certificate: gap, 2 facts");
    }

    @Test
    void thePageShowsOnlyTheFirstOfVeryManyFindingsOfAKind() throws IOException {
        var many = Collections.nCopies(30, LOSS);
        assertThat(Files.readString(new HtmlReport().write(result(many), folder)))
                .contains("id=\"finding-12\"", "<p>… and 18 more.</p>")
                .doesNotContain("id=\"finding-13\"");
    }

    @Test
    void theFileForMachinesHasTheWholeCertificate() throws IOException {
        var json = Files.readString(new JsonResult().write(result(List.of(LOSS)), folder));
        assertThat(json.replaceAll("\\s+", ""))
                .contains(
                        "\"findings\":[{\"diagnosis\":\"quorum-loss\",\"subtype\":\"permanent\","
                                + "\"certainty\":\"found\",\"from\":100000000,\"to\":5000000000,"
                                + "\"witness\":1,",
                        "\"certificate\":{\"kind\":\"gap\",\"what\":{\"gone\":[1,2],\"back\":null,"
                            + "\"least\":1,\"needed\":2,\"wiped\":[],\"crashed\":[\"P0\",\"P1\"]}}}]");
    }
}
