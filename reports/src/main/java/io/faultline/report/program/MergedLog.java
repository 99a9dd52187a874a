package io.faultline.report.program;

import static io.faultline.report.text.LogLevel.ERROR;
import static io.faultline.report.text.LogLevel.INFO;
import static io.faultline.report.text.LogLevel.WARN;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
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
import io.faultline.model.observation.ProgramObserved.FeatureRefused;
import io.faultline.model.observation.ProgramObserved.NativeCodeUsed;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProcessCrashed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHealthy;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.observation.ProgramObserved.ProgramUnhealthy;
import io.faultline.model.observation.ProgramObserved.SpuriousWakeup;
import io.faultline.model.observation.ProgramObserved.SubprocessExited;
import io.faultline.model.observation.ProgramObserved.SubprocessNotFound;
import io.faultline.model.observation.ProgramObserved.TestEnded;
import io.faultline.model.observation.ProgramObserved.TestInterrupted;
import io.faultline.model.observation.ProgramObserved.TestStarted;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.model.observation.ProgramObserved.UnsupportedFeature;
import io.faultline.model.observation.SocketObserved.AddressChanged;
import io.faultline.model.observation.SocketObserved.AliasMoved;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.report.belief.StatusChange;
import io.faultline.report.program.HostLine.Origin;
import io.faultline.report.program.LogClassifier.Part;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.Printable;
import io.faultline.report.text.SentenceTemplate;
import io.faultline.report.timeline.InjectionId;
import io.faultline.report.verdict.Assertion;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Streams the merged log of a run: the output of all programs, interleaved in time order with
/// events such as faults, crashes and restarts. It selects the entries of the trace and assigns
/// each to a host, for `hosts/merged.log`, `faultline logs` and reports. No lines are retained.
public final class MergedLog {

    /// The kinds of observation that produce a line.
    public static final List<Class<? extends Record>> LOGGED_KINDS =
            List.of(
                    Printed.class,
                    ProgramStarted.class,
                    ProgramExited.class,
                    TestStarted.class,
                    TestEnded.class,
                    TestInterrupted.class,
                    NodeCrashed.class,
                    NodeStopped.class,
                    NodePaused.class,
                    NodeResumed.class,
                    NodeWiped.class,
                    AddressChanged.class,
                    AliasMoved.class,
                    FileCallStalled.class,
                    ConnectionDisrupted.class,
                    ConnectionFailed.class,
                    FaultInjected.class,
                    FaultHealed.class);

    /// The start of a report's line for a failed connection.
    static final String CONNECTION_FAILURE_PREFIX = "connection with ";

    static final String RESTARTED = "restarted";

    private final Consumer<HostLine> lineConsumer;
    private final Map<String, Integer> startCountByHost =
            new HashMap<>(); // looked up, never iterated

    /// When the latest fault was injected, if it was a kill. Stored events do not record their
    /// causes, so a crash at the same instant is attributed to the kill.
    private Optional<SimTime> lastKillTime = Optional.empty();

    public MergedLog(Consumer<HostLine> lineConsumer) {
        this.lineConsumer = lineConsumer;
    }

    /// Reads the log as text.
    public static void forEachLine(Trace trace, Consumer<HostLine> reader) {
        trace.only(LOGGED_KINDS).forEach(new MergedLog(reader)::addEntry);
    }

    /// Reads the log for a report, which also shows all other observations of programs, such as
    /// opened ports, stalled threads and declared failures.
    static void forEachLine(ProgramRun run, Consumer<LogLine> reader) {
        var kinds = new ArrayList<Class<?>>(LOGGED_KINDS);
        kinds.add(ProgramObserved.class);
        var lines = new ReportLines(run);
        kinds.add(BeliefChanged.class);
        var declarations =
                run.beliefs().changes().stream()
                        .filter(StatusChange::isDeclaration)
                        .map(StatusChange::entry)
                        .collect(Collectors.toSet());
        for (var entry : run.trace().only(kinds)) {
            if (!(entry.what() instanceof BeliefChanged) || declarations.contains(entry.index())) {
                reader.accept(lines.toLogLine(entry));
            }
        }
    }

