package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.report.diagnosis.History;
import io.faultline.report.diagnosis.HostedRun;
import io.faultline.report.text.Printable;
import io.faultline.report.timeline.Life;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.definition.ExpectedObservation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A simulated program that failed at start-up: it exited with an error before it had worked, and
/// before any fault was injected. This usually means a misconfiguration, so the run is
/// inconclusive.
///
/// @param exit the trace entry of the exit
/// @param errorOutput the error and the last line that the program printed, without stack frames
public record StartupFailure(Trace.Entry exit, List<String> errorOutput) {

    private static final String CAUSE_PREFIX = "Caused by: ";

    /// The first unexpected start-up failure.
    public static Optional<StartupFailure> in(Scenario scenario, History history) {

        var trace = history.trace();
        // If the declared clients never became ready, the system has not started.
        var started =
                history.programs()
                        .filter(_ ->
                                scenario.clients().stream()
                                        .allMatch(it ->
                                                it.actualWarmup(Duration.ZERO, trace).isPresent()));
        return findAll(trace).stream()
                .filter(it -> scenario.expect().observed().stream().noneMatch(it::isExpectedBy))
                .filter(it -> started.filter(it::hasWorked).isEmpty())
                .findFirst();
    }

    /// A client that fails has not done its test, however long it has run.
    private boolean hasWorked(HostedRun run) {
        return !run.isClient(programName())
                && run.timeline().lives(programName()).stream().anyMatch(run::hasWorked);
    }

    /// For a program that exited with code 0. It has usually printed its usage, so the first line
    /// is the most useful.
    public static StartupFailure ofCleanExit(Trace trace, Trace.Entry exit) {
        for (var entry : trace.only(Printed.class)) {
            var line = ((Printed) entry.what()).line();
            if (entry.actor().equals(exit.actor()) && ExitCauses.isUnindentedText(line)) {
                return new StartupFailure(exit, List.of(line));
            }
        }
        return new StartupFailure(exit, List.of());
    }

    private boolean isExpectedBy(ExpectedObservation expected) {
        return expected.pattern().kind().equals(ProgramExited.class)
                && expected.by().map(programName()::equals).orElse(true);
    }

    /// All start-up failures in order, without programs that worked after a restart.
    public static List<StartupFailure> findAll(Trace trace) {
        if (trace.all(ProgramExited.class).allMatch(it -> it.code() == 0)) {
            return List.of();
        }
        var timeline = new RunTimeline(trace);
        int firstFault =
                timeline.injections().isEmpty()
                        ? Integer.MAX_VALUE
                        : timeline.injections().getFirst().entry();
        return timeline.hosts().stream()
                .flatMap(host -> firstOfLastFailures(timeline.lives(host)).stream())
                .map(Life::exit)
                .filter(exit -> exit < firstFault)
                .sorted()
                .map(exit -> ofError(trace, trace.get(exit)))
                .toList();
    }

    /// The first exit with an error after which every life has failed.
    private static Optional<Life> firstOfLastFailures(List<Life> lives) {
        return lives.reversed().stream()
                .takeWhile(Life::hasFailed)
                .filter(it -> it.ending() == Life.Ending.FAILED)
                .reduce((_, earlier) -> earlier);
    }

    private static StartupFailure ofError(Trace trace, Trace.Entry exit) {
        var causes = new ExitCauses();
        for (var entry : trace.only(NodeCrashed.class, ProgramObserved.class)) {
            if (entry.index() > exit.index()) {
                break;
            }
            causes.read(entry);
        }
        var cause = causes.causeOf(exit);
        // A framework wraps the cause in exceptions with long messages.
        var innermost =
                lastException(trace, exit.actor()::equals, exit.index())
                        .filter(it -> it.startsWith(CAUSE_PREFIX))
                        .map(it -> it.substring(CAUSE_PREFIX.length()));
        return new StartupFailure(
                exit,
                Stream.concat(
                                innermost.or(cause::error).stream(),
                                cause
                                        .lastLine()
                                        .filter(it -> innermost.filter(it::endsWith).isEmpty())
                                        .stream())
                        .toList());
    }

    /// The innermost cause of the last exception that some hosts have printed before an index of
    /// the trace.
    public static Optional<String> lastException(Trace trace, Predicate<String> hosts, int before) {
        var last = Optional.<String>empty();
        for (var entry : trace.only(Printed.class)) {
            var line = ((Printed) entry.what()).line();
            if (entry.index() < before
                    && hosts.test(entry.actor())
                    && ExitCauses.EXCEPTION_LINE_PATTERN.matcher(line).matches()) {
                last = Optional.of(Printable.sanitize(line));
            }
        }
        return last;
    }

    /// The name of the program.
    public String programName() {
        return exit.actor();
    }

    /// A description of the failure, without a full stop.
    public String description() {
        return describe(errorOutput);
    }

    private String describe(List<String> lines) {
        int code = ((ProgramExited) exit.what()).code();
        return "%s exited at %s with exit code %s%s%s"
                .formatted(
                        programName(),
                        exit.time(),
                        code,
                        code == 0 ? " before it listened on a port (check its 'arguments')" : "",
                        lines.isEmpty()
                                ? ""
                                : ": " + Printable.sanitize(String.join("; last: ", lines)));
    }

    public Judgement judgement() {
        return Judgement.untested(CheckKind.STARTUP.idWithoutKey(), description())
                .witnessedBy(OptionalInt.of(exit.index()))
                .about(List.of(programName()))
                .withSummary(describe(errorOutput.stream().limit(1).toList()));
    }
}
