package io.faultline.report.page;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.cluster.NetworkPartitionState.Way;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.FaultTarget;
import io.faultline.model.fault.RoleRule;
import io.faultline.model.fault.Roles;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.model.observation.SocketObserved.Failure;
import io.faultline.report.Browser;
import io.faultline.report.ProgramTrace;
import io.faultline.report.Tab;
import io.faultline.report.TraceBuilder;
import io.faultline.report.html.SynchronizedTimelines;
import io.faultline.report.program.HangDumps;
import io.faultline.report.program.HostStacks;
import io.faultline.report.program.HostStacks.Host;
import io.faultline.report.program.HostStacks.Stack;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The HTML report of a run of programs.
class ProgramReportTest {

    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final String DURABILITY_CHECK = "no-acknowledged-write-lost";

    @TempDir private Path directory;

    private String renderReport(ProgramTrace trace) throws IOException {
        return Files.readString(trace.writeReport(directory));
    }

    @Test
    void lanesShowStatesRolesFaultsCutsAndFailedCalls() throws IOException {
        var leader = new RoleRule(Optional.of(2888), Optional.empty(), Optional.empty());
        var sides = List.of(List.of(A), List.of(B));
        var trace =
                new ProgramTrace("a", "b")
                        .with(new Roles(Map.of("leader", leader)))
                        .observeAt(1000, "a", new PortOpened(2888))
                        .outage(2000, "kill", "a")
                        .outage(3000, "crash", "b")
                        .observeAt(4000, "b", new NodePaused(B))
                        .observeAt(5000, "b", new NodeResumed(B))
                        .injectFault(6000, "slow-disk", "", new FaultTarget.Hosts(List.of("b")))
                        .injectFault(
                                7000,
                                "network-split",
                                "one-way",
                                new FaultTarget.NetworkPartition())
                        .with(
                                new NetworkPartitionState(
                                        TraceBuilder.time(7000), sides, List.of(new Way(0, 1))))
                        .print(8000, "a", "call 1: write x 1")
                        .observeAt(
                                8500, "network of a", new ConnectionFailed(A, B, 80, Failure.RESET))
                        .print(9000, "a", "call 1 has no answer");

        assertThat(renderReport(trace))
                .contains(
                        "a: leader, 1.000s to 2.000s",
                        "a: killed, 2.000s to 2.100s",
                        "b: crashed, 3.000s to 3.100s",
                        "b: paused, 4.000s to 5.000s",
                        "b: up, 5.000s to 60.000s",
                        "fault 2: slow-disk of b, 6.000s to 60.000s",
                        "fault 3: one-way network-split (a | b)",
                        "a cannot reach b, 7.000s to 60.000s",
                        "call 1: write x 1; at 8.000s, failed, outcome unknown, 1.000s",
                        "8.500s a: connection with b (port 80) reset")
                .doesNotContain("b cannot reach a", "b: leader");
    }

    @Test
    void onlyACompletePartitionIsPrintedAsThreeSides() throws IOException {
        assertThat(reportWithCuts(new Way(0, 1), new Way(0, 2), new Way(1, 2)))
                .contains("fault 0: split (a | b | c)");
        assertThat(reportWithCuts(new Way(0, 1)))
                .contains("fault 0: split (a | b; c reaches both)");
        assertThat(reportWithCuts(new Way(0, 1), new Way(1, 2)))
                .contains("fault 0: split (a | b; b | c)");
    }

    /// Each of the hosts `a`, `b` and `c` is a side, and each cut closes both directions.
    private String reportWithCuts(Way... cuts) throws IOException {
        var sides = List.of(List.of(A), List.of(B), List.of(new NodeId("c")));
        var closed =
                Stream.of(cuts).flatMap(it -> Stream.of(it, new Way(it.to(), it.from()))).toList();
        return renderReport(
                new ProgramTrace("a", "b", "c")
                        .injectFault(1000, "split", "", new FaultTarget.NetworkPartition())
                        .with(new NetworkPartitionState(TraceBuilder.time(1000), sides, closed)));
    }

    @Test
    void anInstantaneousFaultIsNotDrawnAsLasting() throws IOException {
        var trace =
                ProgramTrace.withDuplicatedWrite()
                        .injectFault(
                                50_000, "connection-reset", "", new FaultTarget.NetworkPartition());

        assertThat(renderReport(trace))
                .contains("connection-reset")
                .doesNotContain("50.000s to 60.000s");
    }

    @Test
    void theReportContainsLogLinesOfEveryLevelAndExtractableTimelineData() throws IOException {
        var report = renderReport(ProgramTrace.withDuplicatedWrite().applyCheck(DURABILITY_CHECK));

        assertThat(report)
                .contains("DEBUG stored order-15", "INFO stored <mark>order-1</mark>.")
                .doesNotContain("Omitted", "shard");
        assertThat(SynchronizedTimelines.extractData(report)).isPresent();
    }

    @Test
    void programOutputIsHtmlEscaped() throws IOException {
        var value = "</script><img/src=x>";
        var trace =
                new ProgramTrace("a")
                        .print(1, "a", "call 1: add s " + value)
                        .print(2, "a", "call 1 returned")
                        .print(3, "a", "ERROR " + value + " %s \u0007")
                        .addViolation("no printed");

        assertThat(renderReport(trace))
                .contains("<mark>&lt;/script&gt;&lt;img/src=x&gt;</mark> %s \\u0007")
                .doesNotContain("<img", "\u0007");
    }

