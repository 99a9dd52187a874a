package io.faultline.report.diagnosis;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.P2;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.span;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.time;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.ByAuthority;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.LockReleased;
import io.faultline.model.observation.Observed.LockReserved;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.OwnObservation;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PauseTimedOut;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Queued;
import io.faultline.model.observation.Observed.Quiesced;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.RetryScheduled;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.Result;
import io.faultline.report.Results;
import io.faultline.report.TextSummary;
import io.faultline.report.TraceBuilder;
import io.faultline.report.chart.Figure;
import io.faultline.report.course.Authority;
import io.faultline.report.course.Course;
import io.faultline.report.goal.Aftermath;
import io.faultline.report.goal.Goal;
import io.faultline.report.invariant.InvariantJudge;
import io.faultline.report.invariant.Invariants;
import io.faultline.report.metric.Frame;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tag;
import io.faultline.report.metric.TagFilter;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.timeline.Phases;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Occurrence;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Two controllers with a mandate each judge the same partitions, and contradict each other.
class AuthorityTest {

    private static final PartitionId P3 = new PartitionId(3);
    private static final NodeId N3 = new NodeId("n3");
    private static final Phases PHASES =
            new Phases(time(0), time(10_000), time(10_000), time(10_000));
    private static final Frame FRAME =
            new Frame(PHASES, node -> new Location("eu", "z", node.name()));

    private static final Trace BOTH_CONTROLLERS_TRACE = traceWithControllers(Set.of("A", "B"));

    /// Something that means nothing, in the place of what a controller would have observed.
    private record Silence() implements OwnObservation {}

    private record Step(double millis, String actor, Observation... observations) {}

    private static final class Steps {
        final List<Step> steps = new ArrayList<>();

        void by(String actor, double millis, Observation... observations) {
            steps.add(new Step(millis, actor, observations));
        }
    }

    /// P3 is down from 1 s to 6 s, and P2, of which only B notices it, for half a second.
    ///
    /// @param speaking the controllers that observe something; the others only leave gaps
    private static Trace traceWithControllers(Set<String> speaking) {
        var steps = new Steps();
        steps.by("truth", 0, new BucketPlaced(0, P3, List.of(P1), 10));
        steps.by("A", 0, new MandateTaken("A", 1));
        steps.by("B", 0, new MandateTaken("B", 2));
        steps.by("truth", 1_000, TraceBuilder.injection(0, "crash", "", List.of(P3)));
        steps.by("truth", 1_000, new NodeCrashed(N3), new PartitionDown(P3, DownCause.CRASHED));
        addControllerSteps("A", 0, steps);
        addControllerSteps("B", 130, steps);
        steps.by("truth", 6_000, new FaultHealed(0, "crash", 1), new PartitionUp(P3));
        steps.by("B", 3_060, suspected(P2, StatusReason.HEARTBEAT_MISS));
        steps.by("B", 5_450, trusted(P2));
        steps.by("B", 5_500, new Queued(P2, 2));
        steps.by("B", 8_000, new AttemptFinished(P2, 1, false, false));
        steps.by("truth", 8_100, TraceBuilder.injection(1, "pause", "", List.of(P2)));
        steps.by("truth", 8_100, new PartitionDown(P2, DownCause.PAUSED));
        steps.by("B", 8_200, suspected(P2, StatusReason.HEARTBEAT_MISS));
        steps.by("B", 8_300, failed(P2, StatusReason.HEARTBEAT_MISS));
        steps.by("truth", 8_600, new FaultHealed(1, "pause", 1), new PartitionUp(P2));
        steps.steps.sort(Comparator.comparing(Step::millis));

        var trace = new TraceBuilder().place(5);
        for (var step : steps.steps) {
            boolean speaks =
                    step.actor().equals("truth")
                            || speaking.stream().anyMatch(who -> step.actor().endsWith(who));
            var gaps =
                    Stream.of(step.observations())
                            .map(_ -> new Silence())
                            .toArray(Observation[]::new);
            trace.by(step.actor(), step.millis(), speaks ? step.observations() : gaps);
        }
        return trace.by("truth", 10_000, new Silence()).build();
    }

