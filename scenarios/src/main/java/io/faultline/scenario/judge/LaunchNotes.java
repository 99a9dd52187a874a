package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.AgentStarted;
import io.faultline.model.observation.ProgramObserved.SubprocessExited;
import io.faultline.model.observation.ProgramObserved.SubprocessNotFound;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Programs;
import io.faultline.scenario.program.JvmOptionSettings;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Reports where programs did not run as on a real host: ignored JVM options, the limits of agents,
/// and subprocesses.
public record LaunchNotes(Programs programs, Trace trace) {

    private static final int MAX_COMMANDS = 4;
    private static final int MAX_COMMAND_LENGTH = 80;

    private static final String AGENT_LIMITS =
            "instrumented application classes as they were loaded, but not those of the JDK, such"
                    + " as java.net.http and executors";

    /// Adds the notes as checks that hold, and hints to the checks that do not.
    public void addTo(List<Judgement> judgements) {
        LaunchHints.addTo(judgements, trace);
        var ignored =
                programs.code().stream()
                        .flatMap(it -> programs.launch(it.name()).ignored(it::places).stream())
                        .toList();
        if (!ignored.isEmpty()) {
            judgements.add(
                    note("JVM options", "without effect: " + JvmOptionSettings.describe(ignored)));
        }
        if (trace.has(AgentStarted.class)) {
            judgements.add(note("Java agents", AGENT_LIMITS));
        }
        if (trace.has(SubprocessExited.class) || trace.has(SubprocessNotFound.class)) {
            judgements.add(note("subprocesses", subprocesses()));
        }
    }

    private String subprocesses() {
        var missing = new LinkedHashSet<String>();
        var simulated = new LinkedHashSet<String>();
        trace.all(SubprocessNotFound.class).forEach(it -> missing.add(it.command()));
        trace.all(SubprocessExited.class).forEach(it -> simulated.add(it.command()));
        var parts = new ArrayList<String>();
        if (!missing.isEmpty()) {
            parts.add(
                    "not found: %s (the program's setting 'commands' can give a result)"
                            .formatted(listed(missing)));
        }
        if (!simulated.isEmpty()) {
            parts.add("simulated: " + listed(simulated));
        }
        return String.join("; ", parts);
    }

    private static String listed(Set<String> commands) {
        int more = commands.size() - MAX_COMMANDS;
        return commands.stream()
                .limit(MAX_COMMANDS)
                .map(it ->
                        it.length() > MAX_COMMAND_LENGTH
                                ? it.substring(0, MAX_COMMAND_LENGTH) + "…"
                                : it)
                .collect(
                        Collectors.joining(
                                "', '", "'", more > 0 ? "' and " + more + " more" : "'"));
    }

    static Judgement note(String name, String text) {
        return new Judgement(CheckKind.NOTE.of(name), Concern.COVERAGE, Answer.HELD, text);
    }
}
