package io.faultline.scenario.shrink;

import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Draft;
import io.faultline.scenario.campaign.Draft.Path;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.format.Names;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The state of shrinking a failing scenario: holds the smallest scenario found so far that fails
/// in the same way. Runs candidate simplifications, several in parallel, and accepts the first one
/// that preserves the failure. Candidates that were tried before are skipped.
final class ShrinkState {

    private static final Run.Options OPTIONS = new Run.Options("the same scenario and seed", "");

    private final LocalEngine engine;
    private final int jobs;
    private final List<Path> left;
    private final BooleanSupplier over;
    private final Signature original;
    private final Optional<String> guilty;
    private final Set<String> refused = new HashSet<>();
    private Draft draft;
    private Scenario scenario;
    private Run run;
    private int runs = 1;
    private boolean complete = true;

    /// A candidate that parses as a valid scenario.
    ///
    /// @param meant the parsed scenario
    /// @param run the scenario's run; empty if the candidate only omits a default, or the time is
    ///   up
    private record Trial(Draft draft, Scenario meant, Optional<FutureTask<Optional<Run>>> run) {}

    /// @param jobs the number of candidates that run in parallel
    /// @param left the paths that must stay unmodified, with everything below them
    /// @param over checked before each run: whether the time budget is used up
    /// @throws IllegalArgumentException if one of the paths in `left` does not exist
    ShrinkState(
            Scenario scenario,
            Run run,
            LocalEngine engine,
            int jobs,
            List<Path> left,
            BooleanSupplier over) {
        this.engine = engine;
        this.jobs = jobs;
        this.left = left;
        this.over = over;
        this.scenario = scenario.withoutParams();
        this.draft = Draft.of(ScenarioWriter.write(this.scenario));
        this.run = run;
        this.original = Signature.of(run);
        this.guilty = Signature.first(run.result().verdict()).map(Judgement::name);
        for (var path : left) {
            if (draft.at(path).isEmpty()) {
                throw new IllegalArgumentException(
                        "the path '%s' does not exist in %s%s"
                                .formatted(
                                        path,
                                        scenario.name(),
                                        Names.hint(
                                                path.toString(),
                                                draft.paths().stream()
                                                        .map(Path::toString)
                                                        .toList())));
            }
        }
    }

    /// Runs a scenario; empty if the engine was interrupted.
    static Optional<Run> run(Scenario scenario, LocalEngine engine) {
        return engine.run(scenario, OPTIONS);
    }

    Draft draft() {
        return draft;
    }

    Scenario scenario() {
        return scenario;
    }

    Run run() {
        return run;
    }

    /// The failure signature of the current scenario.
    Signature signature() {
        return Signature.of(run);
    }

    /// The number of runs so far.
    int runs() {
        return runs;
    }

    /// False once shrinking was cut short by the time budget or an interrupt.
    boolean isComplete() {
        return complete;
    }

    /// Accepts a candidate if it preserves the failure, or only omits a default.
    boolean take(Draft candidate) {
        return first(Stream.of(candidate)) == 0;
    }

    /// Accepts the first acceptable candidate. The choice does not depend on the parallelism.
    ///
    /// @return the candidate's index, or -1
    int first(Stream<Draft> candidates) {
        var rest = candidates.iterator();
        for (int from = 0; rest.hasNext() && complete; from += jobs) {
            var trials = new ArrayList<Optional<Trial>>();
            while (rest.hasNext() && trials.size() < jobs) {
                trials.add(trial(rest.next()));
            }
            make(trials.stream().flatMap(Optional::stream).flatMap(it -> it.run().stream()));
            for (int i = 0; i < trials.size() && complete; i++) {
                if (trials.get(i).filter(this::isTaken).isPresent()) {
                    return from + i;
                }
            }
        }
        return -1;
    }

    /// Starts runs in parallel, the first one on the calling thread.
    private static void make(Stream<FutureTask<Optional<Run>>> runs) {
        var all = runs.toList();
        all.stream().skip(1).forEach(run -> Thread.ofPlatform().name("shrink").start(run));
        all.stream().limit(1).forEach(FutureTask::run);
    }

    private Optional<Trial> trial(Draft candidate) {
        return meaning(candidate)
                .map(meant -> {
                    boolean isMade = !meant.equals(scenario) && !over.getAsBoolean();
                    var run = new FutureTask<>(() -> attempt(meant));
                    return new Trial(candidate, meant, Optional.of(run).filter(_ -> isMade));
                });
    }

    /// Runs a candidate; empty if the run throws without a result, which is a different failure.
    private Optional<Run> attempt(Scenario changed) {
        try {
            return run(changed, engine);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError _) {
            return Optional.empty();
        }
    }

    private boolean isTaken(Trial trial) {
        var text = trial.draft().yaml();
        if (refused.contains(text)) {
            return false; // An identical candidate was in the same batch.
        }
        if (!trial.meant().equals(scenario)) {
            var again = trial.run().flatMap(ShrinkState::result);
            if (trial.run().isEmpty() || engine.isInterrupted()) {
                complete = false;
                return false;
            }
            runs++;
            if (again.filter(this::isTheSame).isEmpty()) {
                refused.add(text);
                return false;
            }
            run = again.get();
        }
        scenario = trial.meant();
        draft = trial.draft();
        refused.add(text); // Prevents cycles.
        return true;
    }

    /// Whether a run shows the original failure. With real programs, it suffices that the same
    /// check is violated: other violations, and their order, depend on thread scheduling.
    private boolean isTheSame(Run again) {
        return Signature.of(again).equals(original)
                || scenario.system().isBlackBox()
                        && again.failure().isEmpty()
                        && again.result().verdict().judgements().stream()
                                .filter(judgement -> judgement.answer() == Answer.VIOLATED)
                                .anyMatch(
                                        judgement -> guilty.equals(Optional.of(judgement.name())));
    }

    private static <T> T result(FutureTask<T> run) {
        try {
            return run.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run failed with an internal error", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /// Removes settings that equal their defaults, without running the scenario.
    void leaveDefaultsOut(Predicate<Path> which) {
        for (var path : draft.paths()) {
            if (which.test(path) && draft.at(path).isPresent()) {
                var shorter = draft.without(path);
                if (meaning(shorter).filter(scenario::equals).isPresent()) {
                    draft = shorter;
                }
            }
        }
    }

    /// Parses a candidate; empty if it is invalid, changes something protected, or was tried
    /// before.
    private Optional<Scenario> meaning(Draft candidate) {
        if (!complete
                || left.stream().anyMatch(path -> !candidate.at(path).equals(draft.at(path)))) {
            return Optional.empty();
        }
        var text = candidate.yaml();
        if (refused.contains(text)) {
            return Optional.empty();
        }
        try {
            var meant = new ScenarioParser(Judge.VOCABULARY).parse(new Source("", text), Map.of());
            if (meant.equals(scenario) || leavesPrograms(meant)) {
                return Optional.of(meant);
            }
        } catch (ScenarioException _) {
            // An invalid candidate is rejected below.
        }
        refused.add(text);
        return Optional.empty();
    }

    /// Whether a candidate keeps the programs and their environment unchanged. The file does not
    /// show what the programs need, and removing it would make the expectations fail for the wrong
    /// reason.
    private boolean leavesPrograms(Scenario changed) {
        return !scenario.system().isBlackBox()
                || changed.system().equals(scenario.system())
                        && changed.clients().equals(scenario.clients())
                        && changed.topology().equals(scenario.topology())
                        && changed.phases().equals(scenario.phases())
                        && changed.expect().equals(scenario.expect());
    }
}