    @Test
    void aViolationOfSafetyBeginsWithItsWitness() throws IOException {
        assertThat(
                        Files.readString(
                                ProgramTrace.withDuplicatedWrite()
                                        .applyCheck(DURABILITY_CHECK)
                                        .writeReport(directory)))
                .containsPattern(
                        inOrder(
                                "<h2 id=\"witness\"",
                                "<h2 id=\"when\"",
                                "<details class=\"fold\" id=\"output\""));
    }

    @Test
    void aLongRunStaysUnderFiveMegabytesAndKeepsItsWitness() throws IOException {
        var trace = ProgramTrace.withDuplicatedWrite().applyCheck(DURABILITY_CHECK);
        var noise = "WARN " + "\"".repeat(400);
        for (int i = 10; i < 6000; i++) {
            trace.print(50_000 + i, "client", "call " + i + ": write x " + i)
                    .print(50_000 + i, "a", noise)
                    .print(50_000.5 + i, "client", "call " + i + " returned");
        }
        var file = trace.writeReport(directory);

        assertThat(Files.size(file)).isLessThan(5_000_000);
        assertThat(Files.readString(file))
                .contains("<b>b</b><span>INFO stored <mark>order-1</mark>.", "Omitted: ")
                .contains("of more than 320 characters", "marks of the same kind are merged");
    }

    @Test
    void hugeStacksAreEscapedAndKeepTheReportUnderFiveMegabytes() throws IOException {
        var frames = Collections.nCopies(70, "at <img>" + "\"".repeat(400));
        var trace = new ProgramTrace("a");
        var stacks = new ArrayList<Stack>();
        for (int i = 0; i < 60; i++) {
            trace.observeAt(1, "a", new ThreadDeadlock("'x' and 'y'", String.join("\n", frames)));
            stacks.add(Stack.of("<img>", Thread.State.WAITING, frames.subList(i, 70)));
        }
        var dump =
                HostStacks.withGroupedStacks(
                        TraceBuilder.time(2), List.of(new Host("a", "up", stacks, 0)));
        trace.with(new HangDumps(Optional.empty(), Optional.empty(), Optional.of(dump)));
        for (int i = 0; i < 5; i++) {
            trace.addViolation("printed " + i, "none", OptionalInt.empty());
        }
        var file = trace.writeReport(directory);

        assertThat(Files.size(file)).isLessThan(5_000_000);
        assertThat(Files.readString(file))
                .contains("&quot;&lt;img&gt;&quot;: WAITING", "threads; <code>replay --dump-at")
                .doesNotContain("<img");
    }

    @Test
    void aHugeExceptionMessageIsShortened() throws IOException {
        var message = "\"".repeat(900_000);
        var trace =
                new ProgramTrace("a")
                        .observeAt(
                                1,
                                "a",
                                new UncaughtException("main", message, "\tat A.main(A.java:1)"))
                        .addViolation("never uncaught-exception", message, OptionalInt.of(1));

        assertThat(renderReport(trace))
                .hasSizeLessThan(5_000_000)
                .contains("at A.main(A.java:1)", "Omitted: 1 stack trace");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void theLogViewRespondsToFiltersAndTimelineSelection() throws IOException {
        var file =
                ProgramTrace.withDuplicatedWrite()
                        .applyCheck(DURABILITY_CHECK)
                        .writeReport(directory);
        try (var browser = Browser.start()) {
            for (int width : List.of(1440, 390)) {
                try (var tab = browser.open(file, width, width == 390)) {
                    assertThat(tab.clippedElements()).isEmpty();
                    tab.click(".axis > svg");
                    assertThat(visibleLogLines(tab, ".current"))
                            .containsExactly("call 3: list orders a");
                    tab.drag(".axis > svg", 0.7, 0.9);
                    assertThat(visibleLogLines(tab, "")).hasSize(2);
                    tab.click(".evidence time a");
                    assertThat(visibleLogLines(tab, ".current"))
                            .containsExactly("WARN retry 1 took 200 ms");
                    selectOption(tab, "host", "b");
                    assertThat(visibleLogLines(tab, "")).hasSize(4);
                    selectOption(tab, "level", "2");
                    assertThat(visibleLogLines(tab, "")).hasSize(2);
                    selectOption(tab, "text", "RETRY 2");
                    assertThat(visibleLogLines(tab, "")).containsExactly("WARN retry 2 took 31 ms");
                    assertThat(tab.consoleErrors()).isEmpty();
                    assertThat(tab.requestedUrls()).isEmpty();
                }
            }
        }
    }

    private static void selectOption(Tab tab, String id, String value) {
        tab.evaluate(
                ("{ const e = document.getElementById('%s'); e.value = '%s';"
                                + " e.dispatchEvent(new Event('input')) }")
                        .formatted(id, value));
    }

    private static List<String> visibleLogLines(Tab tab, String selector) {
        var script =
                "Array.from(document.querySelectorAll('#log > div%s:not([hidden]) > span'),"
                        + " it => it.textContent).join('\\n')";
        return tab.evaluate(script.formatted(selector)).stringValue().lines().toList();
    }
}
