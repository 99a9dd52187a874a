package io.faultline.report.program;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.NodeWiped;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.AgentStarted;
import io.faultline.model.observation.ProgramObserved.AntithesisOutput;
import io.faultline.model.observation.ProgramObserved.AssertionFailed;
import io.faultline.model.observation.ProgramObserved.NativeCodeUsed;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.observation.ProgramObserved.SpuriousWakeup;
import io.faultline.model.observation.ProgramObserved.SubprocessExited;
import io.faultline.model.observation.ProgramObserved.SubprocessNotFound;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.model.observation.ProgramObserved.UnsupportedFeature;
import io.faultline.model.observation.SocketObserved.AddressChanged;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.report.course.InjectionId;
import io.faultline.report.program.LogClassifier.Part;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.Printable;
import io.faultline.report.verdict.Assertion;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Streams the merged log of a run from its trace: the output of all programs, interleaved in time
/// order with events such as faults, crashes and failed connections. No lines are retained.
final class MergedLog {

    /// The start of the line for a failed connection.
    static final String CONNECTION = "connection with ";

    static final String RESTARTED = "restarted";

    private final ProgramRun run;
    private final LogClassifier classifier = new LogClassifier();
    private final Map<InjectionId, InjectedFault> faults =
            new HashMap<>(); // looked up, never iterated

    private MergedLog(ProgramRun run) {
        this.run = run;
    }

    static void read(ProgramRun run, Consumer<LogLine> reader) {
        var log = new MergedLog(run);
        for (var entry :
                run.trace()
                        .only(
                                ProgramObserved.class,
                                FaultInjected.class,
                                FaultHealed.class,
                                NodeCrashed.class,
                                NodeStopped.class,
                                NodePaused.class,
                                NodeResumed.class,
                                NodeWiped.class,
                                AddressChanged.class,
                                FileCallStalled.class,
                                ConnectionDisrupted.class,
                                ConnectionFailed.class)) {
            reader.accept(log.line(entry));
        }
    }

    private LogLine line(Trace.Entry entry) {
        return switch (entry.what()) {
            case Printed(var line, _) -> output(entry, line);
            case AntithesisOutput(var line) -> output(entry, line);
            case FaultInjected it -> {
                var fault = run.faults().get(faults.size());
                faults.put(InjectionId.of(it), fault);
                yield fault(entry, fault.name() + " begins: " + fault.summary());
            }
            case FaultHealed it -> {
                var fault = faults.get(InjectionId.of(it));
                yield fault(entry, fault.name() + " ends: " + fault.summary());
            }
            case ProgramObserved it -> program(entry, it);
            case ConnectionFailed it -> event(entry, LogLevel.WARN, describe(it));
            case ConnectionDisrupted it -> event(entry, LogLevel.INFO, describe(it));
            case AddressChanged it -> event(entry, LogLevel.INFO, "new address " + it.address());
            case FileCallStalled it ->
                    event(
                            entry,
                            LogLevel.INFO,
                            "stalled before the %s of %s".formatted(it.call(), it.file()));
            case NodeCrashed _ -> event(entry, LogLevel.INFO, crash(entry));
            case NodeStopped _ -> event(entry, LogLevel.INFO, "stopped");
            case NodePaused _ -> event(entry, LogLevel.INFO, "paused");
            case NodeResumed _ -> event(entry, LogLevel.INFO, "resumed");
            case NodeWiped _ -> event(entry, LogLevel.INFO, "disk wiped");
            default -> throw new IllegalArgumentException(entry + " is not a log line");
        };
    }

    private LogLine output(Trace.Entry entry, String raw) {
        // A colour code would otherwise be part of the next word, and hide a value.
        var line = raw.indexOf('\u001b') < 0 ? raw : Printable.of(raw);
        var host = entry.actor();
        var classified = classifier.classify(entry.time(), host, line);
        return new LogLine(
                entry.index(),
                entry.time(),
                host,
                classified.level(),
                classified.part() == Part.MESSAGE ? Source.OUTPUT : Source.CONTINUATION,
                Assertion.in(line).map(Object::toString).orElse(line));
    }