    /// One failure that is right and one that is not, a recovery that succeeds at its second
    /// attempt and one that is put off.
    private static void addControllerSteps(String who, double late, Steps steps) {
        steps.by(who, 1_500 + late, suspected(P3, StatusReason.HEARTBEAT_MISS));
        steps.by(who, 2_000 + late, failed(P3, StatusReason.HEARTBEAT_MISS));
        steps.by(who, 2_000 + late, new QuorumJudged(P3, 1, 4, 0, 5), new LockReserved(P3));
        steps.by(who, 2_000 + late, new RecoveryHeldBack(P3, Brake.CLUSTER));
        steps.by(who, 2_100 + late, new BucketAssigned(0, 1, P1, List.of()));
        steps.by(who, 2_200 + late, new LockGranted(P3, span(200 + late)), new Paused());
        steps.by(who, 2_300 + late, new Quiesced(span(100 + late)));
        steps.by(who, 2_300 + late, new PhaseEntered(P3, RecoveryPhase.DETECTING, 1));
        steps.by(who, 2_600 + 2 * late, new PhaseEntered(P3, RecoveryPhase.FAILED, 1));
        steps.by(who, 2_600 + 2 * late, new AttemptFinished(P3, 1, false, false));
        steps.by(who, 2_600 + 2 * late, new LockReleased(P3), new Resumed(span(400 + late)));
        steps.by(who, 2_600 + 2 * late, new RetryScheduled(P3, 1, span(3_900)));

        steps.by(who, 3_000 + late, suspected(P1, StatusReason.HEARTBEAT_MISS));
        steps.by(who, 3_200 + 2 * late, trusted(P1));
        steps.by(who, 5_000 + late, suspected(P1, StatusReason.HEARTBEAT_MISS));
        steps.by(who, 5_300 + late, failed(P1, StatusReason.HEARTBEAT_MISS));
        steps.by(who, 5_300 + late, new QuorumJudged(P1, 3, 2, 1, 5), new QuorumLost(2, 5));
        steps.by(who, 5_300 + late, new Escalated(P1, EscalationCause.QUORUM_LOST));
        steps.by(who, 5_400 + late, new Queued(P1, 1));

        steps.by(who, 6_000 - late, new BucketAssigned(0, 2, P1, List.of(P2)));
        steps.by(who, 6_500 + late, new LockReserved(P3));
        steps.by(who, 6_500 + late, new LockGranted(P3, span(late)), new Paused());
        steps.by(who, 6_600 + late, new PauseTimedOut(1));
        double phase = 6_600 + late;
        for (var next :
                List.of(
                        RecoveryPhase.DETECTING,
                        RecoveryPhase.REDISTRIBUTING,
                        RecoveryPhase.REBALANCING,
                        RecoveryPhase.VALIDATING,
                        RecoveryPhase.COMPLETE)) {
            steps.by("recovery of P3 by " + who, phase, new PhaseEntered(P3, next, 2));
            phase += 100 + late;
        }
        steps.by(who, 7_800 + late, new AttemptFinished(P3, 2, true, true));
        steps.by(who, 7_800 + late, healed(P3, StatusReason.RECOVERED));
        steps.by(who, 7_800 + late, new LockReleased(P3), new Resumed(span(1_300)));
    }

    private static Trace singleControllerTrace(String who) {
        return traceWithControllers(Set.of(who));
    }

    static List<Metric> metricsOfAuthorities() {
        return Metric.all().stream().filter(metric -> metric.tags().contains(Tag.BY)).toList();
    }

    /// Samples have no equality of their own.
    private static String comparableForm(Measurement measurement) {
        return measurement instanceof Samples samples
                ? HexFormat.of().formatHex(samples.encode())
                : measurement.toString();
    }

    @ParameterizedTest
    @MethodSource("metricsOfAuthorities")
    void aMetricOfOneControllerIgnoresTheOtherControllers(Metric metric) {
        for (var who : List.of("A", "B")) {
            var by = new Part(metric, Map.of(Tag.BY, who));

            assertThat(by.name()).isEqualTo(metric.key() + "{by:" + who + "}");
            assertThat(comparableForm(TraceBuilder.measure(by, BOTH_CONTROLLERS_TRACE, FRAME)))
                    .isEqualTo(comparableForm(metric.of(singleControllerTrace(who))));
        }
        assertThat(comparableForm(metric.of(BOTH_CONTROLLERS_TRACE)))
                .as("B took the mandate last")
                .isEqualTo(comparableForm(metric.of(singleControllerTrace("B"))));
    }