    /// @param entry an observation of one of the [#LOGGED_KINDS]
    public void addEntry(Trace.Entry entry) {
        var time = entry.time();
        var what = entry.what();
        var host = Printable.sanitize(LogLine.host(entry));
        if (what instanceof ProgramStarted(int start)) {
            startCountByHost.put(host, start);
        }
        if (what instanceof FaultInjected fault) {
            lastKillTime = Optional.of(time).filter(_ -> Kills.isKill(fault));
        }
        if (what instanceof Printed(var line, var isError)) {
            int start = startCountByHost.computeIfAbsent(host, _ -> 1);
            var origin = isError ? Origin.STDERR : Origin.STDOUT;
            lineConsumer.accept(new HostLine(time, host, start, origin, Printable.sanitize(line)));
        } else {
            var text =
                    what instanceof NodeCrashed(var node) && lastKillTime.equals(Optional.of(time))
                            ? Kills.describeKill(node)
                            : Printable.sanitize(
                                    SentenceTemplate.of(what.getClass())
                                            .orElseThrow()
                                            .render(what));
            lineConsumer.accept(
                    new HostLine(
                            time,
                            host,
                            startCountByHost.getOrDefault(host, 0),
                            Origin.EVENT,
                            text));
        }
    }

    /// Words the entries for a report, with levels and with what is known only from the whole run.
    private static final class ReportLines {
        private final ProgramRun run;
        private final LogClassifier classifier = new LogClassifier();
        private final Map<InjectionId, InjectedFault> faults =
                new HashMap<>(); // looked up, never iterated

        ReportLines(ProgramRun run) {
            this.run = run;
        }

        LogLine toLogLine(Trace.Entry entry) {
            return switch (entry.what()) {
                case Printed(var line, _) -> outputLine(entry, line);
                case AntithesisOutput(var line) -> outputLine(entry, line);
                case FaultInjected it -> {
                    var fault = run.faults().get(faults.size());
                    faults.put(InjectionId.of(it), fault);
                    yield eventLine(
                            entry, INFO, fault.numberedLabel() + " begins: " + fault.summary());
                }
                case FaultHealed it -> {
                    var fault = faults.get(InjectionId.of(it));
                    yield eventLine(
                            entry, INFO, fault.numberedLabel() + " ends: " + fault.summary());
                }
                case BeliefChanged it ->
                        eventLine(entry, INFO, "declares " + it.peer() + " failed");
                case ProgramObserved it -> programEventLine(entry, it);
                case ConnectionFailed it -> eventLine(entry, WARN, describe(it));
                case ConnectionDisrupted it -> eventLine(entry, INFO, describe(it));
                case AddressChanged it -> eventLine(entry, INFO, "new address " + it.address());
                case AliasMoved it -> eventLine(entry, INFO, it.alias() + " now leads here");
                case FileCallStalled(_, var call, var file) ->
                        eventLine(entry, INFO, "stalled before the " + call + " of " + file);
                case NodeCrashed _ -> eventLine(entry, INFO, describeCrash(entry));
                case NodeStopped _ -> eventLine(entry, INFO, "stopped");
                case NodePaused _ -> eventLine(entry, INFO, "paused");
                case NodeResumed _ -> eventLine(entry, INFO, "resumed");
                case NodeWiped _ -> eventLine(entry, INFO, "disk wiped");
                default -> throw new IllegalArgumentException(entry + " is not a log line");
            };
        }

        private LogLine outputLine(Trace.Entry entry, String raw) {
            // A colour code would otherwise be part of the next word, and hide a value.
            var line = raw.indexOf('\u001b') < 0 ? raw : Printable.sanitize(raw);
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

        private String describeCrash(Trace.Entry entry) {
            return HostState.after(entry, run).description()
                    + run.diskLosses().stream()
                            .filter(it ->
                                    it.time().equals(entry.time())
                                            && it.host().equals(LogLine.host(entry)))
                            .findFirst()
                            .map(loss -> "; " + DiscardedWrites.summary(loss))
                            .orElse("");
        }
    }

    private static String runLabel(int run, String command) {
        return "run " + run + (command.isEmpty() ? "" : " (" + command + ")");
    }

