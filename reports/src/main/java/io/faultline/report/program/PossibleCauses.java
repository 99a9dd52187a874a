package io.faultline.report.program;

import io.faultline.kernel.Trace;
import io.faultline.model.history.Operation;
import io.faultline.model.observation.ProgramObserved.AssertionFailed;
import io.faultline.model.observation.ProgramObserved.ProcessCrashed;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.text.LogTemplate;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the events that lead most directly to a failure: the faults during a call that hung, the
/// origin of a wrong value, and the crashes of programs.
///
/// @param witness the trace entry that failed the check
record PossibleCauses(ProgramRun run, Trace.Entry witness) {

    private static final int MAX_FAULTS = 3;
    private static final int MAX_CRASHES = 2;

    /// If the witness is the invocation of a call: what happened while it waited.
    Stream<Line> eventsDuringCall() {
        return run.calls().stream()
                .filter(it -> it.invocationIndex() == witness.index())
                .limit(1)
                .flatMap(call -> Stream.concat(faultsDuring(call), firstDisruption(call).stream()))
                .sorted(Comparator.comparingInt(Line::entry));
    }

    private Stream<Line> faultsDuring(ClientCall call) {
        var name = "'" + Excerpts.truncateLine(call.toString()) + "'";
        return run.faults().stream()
                .filter(it ->
                        it.tookEffect() && it.distanceNanos(witness.time(), run.endTime(call)) == 0)
                .sorted(
                        Comparator.comparingLong(
                                it -> Math.abs(it.from().nanos() - witness.time().nanos())))
                .limit(MAX_FAULTS)
                .map(it ->
                        new Line(
                                it.entryIndex(),
                                it.from(),
                                "",
                                it.entryIndex() < call.invocationIndex()
                                        ? "%s is active when %s begins".formatted(it, name)
                                        : "%s begins while %s waits".formatted(it, name)));
    }

    private Optional<Line> firstDisruption(ClientCall call) {
        for (var entry : run.trace().only(ConnectionDisrupted.class, ConnectionFailed.class)) {
            if (entry.index() > call.invocationIndex()
                    && !entry.time().isAfter(run.endTime(call))
                    && LogLine.host(entry).equals(call.client())) {
                var text =
                        entry.what() instanceof ConnectionFailed failed
                                ? MergedLog.describe(failed)
                                : MergedLog.describe((ConnectionDisrupted) entry.what());
                return Optional.of(new Line(entry.index(), entry.time(), call.client(), text));
            }
        }
        return Optional.empty();
    }

    /// If the witness is the response to a read of one value: the write of that value.
    Stream<Line> valueOrigin() {
        return run.calls().stream()
                .filter(it ->
                        it.kind() == Operation.READ
                                && it.endIndex().equals(Optional.of(witness.index())))
                .flatMap(read ->
                        run.calls().reversed().stream()
                                .filter(it ->
                                        it.invocationIndex() < witness.index()
                                                && it.writtenValue()
                                                        .equals(Optional.of(read.result())))
                                .min(Comparator.comparing(it -> !it.object().equals(read.object())))
                                .stream())
                .map(write ->
                        new Line(
                                write.invocationIndex(),
                                run.timeOfEntry(write.invocationIndex()),
                                write.client(),
                                Excerpts.truncateLine(
                                        "the value that was read comes from '" + write + "'")));
    }

    /// The first exceptions and signals that ended a thread or a process before the failure, one of
    /// each kind.
    Stream<Line> programCrashes() {
        var kinds = new LinkedHashMap<String, Line>();
        for (var entry :
                run.trace()
                        .only(
                                UncaughtException.class,
                                AssertionFailed.class,
                                ProcessCrashed.class)) {
            if (entry.index() < witness.index() && kinds.size() < MAX_CRASHES) {
                var text =
                        switch (entry.what()) {
                            case UncaughtException it ->
                                    "uncaught " + withTopFrame(it.exception(), it.stack());
                            case AssertionFailed it -> withTopFrame(it.exception(), it.stack());
                            default ->
                                    ((ProcessCrashed) entry.what()).executable()
                                            + " crashed with "
                                            + ((ProcessCrashed) entry.what()).cause();
                        };
                kinds.putIfAbsent(
                        LogTemplate.of(text),
                        new Line(entry.index(), entry.time(), entry.actor(), text));
            }
        }
        return kinds.values().stream();
    }

    private static String withTopFrame(String exception, String stack) {
        return Stream.concat(Stream.of(exception), stack.lines().limit(1))
                .map(Excerpts::truncateLine)
                .collect(Collectors.joining("\n"));
    }
}
