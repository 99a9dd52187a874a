package io.faultline.scenario.cli;

import io.faultline.kernel.SimTime;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.DebugServer;
import io.faultline.scenario.execution.Inspection;
import io.faultline.scenario.execution.RunExtension;
import io.faultline.scenario.execution.ThreadDump;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The options of `faultline replay` for inspecting simulated programs: `--debug` stops at a
/// virtual time and waits for a Java debugger, and `--dump-at` takes thread dumps.
final class DebugOptions {

    private static final int DEFAULT_PORT = 5005;
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--debug",
            description =
                    "Stops the programs and waits for a Java debugger, such as IntelliJ IDEA, VS"
                            + " Code or jdb, on 127.0.0.1.")
    private boolean debug;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "The virtual time at which --debug stops. Default: the start of the run.",
            converter = OptionConverters.Length.class)
    private Duration at;

    @Option(
            names = "--debug-port",
            paramLabel = "PORT",
            description = "The port for --debug; 0 selects a free port. Default: 5005.")
    private Integer port;

    @Option(
            names = "--dump-at",
            paramLabel = "TIME",
            description =
                    "Prints the stacks of all threads of all hosts at this virtual time, and events"
                            + " only with --from or --to. May be repeated.",
            converter = OptionConverters.Length.class)
    private List<Duration> dumpsAt = new ArrayList<>();

    /// A replay and its thread dumps.
    ///
    /// @param wasTerminated whether the debugger ended the run
    record Replay(Run run, List<ThreadDump> dumps, boolean wasTerminated) {}

    boolean isDebugging() {
        return debug;
    }

    boolean requestsThreadDumps() {
        return !dumpsAt.isEmpty();
    }

    /// Replays a scenario as the options specify.
    Replay replay(RunSource.Meant meant, Watch watch, PrintWriter err) {
        var scenario = meant.scenario();
        checkOptions(scenario);
        var options = new Run.Options(meant.command(), Version.text()).watchedBy(watch);
        if (!debug && !requestsThreadDumps()) {
            return new Replay(Run.of(scenario, options), List.of(), false);
        }
        var times = dumpsAt.stream().map(SimTime::of).distinct().sorted().toList();
        var server =
                debug ? Optional.of(startDebugServer(watch, err)) : Optional.<DebugServer>empty();
        try {
            var inspection = new Inspection(times, server);
            var run = Run.of(scenario, options, inspection);
            watch.silence();
            var end = run.result().outcome().clock();
            if (!watch.isInterrupted() && !end.isBefore(scenario.latestEnd())) {
                checkTimes(end, "the end of the run");
            }
            if (server.filter(it -> !it.hasReachedStopTime()).isPresent()) {
                warnTimeNotReached(run, "--at", stopTime(), err);
            }
            times.stream()
                    .skip(inspection.dumps().size())
                    .forEach(time -> warnTimeNotReached(run, "--dump-at", time, err));
            return new Replay(
                    run,
                    inspection.dumps(),
                    server.filter(DebugServer::wasTerminatedByDebugger).isPresent());
        } finally {
            server.ifPresent(DebugServer::close);
        }
    }

    private void checkOptions(Scenario scenario) {
        if (!debug && at != null) {
            throw new UsageException(
                    "--at must be used with --debug; use --dump-at for stacks, or --from for"
                            + " events");
        }
        if (!debug && port != null) {
            throw new UsageException("--debug-port must be used with --debug");
        }
        if (port != null && (port < 0 || port > MAX_PORT)) {
            throw new UsageException("--debug-port must be between 0 and 65535; got " + port);
        }
        if ((debug || requestsThreadDumps()) && !Inspection.isInspectable(scenario)) {
            throw new UsageException(
                    "%s requires programs, but %s is a model and has no threads; use --from, --to and --step to follow its events"
                            .formatted(debug ? "--debug" : "--dump-at", scenario.name()));
        }
        if (debug && !DebugServer.isAvailable()) {
            throw new UsageException(
                    "--debug requires the module jdk.jdwp.agent, which this Java runtime lacks; set"
                            + " FAULTLINE_JAVA_HOME to a full JDK");
        }
        checkTimes(RunExtension.latestEnd(scenario), "the latest possible end of the run");
    }

    private void checkTimes(SimTime end, String noun) {
        checkTimeOption("--at", stopTime(), end, noun);
        dumpsAt.forEach(time -> checkTimeOption("--dump-at", SimTime.of(time), end, noun));
    }

    private static void checkTimeOption(String option, SimTime time, SimTime end, String noun) {
        if (time.isAfter(end)) {
            throw new UsageException(
                    "%s must not be later than %s, %s; got %s".formatted(option, noun, end, time));
        }
    }

    private SimTime stopTime() {
        return at == null ? SimTime.ZERO : SimTime.of(at);
    }

    private DebugServer startDebugServer(Watch watch, PrintWriter err) {
        int chosen = port == null ? DEFAULT_PORT : port;
        try {
            return new DebugServer(
                    chosen,
                    stopTime(),
                    address -> {
                        watch.silence();
                        err.println(
                                "stopped at %s; waiting for a debugger on %s"
                                        .formatted(stopTime(), address));
                        err.println("attach your IDE to this address, or: jdb -attach " + address);
                    });
        } catch (IOException e) {
            throw new UsageException(
                    "cannot listen for a debugger on port %s: %s; choose another port with --debug-port"
                            .formatted(chosen, e.getMessage()));
        }
    }

    private static void warnTimeNotReached(Run run, String option, SimTime time, PrintWriter err) {
        err.println(
                "faultline: the run ended at %s, before it reached %s %s"
                        .formatted(run.result().outcome().clock(), option, time));
    }
}
