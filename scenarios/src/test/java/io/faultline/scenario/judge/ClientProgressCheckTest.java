package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.TraceBuilder;
import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/// Which waits of clients violate the progress check, and which a healthy system may cause. Times
/// are in seconds.
class ClientProgressCheckTest {

    private static final String OK_OUTCOME = "returned";
    private static final String ERROR_OUTCOME = "has no answer: java.io.IOException: no leader";
    private static final List<String> FAULT_KINDS =
            List.of("isolation", "wipe", "address-change", "restart", "error-reply");

    private static final Scenario DEFAULT_SCENARIO = scenario("{}");
    private static final Scenario STRICT_SCENARIO = scenario("{ progress: 5s }");

    private static Scenario parse(String text) {
        return new ScenarioParser(Judge.VOCABULARY).parse(new Source("s.yaml", text), Map.of());
    }

    private static Scenario scenario(String expect) {
        return parse(
                """
                apiVersion: faultline/v2
                name: s
                programs:
                  server: { main: io.faultline.scenario.DefectiveShop }
                  supervised: { like: server, restartAfter: 50s }
                phases: { chaos: 10m }
                faults:
                  - { at: 1s, isolation: { nodes: [server] } }
                  - { at: 1s, wipe: { nodes: [server] } }
                  - { at: 1s, for: 1s, address-change: { nodes: [server] } }
                  - { at: 1s, restart: { nodes: [server], takes: 1s } }
                  - { at: 1s, for: 1s, error-reply: { status: 429, retryAfter: 45s } }
                expect: %s
                """
                        .formatted(expect));
    }

    private static final class Story {
        private record Moment(double time, String actor, Observation observation) {}

        private final List<Moment> observations = new ArrayList<>();
        private int calls;
        private int faults;

        Story at(double time, String actor, Observation what) {
            observations.add(new Moment(time, actor, what));
            return this;
        }

        Story fault(String kind, double from) {
            int number = FAULT_KINDS.indexOf(kind);
            at(
                    from,
                    "faults",
                    new FaultInjected(
                            number,
                            kind,
                            "",
                            List.of(),
                            ++faults,
                            "",
                            FaultInjected.FaultScope.UNKNOWN,
                            List.of(),
                            FaultInjected.Strength.UNRATED));
            return at(from, "faults", new FaultTookEffect(number, faults));
        }

        Story fault(String kind, double from, double to) {
            fault(kind, from);
            return at(to, "faults", new FaultHealed(FAULT_KINDS.indexOf(kind), kind, faults));
        }

        Story call(String client, double from, String what) {
            return at(from, client, new Printed("call " + ++calls + ": " + what, false));
        }

        Story call(String client, double from, double to, String what, String outcome) {
            call(client, from, what);
            return at(to, client, new Printed("call " + calls + " " + outcome, false));
        }

        /// One call each second, before the given end.
        Story calls(int from, int to, String what, String outcome) {
            for (int time = from; time < to; time++) {
                call("client", time, time + 0.1, what, outcome);
            }
            return this;
        }

        Story writes(int from, int to, String outcome) {
            return calls(from, to, "write x 1", outcome);
        }

        Story finishClient(String client, double time) {
            return at(time, client, new ProgramExited(0));
        }

        Trace trace() {
            var builder = new TraceBuilder();
            observations.stream()
                    .sorted(Comparator.comparingDouble(Moment::time))
                    .forEach(it -> builder.by(it.actor, it.time * 1000, it.observation));
            return builder.build();
        }

        ClientProgressCheck progressCheck(Scenario scenario, int end) {
            long endNanos = Duration.ofSeconds(end).toNanos();
            return new ClientProgressCheck(
                    scenario,
                    trace(),
                    new RunTimeline(trace()),
                    ClientHistory.of(trace()).timedCalls(endNanos),
                    endNanos,
                    new ClientProgressCheck.Callers(false, _ -> false, _ -> false));
        }

        Judgement judgement(int end) {
            return progressCheck(DEFAULT_SCENARIO, end).judge(false).orElseThrow();
        }

        Judgement strictJudgement(int end) {
            return progressCheck(STRICT_SCENARIO, end).judge(false).orElseThrow();
        }

        String finding(int end) {
            return judgement(end).finding();
        }

        Optional<Answer> answer(int end) {
            return progressCheck(DEFAULT_SCENARIO, end).judge(false).map(Judgement::answer);
        }
    }