    /// What metrics would find if they read the beliefs of both as those of one.
    @ParameterizedTest
    @MethodSource("metricsOfAuthorities")
    void mixingTheViewsOfControllersWouldChangeAMetric(Metric metric) {
        var alone = singleControllerTrace("A");

        var mixed = new Course(BOTH_CONTROLLERS_TRACE);
        var found = metric.measure(TagFilter.all(mixed));
        mixed.read();

        assertThat(comparableForm(found.get())).isNotEqualTo(comparableForm(metric.of(alone)));
    }

    @Test
    void measuringAllMetricsUsesTheViewOfTheActiveController() {
        var alone = Metric.measure(singleControllerTrace("B"));

        Metric.measure(BOTH_CONTROLLERS_TRACE)
                .forEach((name, found) ->
                        assertThat(comparableForm(found))
                                .as(name)
                                .isEqualTo(comparableForm(alone.get(name))));
    }

    private static List<Judgement> evaluate(Trace trace) {
        return InvariantJudge.judgeAll(trace, Story.circumstances(trace).rules());
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "B"})
    void invariantsAreCheckedPerControllerAndViolationsNameTheController(String who) {
        var alone = evaluate(singleControllerTrace(who));
        var read = evaluate(Authority.named(who, BOTH_CONTROLLERS_TRACE));
        var view = ", as seen by " + who;

        assertThat(read.stream().map(judgement -> judgement.remark().replace(view, "")))
                .containsExactlyElementsOf(alone.stream().map(Judgement::remark).toList());
        assertThat(read.stream().filter(judgement -> judgement.witness().isPresent()))
                .isNotEmpty()
                .allMatch(judgement -> judgement.remark().endsWith(view));
        assertThat(alone).noneMatch(judgement -> judgement.remark().contains("as seen by"));
    }

    @Test
    void mixedViewsWouldViolateABuiltInInvariantThatHoldsPerController() {
        var law = Invariants.LEGAL_STATUS_TRANSITIONS;
        var rules = Story.circumstances(BOTH_CONTROLLERS_TRACE).rules();

        assertThat(law.check(BOTH_CONTROLLERS_TRACE, rules)).isNotEmpty();
        assertThat(evaluate(BOTH_CONTROLLERS_TRACE))
                .filteredOn(judgement -> judgement.name().equals(law.key()))
                .allMatch(judgement -> judgement.witness().isEmpty());
    }

    private static List<Finding> findings(Trace trace) {
        return Diagnosis.of(new History(trace, Story.circumstances(trace)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "B"})
    void findingsArePerControllerAndNameTheController(String who) {
        var alone = findings(singleControllerTrace(who));
        var read = findings(Authority.named(who, BOTH_CONTROLLERS_TRACE));

        assertThat(alone).isNotEmpty();
        assertThat(read).isEqualTo(alone.stream().map(finding -> finding.as(who)).toList());
        assertThat(read).allMatch(it -> it.sentence().endsWith(", as seen by " + who));
    }

    @ParameterizedTest
    @EnumSource
    void sometimesAndNeverChecksUseTheViewOfTheActiveController(Occurrence occurrence) {
        var alone = singleControllerTrace("B");

        assertThat(occurrence.sometimes(BOTH_CONTROLLERS_TRACE))
                .isEqualTo(occurrence.sometimes(alone));
        assertThat(occurrence.never(BOTH_CONTROLLERS_TRACE)).isEqualTo(occurrence.never(alone));
    }

    @Test
    void goalsAreCheckedInTheViewOfTheActiveController() {
        for (var goal : Goal.all()) {
            assertThat(evaluate(goal, BOTH_CONTROLLERS_TRACE))
                    .isEqualTo(evaluate(goal, singleControllerTrace("B")));
        }
    }

    private static Judgement evaluate(Goal goal, Trace trace) {
        var core = TraceBuilder.coreOf(trace, true);
        return goal.judge(
                trace,
                new Aftermath(core, time(6_000), time(10_000), OfferedLoad.STEADY),
                time(9_000),
                "");
    }

    private static Result result(Trace trace) {
        return Results.of(
                "two-minds",
                1,
                "0".repeat(64),
                new Outcome(Outcome.Ending.END_TIME, time(10_000), 9),
                PHASES,
                trace,
                List.of(),
                findings(trace),
                evaluate(trace),
                "faultline run two-minds",
                "test");
    }

    private static Stream<String> figureCsvLines(Figure figure, Trace trace) {
        // The map of health has a lane for the quorum in which each of the others believes.
        return figure.draw(result(trace))
                .csv()
                .lines()
                .filter(line -> !line.startsWith("quorum of"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "B"})
    void figuresShowTheViewOfOneController(String who) {
        for (var figure : Figure.all()) {
            assertThat(figureCsvLines(figure, Authority.named(who, BOTH_CONTROLLERS_TRACE)))
                    .as(figure.name())
                    .containsExactlyElementsOf(
                            figureCsvLines(figure, singleControllerTrace(who)).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "B"})
    void theHtmlReportAndTheSummaryNameTheControllerWhoseViewTheyShow(
            String who, @TempDir Path folder) throws IOException {
        var result = result(Authority.named(who, BOTH_CONTROLLERS_TRACE));
        assertThat(Figure.all().getFirst().draw(result).svg())
                .contains(who + " considered the quorum lost")
                .doesNotContain("the coordinator considered");
        var page = Files.readString(new HtmlReport().write(result, folder));
        var text = new StringBuilder();
        new TextSummary(false).print(result, text);

        assertThat(page.split("Shows the view of " + who + "\\.", -1))
                .hasSize(1 + Figure.all().size());
        assertThat(text).contains("98 observations, as seen by " + who + "\n");
        text.setLength(0);
        new TextSummary(false).print(result(singleControllerTrace(who)), text);
        assertThat(text).doesNotContain("as seen by");
    }

    @Test
    void theViewSwitchesToTheControllerThatStartsANewTerm() {
        var trace =
                new TraceBuilder()
                        .place(5)
                        .by("A", 100, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .by("B", 200, suspected(P2, StatusReason.HEARTBEAT_MISS))
                        .by("B", 300, new MandateTaken("B", 2))
                        .by("A", 400, suspected(P2, StatusReason.HEARTBEAT_MISS))
                        .by("B", 500, suspected(P3, StatusReason.HEARTBEAT_MISS))
                        .build();
        var read = Authority.inCharge(trace);

        assertThat(read.all(Observed.StatusChanged.class).map(Observed.StatusChanged::partition))
                .containsExactly(P1, P3);
        assertThat(Authority.shownIn(read)).contains("A, then B");
        assertThat(Authority.inCharge(read)).isSameAs(read);
    }

    @Test
    void aTraceWithASingleControllerIsNotFiltered() {
        var alone = singleControllerTrace("A");

        assertThat(Authority.inCharge(alone)).isSameAs(alone);
        assertThat(Authority.shownIn(alone)).isEmpty();
    }

    /// A new kind has to be marked as that of a controller, or to stand here, unless it belongs to
    /// one part of the model alone: what is said in those files holds for the whole system.
    @Test
    void everyObservationKindIsEitherPerControllerOrListedAsSystemWide() {
        assertThat(Observed.class.getPermittedSubclasses())
                .filteredOn(kind -> kind.isRecord() && !ByAuthority.class.isAssignableFrom(kind))
                .extracting(Class::getSimpleName)
                .containsExactlyInAnyOrder(
                        // The truth.
                        "PartitionPlaced",
                        "NodeCrashed",
                        "NodeStopped",
                        "NodeRestarted",
                        "NodeWiped",
                        "NodeReplaced",
                        "NodePaused",
                        "NodeResumed",
                        "PartitionDown",
                        "PartitionUp",
                        "QuorumGone",
                        "QuorumBack",
                        "LeadOutOfReach",
                        "LeadInReach",
                        "HandlerPlaced",
                        "HandlersParted",
                        "HandlersMet",
                        "EntitiesMoved",
                        // What is done to the system.
                        "FaultInjected",
                        "FaultTookEffect",
                        "FaultHealed",
                        "FaultSkipped",
                        "ActionTaken",
                        // Messages and operations.
                        "MessageDelivered",
                        "MessageDropped",
                        "OperationCompleted",
                        "OperationRejected",
                        "RetryAdmitted",
                        "OperationLost",
                        // Parts of the system of which there is one, and detectors.
                        "LateHeartbeat",
                        "RoundOpened",
                        "RoundCompleted",
                        "RoundBroken",
                        "RoundWentOn",
                        "BalanceFinished",
                        "HealthSampled",
                        "AlertFired",
                        "AlertRaised",
                        "AlertCleared",
                        "RejoinAsked",
                        "RejoinSkipped",
                        "Rejoined",
                        "RejoinTimedOut",
                        "ListenerFailed");
    }
}
