package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.AssertionFailed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects, for a failure report, the threads of all hosts that are deadlocked, hung or stalled at
/// the time of the failure, and the stack trace of the exception that failed the check, if any.
final class BlockedThreads {

    private static final int MAX_THREADS = 12;
    private static final int MAX_FRAMES = 60;

    /// @param thread empty unless a single thread is stalled
    private record Blocked(Line line, String thread) {}

    private final Trace trace;
    private final SimTime time;
    private final Optional<Integer> witnessIndex;
    private final List<Blocked> blocked = new ArrayList<>();

    BlockedThreads(Trace trace, SimTime time, Optional<Integer> witnessIndex) {
        this.trace = trace;
        this.time = time;
        this.witnessIndex = witnessIndex;
    }

    void read(LogLine line) {
        if (line.source() != Source.EVENT || line.time().isAfter(time)) {
            return;
        }
        boolean isWitness = witnessIndex.equals(Optional.of(line.entryIndex()));
        switch (trace.get(line.entryIndex()).what()) {
            case ThreadDeadlock it -> addBlocked(line, it.stacks(), "");
            case ProgramHung _ -> addBlocked(line, "", "");
            case ThreadStuck it -> addBlocked(line, "", it.thread());
            case UncaughtException it when isWitness -> addBlocked(line, it.stack(), "");
            case AssertionFailed it when isWitness -> addBlocked(line, it.stack(), "");
            case ThreadFreed(var thread) ->
                    blocked.removeIf(it -> isOnSameHost(it, line) && it.thread().equals(thread));
            case NodeCrashed _, ProgramExited _ ->
                    blocked.removeIf(it ->
                            isOnSameHost(it, line)
                                    && !witnessIndex.equals(Optional.of(it.line().entry())));
            default -> {}
        }
    }

    private static boolean isOnSameHost(Blocked thread, LogLine event) {
        return thread.line().host().equals(event.host());
    }

    private void addBlocked(LogLine line, String stack, String thread) {
        var frames = stack.lines().limit(MAX_FRAMES + 1).collect(Collectors.toList());
        if (frames.size() > MAX_FRAMES) {
            frames.set(MAX_FRAMES, "\t…");
        }
        var text =
                Stream.concat(Stream.of(line.text()), frames.stream())
                        .map(Excerpts::truncateLine)
                        .collect(Collectors.joining("\n"));
        blocked.add(
                new Blocked(new Line(line.entryIndex(), line.time(), line.host(), text), thread));
    }

    Lines evidenceLines() {
        var nearest = new NearestInTime<Line>(time, MAX_THREADS);
        blocked.forEach(it -> nearest.add(it.line().time(), it.line()));
        return new Lines(nearest.inInsertionOrder(), nearest.omittedCount());
    }
}