    private static LogLine programEventLine(Trace.Entry entry, ProgramObserved what) {
        return switch (what) {
            case ProgramStarted(int start) ->
                    eventLine(entry, INFO, start == 1 ? "started" : RESTARTED);
            case ProgramExited it ->
                    eventLine(
                            entry,
                            it.code() == 0 || it.isPlanned() ? INFO : ERROR,
                            "exited with code " + it.code());
            case TestStarted it ->
                    eventLine(entry, INFO, "began " + runLabel(it.run(), it.command()));
            case TestEnded it ->
                    eventLine(
                            entry,
                            it.code() == 0 ? INFO : ERROR,
                            runLabel(it.run(), it.command())
                                    + (it.timedOut()
                                            ? " timed out"
                                            : " ended with code " + it.code()));
            case TestInterrupted it ->
                    eventLine(entry, INFO, runLabel(it.run(), it.command()) + " was interrupted");
            case ProcessCrashed(var executable, var cause) ->
                    eventLine(entry, ERROR, executable + " crashed with " + cause);
            case ProgramHealthy _ -> eventLine(entry, INFO, "healthy");
            case ProgramUnhealthy(var reason) -> eventLine(entry, WARN, "unhealthy: " + reason);
            case PortOpened(int port) -> eventLine(entry, INFO, "listening on port " + port);
            case PortClosed(int port) -> eventLine(entry, INFO, "closed port " + port);
            case ThreadStuck(var thread, var why) ->
                    eventLine(entry, WARN, "stalled: thread '" + thread + "' " + why);
            case ThreadFreed(var thread) ->
                    eventLine(entry, INFO, "thread '" + thread + "' is no longer stalled");
            case UncaughtException(var name, var thrown, _) ->
                    eventLine(
                            entry, ERROR, "uncaught exception in thread '" + name + "': " + thrown);
            case AssertionFailed(var name, var thrown, _) ->
                    eventLine(entry, ERROR, "assertion failed in thread '" + name + "': " + thrown);
            case SpuriousWakeup(var name, var location) ->
                    eventLine(
                            entry,
                            INFO,
                            "spurious wake-up of thread '" + name + "' at " + location);
            case ThreadDeadlock(var threads, _) ->
                    eventLine(entry, ERROR, "deadlock between threads " + threads);
            case ProgramHung(var why) ->
                    eventLine(entry, WARN, "hung: no thread can run again, and " + why);
            case AgentStarted(var name) -> eventLine(entry, INFO, "started the agent " + name);
            case SubprocessExited(var command, int code) ->
                    eventLine(entry, INFO, "subprocess '" + command + "' exited with code " + code);
            case SubprocessNotFound(var command) ->
                    eventLine(entry, WARN, "subprocess '" + command + "': command not found");
            case UnsupportedFeature(var reason, _) -> eventLine(entry, ERROR, reason);
            case FeatureRefused(var feature) ->
                    eventLine(
                            entry,
                            WARN,
                            "asked for " + feature + ", which Faultline does not simulate");
            case NativeCodeUsed(var name, boolean simulated) when simulated ->
                    eventLine(entry, INFO, "called the simulated C function " + name);
            case NativeCodeUsed(var name, _) ->
                    eventLine(entry, INFO, "loaded the JNI library " + name);
            default -> eventLine(entry, INFO, what.toString());
        };
    }

    static String describe(ConnectionDisrupted hit) {
        return "%s hits the connection with %s (port %s)"
                .formatted(hit.fault(), hit.peer(), hit.port());
    }

    static String describe(ConnectionFailed failed) {
        return CONNECTION_FAILURE_PREFIX
                + "%s%s %s"
                        .formatted(
                                failed.peer(),
                                failed.port() == 0 ? "" : " (port %s)".formatted(failed.port()),
                                switch (failed.why()) {
                                    case REFUSED -> "refused";
                                    case RESET -> "reset";
                                    case TIMED_OUT -> "timed out";
                                    case UNREACHABLE -> "found no route to host";
                                    case UNRESOLVED ->
                                            "found no address, because that container is not"
                                                    + " running";
                                });
    }

    private static LogLine eventLine(Trace.Entry entry, LogLevel level, String text) {
        return new LogLine(
                entry.index(), entry.time(), LogLine.host(entry), level, Source.EVENT, text);
    }
}