    /// Writes work until a fault from 10 s to 12 s.
    private static Story storyWithFault(String kind) {
        return new Story().writes(0, 10, OK_OUTCOME).fault(kind, 10, 12);
    }

    private static Story storyWithFault() {
        return storyWithFault("isolation");
    }

    @Test
    void aServiceMayWaitForAsLongAsRetryAfterAsksButNotForEver() {
        var patient =
                storyWithFault("error-reply")
                        .writes(10, 57, ERROR_OUTCOME)
                        .writes(57, 150, OK_OUTCOME);
        var stuck = storyWithFault("error-reply").writes(10, 150, ERROR_OUTCOME);

        assertThat(patient.answer(150)).contains(Answer.HELD);
        assertThat(stuck.answer(150)).contains(Answer.VIOLATED);
    }

    @Test
    void aClientThatKeepsFailingIsAViolation() {
        var story = storyWithFault().writes(10, 60, ERROR_OUTCOME);
        var judgement = story.judgement(60);
        assertThat(judgement.concern()).isEqualTo(Concern.LIVENESS);
        assertThat(judgement.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(judgement.finding())
                .isEqualTo(
                        "client had no successful write from 12.000s to 59.100s, with no fault"
                                + " active since 12.000s (default of expect.progress: 30.100s): 48"
                                + " calls failed, the last with 'call 60 "
                                + ERROR_OUTCOME
                                + "'; if such failures are correct, as on a former leader, report"
                                + " them as refused (RefusedException) or set expect.progress:"
                                + " off");
        assertThat(story.trace().get(judgement.witness().orElseThrow()).what())
                .hasToString("call 60 " + ERROR_OUTCOME);
    }

    @ParameterizedTest
    @CsvSource({"40, HELD", "45, VIOLATED"})
    void aStallThatEndsCountsIfItOutlastedTheBound(int recovery, Answer answer) {
        var story =
                storyWithFault()
                        .writes(10, recovery, ERROR_OUTCOME)
                        .writes(recovery, 60, OK_OUTCOME);
        assertThat(story.answer(60)).contains(answer);
    }

    /// Five writes a second for 90 s, with a fault from 20 s to 22 s.
    private static Story randomStory(
            long seed, DoubleUnaryOperator failureRate, DoubleUnaryOperator latency) {
        var random = new SplittableRandom(seed);
        var story = new Story().fault("isolation", 20, 22);
        for (int i = 0; i < 450; i++) {
            double time = i / 5.0;
            story.call(
                    "client",
                    time,
                    time + latency.applyAsDouble(time),
                    "write x 1",
                    random.nextDouble() < failureRate.applyAsDouble(time)
                            ? ERROR_OUTCOME
                            : OK_OUTCOME);
        }
        return story.finishClient("client", 99);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0.5, VIOLATED",
        "0, 0.2, VIOLATED",
        "0.1, 0.6, VIOLATED",
        "0, 0, HELD",
        "0.02, 0.02, HELD",
        "0.15, 0.15, INCONCLUSIVE",
        "0.5, 0.5, INCONCLUSIVE"
    })
    void theErrorRateMustReturnToItsBaseline(double before, double after, Answer answer) {
        for (int seed = 1; seed <= 20; seed++) {
            var story = randomStory(seed, it -> it < 20 ? before : it < 30 ? 1 : after, _ -> 0.01);

            assertThat(story.answer(100)).as("seed %s", seed).contains(answer);
        }
    }

    @Test
    void latencyMustReturnToItsBaseline() {
        assertThat(randomStory(1, _ -> 0, it -> it < 20 ? 0.01 : 2).answer(100))
                .contains(Answer.VIOLATED);
        assertThat(randomStory(1, _ -> 0, it -> it < 20 || it > 40 ? 0.01 : 2).answer(100))
                .contains(Answer.HELD);
    }

    @Test
    void latencyMayGoOnGrowingWithTheData() {
        assertThat(randomStory(1, _ -> 0, it -> 0.01 + it / 20).answer(100)).contains(Answer.HELD);
    }

    @Test
    void aBacklogThatIsStillDrainingIsInconclusive() {
        assertThat(randomStory(1, _ -> 0, it -> it < 20 ? 0.01 : 12 - it / 10).judgement(100))
                .returns(Answer.INCONCLUSIVE, Judgement::answer)
                .matches(it -> it.finding().contains("catching up"));
    }

