package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.ProcessCrashed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramUnhealthy;
import io.faultline.report.diagnosis.FailureChain;
import io.faultline.report.diagnosis.FutileRecovery;
import io.faultline.report.text.Printable;
import io.faultline.scenario.Judge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds the exits and fatal signals that no fault asked for. An exit with code 0 counts only for a
/// server, because any other program may have finished its work.
final class UnplannedExits {

    private static final int MAX_QUOTE_LENGTH = 300;
    private static final Duration MAX_WRAPPER_EXIT_DELAY = Duration.ofMillis(100);

    private final FinishedRun run;
    private final ExitCauses causes = new ExitCauses();
    private final Set<String> servers;
    private final List<ProgramFinding> findings = new ArrayList<>();

    private UnplannedExits(FinishedRun run) {
        this.run = run;
        servers = Judge.serverNames(run.scenario());
    }

    /// In order of time.
    static List<ProgramFinding> in(FinishedRun run) {
        var trace = run.trace();
        if (!trace.has(ProgramExited.class) && !trace.has(ProcessCrashed.class)) {
            return List.of();
        }
        var exits = new UnplannedExits(run);
        trace.only(ProgramObserved.class).forEach(exits::read);
        return exits.findings;
    }

    private void read(Trace.Entry entry) {
        if (entry.what() instanceof ProcessCrashed(var executable, var cause)) {
            addFinding(entry, "had a process of %s crash with %s".formatted(executable, cause));
        } else if (entry.what() instanceof ProgramExited exit && !exit.unhealthy().isEmpty()) {
            var sentence =
                    "at %s: %s was stopped by its health check: %s"
                            .formatted(entry.time(), entry.actor(), exit.unhealthy());
            findings.add(
                    new ProgramFinding(
                            entry,
                            List.of(entry.actor(), ProgramUnhealthy.class),
                            sentence,
                            true,
                            isPartOfRestartLoopOrCascade(entry)));
        } else if (entry.what() instanceof ProgramExited exit
                && !exit.isPlanned()
                && (exit.code() != 0 || servers.contains(entry.actor()))
                && !isWrapperExitAfterCrash(entry)) {
            addFinding(entry, "exited with code " + exit.code());
        }
        causes.read(entry);
    }

    /// A wrapper such as `npm` or a shell exits right after its child.
    private boolean isWrapperExitAfterCrash(Trace.Entry exit) {
        if (findings.isEmpty()) {
            return false;
        }
        var last = findings.getLast().witness();
        return last.what() instanceof ProcessCrashed
                && last.actor().equals(exit.actor())
                && exit.time().since(last.time()).compareTo(MAX_WRAPPER_EXIT_DELAY) <= 0;
    }

    private void addFinding(Trace.Entry entry, String what) {
        var cause = causes.causeOf(entry);
        var detail =
                cause.error()
                        .map(it -> ": " + excerpt(it))
                        .or(() ->
                                cause.lastLine()
                                        .map(it ->
                                                ", without an error message; its last line: "
                                                        + excerpt(it)))
                        .orElse(", without any output");
        boolean isExpected = run.expects(entry);
        boolean isFalseStart =
                run.startupFailure()
                        .filter(it -> it.programName().equals(entry.actor()))
                        .isPresent();
        if (!isExpected) {
            findings.add(
                    new ProgramFinding(
                            entry,
                            List.of(
                                    entry.actor(),
                                    what,
                                    cause.error().map(it -> it.split(":", 2)[0])),
                            "at %s: %s %s%s".formatted(entry.time(), entry.actor(), what, detail),
                            true,
                            cause.crashEntry().isPresent()
                                    || isFalseStart
                                    || isPartOfRestartLoopOrCascade(entry)));
        }
    }

    /// Whether an exit is part of a restart loop or of a cascade, which then names the failure.
    private boolean isPartOfRestartLoopOrCascade(Trace.Entry exit) {
        return run.diagnosisFindings().stream()
                .filter(it ->
                        it.isCertain()
                                && !exit.time().isBefore(it.from())
                                && !exit.time().isAfter(it.to()))
                .anyMatch(finding ->
                        switch (finding.certificate()) {
                            case FutileRecovery.RestartLoop loop ->
                                    loop.host().equals(exit.actor());
                            case FailureChain.Chain chain ->
                                    chain.failures().stream()
                                            .anyMatch(it -> it.host().equals(exit.actor()));
                            default -> false;
                        });
    }

    private static String excerpt(String line) {
        return Printable.sanitize(Printable.truncate(line, MAX_QUOTE_LENGTH));
    }
}