    private String crash(Trace.Entry entry) {
        return HostState.after(entry, run).description()
                + run.diskLosses().stream()
                        .filter(it ->
                                it.time().equals(entry.time())
                                        && it.host().equals(LogLine.host(entry)))
                        .findFirst()
                        .map(loss -> "; " + DiscardedWrites.summary(loss))
                        .orElse("");
    }

    private static LogLine program(Trace.Entry entry, ProgramObserved what) {
        return switch (what) {
            case ProgramStarted(int start) ->
                    event(entry, LogLevel.INFO, start == 1 ? "started" : RESTARTED);
            case ProgramExited(int code) ->
                    event(
                            entry,
                            code == 0 ? LogLevel.INFO : LogLevel.ERROR,
                            "exited with code " + code);
            case PortOpened(int port) -> event(entry, LogLevel.INFO, "listening on port " + port);
            case PortClosed(int port) -> event(entry, LogLevel.INFO, "closed port " + port);
            case ThreadStuck(var thread, var why) ->
                    event(entry, LogLevel.WARN, "stalled: thread '" + thread + "' " + why);
            case ThreadFreed(var thread) ->
                    event(entry, LogLevel.INFO, "thread '" + thread + "' is no longer stalled");
            case UncaughtException(var thread, var exception, _) ->
                    event(
                            entry,
                            LogLevel.ERROR,
                            "uncaught exception in thread '" + thread + "': " + exception);
            case AssertionFailed(var thread, var exception, _) ->
                    event(
                            entry,
                            LogLevel.ERROR,
                            "assertion failed in thread '" + thread + "': " + exception);
            case SpuriousWakeup(var thread, var location) ->
                    event(
                            entry,
                            LogLevel.INFO,
                            "spurious wake-up of thread '" + thread + "' at " + location);
            case ThreadDeadlock(var threads, _) ->
                    event(entry, LogLevel.ERROR, "deadlock between threads " + threads);
            case ProgramHung(var why) ->
                    event(entry, LogLevel.WARN, "hung: no thread can run again, and " + why);
            case AgentStarted(var name) -> event(entry, LogLevel.INFO, "started the agent " + name);
            case SubprocessExited(var command, int code) ->
                    event(
                            entry,
                            LogLevel.INFO,
                            "subprocess '" + command + "' exited with code " + code);
            case SubprocessNotFound(var command) ->
                    event(entry, LogLevel.WARN, "subprocess '" + command + "': command not found");
            case UnsupportedFeature(var reason, _) -> event(entry, LogLevel.ERROR, reason);
            case NativeCodeUsed(var name, boolean simulated) ->
                    event(
                            entry,
                            LogLevel.INFO,
                            (simulated
                                            ? "called the simulated C function "
                                            : "loaded the JNI library ")
                                    + name);
            default -> event(entry, LogLevel.INFO, what.toString());
        };
    }

    static String describe(ConnectionDisrupted hit) {
        return "%s hits the connection with %s (port %s)"
                .formatted(hit.fault(), hit.peer(), hit.port());
    }

    static String describe(ConnectionFailed failed) {
        return CONNECTION
                + "%s (port %s) %s"
                        .formatted(
                                failed.peer(),
                                failed.port(),
                                switch (failed.why()) {
                                    case REFUSED -> "refused";
                                    case RESET -> "reset";
                                    case TIMED_OUT -> "timed out";
                                    case UNREACHABLE -> "found no route to host";
                                });
    }

    private static LogLine event(Trace.Entry entry, LogLevel level, String text) {
        return new LogLine(
                entry.index(), entry.time(), LogLine.host(entry), level, Source.EVENT, text);
    }

    private static LogLine fault(Trace.Entry entry, String text) {
        return new LogLine(entry.index(), entry.time(), "", LogLevel.INFO, Source.EVENT, text);
    }
}