    @Test
    void aHigherLoadOrAPermanentFaultMayExplainMoreErrors() {
        var loaded = randomStory(1, it -> it < 20 ? 0 : 0.5, _ -> 0.01);
        for (int i = 300; i < 900; i++) {
            loaded.call("batch", i / 10.0, i / 10.0 + 0.01, "read x", OK_OUTCOME);
        }

        assertThat(loaded.judgement(100).finding()).contains("the load is higher");
        assertThat(
                        randomStory(1, it -> it < 30 ? 0 : 0.5, _ -> 0.01)
                                .fault("isolation", 30)
                                .judgement(100)
                                .finding())
                .contains("the isolation at 30.000s is still active");
    }

    @Test
    void aCallThatHangsIsTheWitness() {
        var story = storyWithFault().call("client", 11, "write x 2");
        var judgement = story.judgement(60);
        assertThat(judgement.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(judgement.finding()).endsWith("'call 11: write x 2' has waited since 11.000s");
        assertThat(story.trace().get(judgement.witness().orElseThrow()).what())
                .hasToString("call 11: write x 2");
    }

    @Test
    void neitherReadsNorOtherClientsHideFailingWrites() {
        var story =
                storyWithFault().writes(10, 60, ERROR_OUTCOME).calls(10, 60, "read x", OK_OUTCOME);
        assertThat(story.call("other", 30, 31, "write x 3", OK_OUTCOME).answer(60))
                .contains(Answer.VIOLATED);
    }

    @Test
    void eachFaultResetsTheRecoveryDeadline() {
        var story = storyWithFault().fault("isolation", 30, 31).writes(10, 55, ERROR_OUTCOME);
        assertThat(story.writes(55, 60, OK_OUTCOME).answer(60)).contains(Answer.HELD);
    }

    @Test
    void progressIsCheckedWithoutAFault() {
        assertThat(new Story().writes(0, 5, OK_OUTCOME).writes(5, 60, ERROR_OUTCOME).answer(60))
                .contains(Answer.VIOLATED);
        assertThat(new Story().writes(0, 60, OK_OUTCOME).answer(60)).contains(Answer.HELD);
    }

    @ParameterizedTest
    @CsvSource({"90, INCONCLUSIVE", "70, HELD"})
    void callsMustSucceedEvenIfAFaultIsPermanent(int failover, Answer answer) {
        var story =
                storyWithFault()
                        .writes(12, 20, OK_OUTCOME)
                        .fault("isolation", 20)
                        .writes(20, failover, ERROR_OUTCOME)
                        .writes(failover, 90, OK_OUTCOME);

        assertThat(story.answer(90)).contains(answer);
        assertThat(story.finding(90)).contains("the isolation at 20.000s is still active");
    }

    @Test
    void aRestartWithoutAnEndIsOverWhenItsHostIsBack() {
        var server = new NodeId("server");
        var story =
                new Story()
                        .writes(0, 10, OK_OUTCOME)
                        .fault("restart", 10)
                        .at(10, "faults", new NodeCrashed(server))
                        .at(25, "faults", new NodeRestarted(server, 2))
                        .writes(10, 60, ERROR_OUTCOME);
        assertThat(story.judgement(60).finding()).contains("no fault active since 25.000s");
    }

    @ParameterizedTest
    @CsvSource({"12, VIOLATED", "70, HELD"})
    void aRetransmissionMayTakeAsLongAsTheOutage(int healed, Answer answer) {
        var story =
                new Story()
                        .writes(0, 10, OK_OUTCOME)
                        .fault("isolation", 10, healed)
                        .call("client", 10, healed + 55, "write x 2", OK_OUTCOME)
                        .finishClient("client", 130);
        assertThat(story.answer(200)).contains(answer);
    }

    @Test
    void backoffExcusesAtMostTwoMinutes() {
        var story =
                new Story()
                        .writes(0, 10, OK_OUTCOME)
                        .fault("isolation", 10, 400)
                        .call("client", 10, 540, "write x 2", OK_OUTCOME);
        assertThat(story.answer(600)).contains(Answer.VIOLATED);
    }

    @ParameterizedTest
    @CsvSource({"isolation, VIOLATED", "address-change, HELD", "wipe, INCONCLUSIVE"})
    void cachedAddressesExcuseALongerStallAndLostDataLeavesItOpen(String kind, Answer answer) {
        var story = storyWithFault(kind).writes(10, 50, ERROR_OUTCOME).writes(50, 60, OK_OUTCOME);
        assertThat(story.answer(60)).contains(answer);
    }

    @ParameterizedTest
    @CsvSource({"0, VIOLATED", "40, HELD"})
    void aSlowFirstStartExtendsTheAllowedRecoveryTime(int listens, Answer answer) {
        var story =
                new Story()
                        .at(0, "server", new ProgramStarted(1))
                        .at(listens, "server", new PortOpened(80))
                        .writes(40, 50, OK_OUTCOME)
                        .fault("isolation", 50, 52)
                        .writes(50, 93, ERROR_OUTCOME)
                        .writes(93, 99, OK_OUTCOME);
        assertThat(story.answer(100)).contains(answer);
    }

    @Test
    void theRecoveryDeadlineWaitsForARestartButNotForACrashLoop() {
        var once =
                storyWithFault()
                        .at(13, "supervised", new ProgramExited(1))
                        .writes(10, 60, ERROR_OUTCOME);
        assertThat(once.answer(60)).contains(Answer.INCONCLUSIVE);
        var loop = storyWithFault().writes(10, 60, ERROR_OUTCOME);
        for (int time = 13; time < 59; time += 2) {
            loop.at(time, "supervised", new ProgramExited(1));
            loop.at(time + 1, "supervised", new ProgramStarted(time));
        }
        assertThat(loop.answer(60)).contains(Answer.VIOLATED);
    }

    @Test
    void aServerThatHasEndedIsNamed() {
        for (int code = 0; code < 2; code++) {
            var story =
                    storyWithFault()
                            .at(0, "server", new ProgramStarted(1))
                            .at(0, "server", new PortOpened(80))
                            .at(13, "server", new ProgramExited(code))
                            .writes(10, 60, ERROR_OUTCOME);
            assertThat(story.answer(60))
                    .contains(code == 0 ? Answer.INCONCLUSIVE : Answer.VIOLATED);
            assertThat(story.finding(60))
                    .contains(
                            code == 0
                                    ? "server has finished"
                                    : "exited at 13.000s with code 1 and has no restartAfter");
        }
    }

    @Test
    void idleTimeBetweenCallsDoesNotCountAsAStall() {
        var story =
                storyWithFault()
                        .writes(12, 13, ERROR_OUTCOME)
                        .writes(100, 101, ERROR_OUTCOME)
                        .writes(200, 201, OK_OUTCOME)
                        .call("reader", 250, 251, "list s server", OK_OUTCOME)
                        .finishClient("client", 290)
                        .finishClient("reader", 290);
        assertThat(story.answer(300)).contains(Answer.HELD);
    }

    @Test
    void aClientThatFallsSilentAfterOneSuccessHasNotRecovered() {
        var story = storyWithFault().writes(12, 13, OK_OUTCOME);
        assertThat(story.answer(60)).contains(Answer.INCONCLUSIVE);
        assertThat(story.finding(60))
                .isEqualTo(
                        "client had no successful write from 12.100s to 60.000s; progress is"
                                + " undecided, because it may be stuck or idle; let a client exit"
                                + " when it has finished");
        assertThat(story.strictJudgement(60).answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(story.finishClient("client", 14).answer(60)).contains(Answer.HELD);
    }

    @Test
    void aRunGoesOnAfterFewCallsOrWhileACallMayHang() {
        var few = storyWithFault().writes(12, 13, OK_OUTCOME);
        var failing = storyWithFault().writes(12, 40, OK_OUTCOME).writes(40, 43, ERROR_OUTCOME);
        var hanging = storyWithFault().writes(12, 40, OK_OUTCOME).call("client", 40, "write x 2");

        assertThat(few.progressCheck(DEFAULT_SCENARIO, 18).awaiting()).contains(Awaiting.TIME);
        assertThat(failing.progressCheck(DEFAULT_SCENARIO, 43).awaiting()).contains(Awaiting.TIME);
        assertThat(hanging.progressCheck(DEFAULT_SCENARIO, 43).awaiting()).contains(Awaiting.TIME);
        assertThat(
                        storyWithFault()
                                .writes(12, 43, OK_OUTCOME)
                                .progressCheck(DEFAULT_SCENARIO, 43)
                                .awaiting())
                .doesNotContain(Awaiting.TIME);
    }

    @Test
    void workingReadsDoNotHideWritesThatHaveStopped() {
        var story = storyWithFault().calls(0, 60, "read x", OK_OUTCOME).writes(12, 13, OK_OUTCOME);
        assertThat(story.answer(60)).contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aClientMaySwitchFromWritingToVerifying() {
        var story = storyWithFault().calls(0, 1, "read x", OK_OUTCOME).writes(12, 20, OK_OUTCOME);
        assertThat(story.calls(50, 60, "read x", OK_OUTCOME).answer(60)).contains(Answer.HELD);
    }

    @Test
    void aClientMayPauseAsLongAsItUsuallyDoes() {
        var story = storyWithFault().writes(40, 41, OK_OUTCOME).writes(80, 81, OK_OUTCOME);

        assertThat(
                        story.progressCheck(scenario("{ progress: 30s }"), 110)
                                .judge(false)
                                .map(Judgement::answer))
                .contains(Answer.HELD);
        assertThat(
                        story.progressCheck(scenario("{ progress: 30s }"), 200)
                                .judge(false)
                                .map(Judgement::answer))
                .contains(Answer.INCONCLUSIVE);
    }

    @Test
    void anIdlePeriodOfTheLoadDoesNotExcuseALaterSilence() {
        var varied =
                parse(
                        """
                        apiVersion: faultline/v2
                        name: s
                        programs:
                          varyLoad: true
                          server: { main: io.faultline.scenario.DefectiveShop }
                        phases: { chaos: 42s, quiet: 30s }
                        faults: [{ at: 1s, isolation: { nodes: [server] } }]
                        """);
        var story =
                new Story()
                        .writes(0, 5, OK_OUTCOME)
                        .writes(30, 40, OK_OUTCOME)
                        .fault("isolation", 40, 42);
        assertThat(story.writes(42, 43, OK_OUTCOME).answer(72)).contains(Answer.HELD);
        assertThat(story.progressCheck(varied, 72).judge(false).map(Judgement::answer))
                .contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aSilenceIsSuspiciousOnlyIfItBeginsWithTheLastFault() {
        var late = storyWithFault().writes(12, 50, OK_OUTCOME);
        var verifier =
                storyWithFault()
                        .writes(12, 90, OK_OUTCOME)
                        .call("reader", 20, 21, "read x", OK_OUTCOME);
        var leader =
                storyWithFault()
                        .writes(12, 90, OK_OUTCOME)
                        .call("member", 1, 2, "acquire l", OK_OUTCOME)
                        .call("member", 13, 14, "release l", OK_OUTCOME);
        for (var story : List.of(late, verifier, leader)) {
            assertThat(story.answer(90)).contains(Answer.HELD);
        }
        assertThat(storyWithFault().writes(12, 13, OK_OUTCOME).finding(90))
                .contains("from 12.100s to 90.000s");
    }

    @Test
    void clientsThatStopBeforeTheFaultShowNoRecovery() {
        assertThat(new Story().writes(0, 5, OK_OUTCOME).fault("isolation", 10, 12).judgement(90))
                .returns(true, Judgement::isVacuous)
                .returns("no call succeeded after the last fault", Judgement::summary);
    }

    @ParameterizedTest
    @CsvSource({"add s a, list s server", "transaction d append x 1, transaction d read x"})
    void finalReadsDoNotShowThatWritesHaveRecovered(String write, String read) {
        var text =
                """
                apiVersion: faultline/v2
                name: s
                programs: { server: { main: io.faultline.scenario.DefectiveShop } }
                clients:
                  client:
                    http: { hosts: server, port: 80 }
                    write: { post: /, body: $id }
                    list: { get: / }
                phases: { warmup: 0s, chaos: 12s, quiet: 8s, verify: 5s }
                faults: [{ at: 1s, isolation: { nodes: [server] } }]
                """;
        var story = new Story().calls(0, 10, write, OK_OUTCOME).fault("isolation", 10, 12);
        assertThat(story.progressCheck(parse(text), 20).awaiting()).contains(Awaiting.CALLS);
        var check = story.calls(20, 25, read, "returned []").progressCheck(parse(text), 25);
        assertThat(check.judge(false).orElseThrow())
                .returns(Answer.INCONCLUSIVE, Judgement::answer)
                .returns("client had no successful write after the last fault", Judgement::summary);
        assertThat(
                        story.calls(12, 13, write, OK_OUTCOME)
                                .progressCheck(parse(text), 25)
                                .judge(false)
                                .map(Judgement::answer))
                .contains(Answer.HELD);
    }

    @Test
    void aClientThatHasEndedMustHaveCompletedItsWork() {
        var story =
                storyWithFault()
                        .call("other", 20, 21, "read x", OK_OUTCOME)
                        .finishClient("other", 22);
        assertThat(story.at(13, "client", new ProgramExited(0)).answer(90)).contains(Answer.HELD);
        assertThat(story.writes(11, 12, ERROR_OUTCOME).answer(90)).contains(Answer.INCONCLUSIVE);
        var crashed =
                storyWithFault()
                        .call("other", 20, 21, "read x", OK_OUTCOME)
                        .finishClient("other", 22);
        assertThat(crashed.at(13, "client", new ProgramExited(1)).answer(90))
                .contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aCallWithoutAnOutcomeNeverPassesAndIsAViolationIfTheClientIsMultithreaded() {
        var story = storyWithFault().writes(12, 13, OK_OUTCOME).calls(15, 60, "read x", OK_OUTCOME);
        assertThat(story.answer(60)).contains(Answer.HELD);
        assertThat(story.call("client", 14, "write x 2").answer(60)).contains(Answer.INCONCLUSIVE);
        assertThat(story.strictJudgement(60).finding()).startsWith("client reported no outcome of");
        assertThat(story.call("client", 1.05, 1.5, "read x", OK_OUTCOME).answer(60))
                .contains(Answer.VIOLATED);
    }

    @Test
    void aClientWithThreadsMayOmitTheOutcomeOfACallThatItRepeats() {
        var story =
                storyWithFault()
                        .call("client", 1.05, 1.5, "read x", OK_OUTCOME)
                        .call("client", 11, "write x 2");
        assertThat(story.writes(13, 20, OK_OUTCOME).calls(13, 90, "read x", OK_OUTCOME).answer(90))
                .contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aDeclaredClientWaitsUntilItReportsAnOutcome() {
        var declared =
                parse(
                        """
                        apiVersion: faultline/v2
                        name: s
                        programs: { server: { main: io.faultline.scenario.DefectiveShop } }
                        clients:
                          client:
                            http: { hosts: server, port: 80 }
                            write: { post: /, body: $id }
                            list: { get: / }
                        phases: { chaos: 10m, quiet: 10s, verify: 10s }
                        faults: [{ at: 1s, isolation: { nodes: [server] } }]
                        """);
        var story = storyWithFault().writes(12, 13, OK_OUTCOME).calls(15, 60, "read x", OK_OUTCOME);
        assertThat(story.progressCheck(declared, 60).judge(false).map(Judgement::answer))
                .contains(Answer.HELD);
        story.call("client", 14, "write x 2");
        assertThat(story.progressCheck(declared, 60).judge(false).map(Judgement::answer))
                .contains(Answer.VIOLATED);
    }

    @Test
    void everyKindOfCallMustSucceedAfterTheLastFault() {
        var story = storyWithFault().writes(12, 20, OK_OUTCOME).fault("isolation", 20, 22);
        assertThat(story.answer(60)).contains(Answer.INCONCLUSIVE);
        assertThat(story.strictJudgement(60).summary())
                .isEqualTo("no call succeeded after the last fault");
        assertThat(story.calls(22, 60, "read x", OK_OUTCOME).judgement(60).name())
                .isEqualTo("reads make progress");
        assertThat(story.strictJudgement(60).answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(story.strictJudgement(60).finding())
                .startsWith("client had no successful write");
        assertThat(story.writes(30, 60, OK_OUTCOME).answer(60)).contains(Answer.HELD);
        assertThat(story.strictJudgement(60).answer()).isEqualTo(Answer.HELD);
    }

    @ParameterizedTest
    @CsvSource({"12, INCONCLUSIVE", "20, INCONCLUSIVE", "55, HELD"})
    void workingReadsDoNotHideWritesThatAreAlwaysRefused(int since, Answer answer) {
        var story =
                storyWithFault()
                        .writes(12, since, OK_OUTCOME)
                        .writes(since, 60, "was refused: read-only");
        assertThat(story.calls(12, 60, "read x", OK_OUTCOME).answer(60)).contains(answer);
    }

    @ParameterizedTest
    @CsvSource({"returned, HELD", "has no answer: closed, VIOLATED"})
    void anotherClientsUseOfALockDoesNotHideFailingAcquires(String outcome, Answer answer) {
        var story =
                storyWithFault()
                        .writes(12, 120, OK_OUTCOME)
                        .calls(1, 2, "acquire l", OK_OUTCOME)
                        .calls(2, 3, "release l", OK_OUTCOME);
        for (int time = 12; time < 120; time += 2) {
            story.call("holder", time, time + 0.1, "acquire l", OK_OUTCOME);
            story.call("holder", time + 1, time + 1.1, "release l", OK_OUTCOME);
            story.call("client", time + 1.2, time + 1.3, "acquire l", outcome);
            if (outcome.equals(OK_OUTCOME)) {
                story.call("client", time + 1.4, time + 1.5, "release l", OK_OUTCOME);
            }
        }
        assertThat(story.answer(120)).contains(answer);
        assertThat(story.strictJudgement(120).answer()).isEqualTo(answer);
    }

    @Test
    void byDefaultAnAcquireMayTimeOutWhileTheLockIsHeld() {
        var story =
                storyWithFault()
                        .call("holder", 1, 2, "acquire l", OK_OUTCOME)
                        .calls(12, 90, "acquire l", ERROR_OUTCOME);
        assertThat(story.answer(90)).contains(Answer.INCONCLUSIVE);
        assertThat(story.finding(90)).contains("78 calls failed");
    }

    @Test
    void aSuccessOnAnyLockShowsThatAClientHasRecovered() {
        var story =
                storyWithFault()
                        .writes(12, 60, OK_OUTCOME)
                        .calls(1, 2, "acquire a", OK_OUTCOME)
                        .calls(11, 12, "acquire a", ERROR_OUTCOME);

        assertThat(story.answer(60)).contains(Answer.INCONCLUSIVE);
        assertThat(story.calls(20, 21, "acquire b", OK_OUTCOME).answer(60)).contains(Answer.HELD);
    }

    @Test
    void aWorkerThatWaitsForItsNextItemNeedNotWrite() {
        var story =
                storyWithFault()
                        .call("producer", 12, 12.5, "add q a", OK_OUTCOME)
                        .finishClient("producer", 13)
                        .call("client", 13, 14, "take q", "returned a")
                        .writes(14, 15, OK_OUTCOME)
                        .call("client", 15, "take q");
        assertThat(story.answer(60)).contains(Answer.HELD);
    }

    @Test
    void byDefaultALockMayOutliveItsHolder() {
        var story =
                storyWithFault()
                        .call("holder", 1, 2, "acquire l", OK_OUTCOME)
                        .at(11, "holder", new ProgramExited(1))
                        .call("client", 14, "acquire l");
        assertThat(story.answer(70)).contains(Answer.INCONCLUSIVE);
        assertThat(story.finding(70)).contains("its lease may not have expired");
        assertThat(story.strictJudgement(70).answer()).isEqualTo(Answer.VIOLATED);
        assertThat(story.call("holder", 3, 4, "release l", OK_OUTCOME).answer(70))
                .contains(Answer.VIOLATED);
    }

    @Test
    void aClientThatListensOnAPortDoesNotSuspendTheCheck() {
        var late = storyWithFault().writes(10, 50, ERROR_OUTCOME).writes(50, 70, OK_OUTCOME);
        late.at(55, "other", new ProgramStarted(1)).at(55, "other", new PortOpened(80));
        assertThat(late.answer(70)).contains(Answer.HELD);
        assertThat(late.call("other", 56, 57, "read x", OK_OUTCOME).answer(70))
                .contains(Answer.VIOLATED);
        var early =
                storyWithFault()
                        .at(0, "other", new ProgramStarted(1))
                        .at(0, "other", new PortOpened(80))
                        .call("other", 1, 2, "read x", OK_OUTCOME)
                        .at(15, "other", new ProgramExited(0))
                        .writes(12, 20, OK_OUTCOME);
        assertThat(early.answer(20)).contains(Answer.HELD);
        assertThat(early.writes(20, 70, ERROR_OUTCOME).answer(70)).contains(Answer.INCONCLUSIVE);
        assertThat(early.finding(70)).contains("may have served the others");
        assertThat(early.strictJudgement(70).answer()).isEqualTo(Answer.VIOLATED);
    }

    @ParameterizedTest
    @CsvSource({
        "returned false, HELD",
        "was refused: POST shop:80/orders got status 409, INCONCLUSIVE"
    })
    void aRefusalIsAResponse(String outcome, Answer answer) {
        assertThat(storyWithFault().calls(10, 60, "swap x 1 2", outcome).answer(60))
                .contains(answer);
    }

    @Test
    void aClientMayWaitForALockOnlyWhileItIsHeld() {
        var story =
                storyWithFault()
                        .writes(12, 13, OK_OUTCOME)
                        .call("holder", 1, 2, "acquire l", OK_OUTCOME)
                        .call("client", 14, "acquire l");
        assertThat(story.answer(90)).contains(Answer.INCONCLUSIVE);
        assertThat(story.call("holder", 40, 41, "release l", OK_OUTCOME).judgement(90).finding())
                .startsWith("client had no successful call on lock l from 40.000s to 90.000s");
    }

    @Test
    void aBlockedTakePassesTheCheckOnlyIfItsQueueIsEmpty() {
        var story =
                storyWithFault()
                        .calls(12, 13, "add q a", OK_OUTCOME)
                        .call("consumer", 13, 14, "take q", "returned a")
                        .call("consumer", 15, "take q")
                        .finishClient("client", 30);
        assertThat(story.answer(60)).contains(Answer.HELD);
        assertThat(story.calls(20, 21, "add q b", OK_OUTCOME).answer(60))
                .contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aStandbyThatAlwaysFailsIsNoViolation() {
        var story = storyWithFault().writes(12, 60, OK_OUTCOME);
        for (int time = 0; time < 60; time++) {
            story.call("standby", time, time + 0.1, "write x 1", ERROR_OUTCOME);
        }
        assertThat(story.answer(60)).contains(Answer.INCONCLUSIVE);
    }

    @Test
    void aStallThatTheRunIsTooShortToDecideIsInconclusiveAndAsksForMoreTime() {
        var story =
                storyWithFault()
                        .writes(10, 20, ERROR_OUTCOME)
                        .at(0, "client", new ProgramStarted(1))
                        .call("other", 13, 14, "read x", OK_OUTCOME);

        assertThat(story.judgement(20))
                .returns(Answer.INCONCLUSIVE, Judgement::answer)
                .returns(false, Judgement::isVacuous);
        assertThat(story.finding(20))
                .contains("8 calls failed", "progress is undecided, because 30.100s is allowed");
        assertThat(story.progressCheck(DEFAULT_SCENARIO, 20).awaiting()).contains(Awaiting.TIME);
    }

    @ParameterizedTest
    @CsvSource({"15, 30, HELD", "19, 30, VIOLATED", "15, 15, INCONCLUSIVE", "12, 12, INCONCLUSIVE"})
    void aConfiguredBoundIsExactAndARunTooShortToTestItIsInconclusive(
            int recovery, int end, Answer answer) {
        var story =
                storyWithFault("wipe")
                        .writes(10, recovery, ERROR_OUTCOME)
                        .writes(recovery, end, OK_OUTCOME);
        assertThat(story.progressCheck(STRICT_SCENARIO, end).judge(false).map(Judgement::answer))
                .contains(answer);
    }

    @Test
    void turningTheCheckOffExpectsNothing() {
        var off = scenario("{ progress: off }");
        assertThat(off.expect().isEmpty()).isTrue();
        assertThat(STRICT_SCENARIO.expect().isEmpty()).isFalse();
        assertThat(parse(ScenarioWriter.write(off))).isEqualTo(off);
    }

    @Test
    void theSettingMustBePositiveAndRequiresPrograms() {
        assertThatThrownBy(() -> scenario("{ progress: 0s }")).hasMessageContaining("progress");
        var model =
                """
                apiVersion: faultline/v2
                name: s
                topology: { partitions: 3 }
                phases: { chaos: 1s }
                expect: { progress: 5s }
                """;
        assertThatThrownBy(() -> parse(model)).hasMessageContaining("'progress' requires programs");
    }
}
