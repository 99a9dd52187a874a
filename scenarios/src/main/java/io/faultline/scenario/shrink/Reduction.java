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

/// The smallest scenario so far in which the same goes wrong. Changes of it are tried, and taken if
/// it still does.
final class Reduction {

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

    /// A change that makes sense.
    ///
    /// @param meant what it makes of the scenario
    /// @param run of that; nothing if it only leaves a default out, or if the time is over
    private record Trial(Draft draft, Scenario meant, Optional<FutureTask<Optional<Run>>> run) {}

    /// @param jobs how many changes are tried at once
    /// @param left what is left as it is, with all that is below it
    /// @param over asked before each run whether it is time to end
    /// @throws IllegalArgumentException if there is nothing at a place that is left as it is
    Reduction(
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

    /// The run of a scenario; nothing if the engine was interrupted.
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

    /// What goes wrong.
    Signature signature() {
        return Signature.of(run);
    }

    /// How many runs it took.
    int runs() {
        return runs;
    }

    /// Whether the time has not been over so far.
    boolean isComplete() {
        return complete;
    }

    /// Takes a change if the same still goes wrong, or if it only leaves a default out.
    boolean take(Draft candidate) {
        return first(Stream.of(candidate)) == 0;
    }

    /// Takes the first of some changes that can be taken. Which one that is does not depend on how
    /// many are tried at once.
    ///
    /// @return its position, or -1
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

    /// Makes some runs at once.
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

    /// Nothing if there is nothing left of the run to be judged: then something else goes wrong.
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
            return false; // The same was tried at the same time.
        }
        if (!trial.meant().equals(scenario)) {
            var again = trial.run().flatMap(Reduction::result);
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
        refused.add(text); // There is no way back.
        return true;
    }

    /// Whether the same goes wrong in a run. What else does, and what comes first, depends on the
    /// order in which the threads of programs run, and does not matter.
    private boolean isTheSame(Run again) {
        return Signature.of(again).equals(original)
                || scenario.programs().isPresent()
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

    /// Leaves out what says no more than the defaults, without a run.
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

    /// What a change makes of the scenario; nothing if it makes no sense, or was refused.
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
            // It makes no sense.
        }
        refused.add(text);
        return Optional.empty();
    }

    /// Whether programs, if there are any, have what they need to do their work: what that is does
    /// not stand in the file, and without it, whatever is expected of them would be missing as
    /// well.
    private boolean leavesPrograms(Scenario changed) {
        return scenario.programs().isEmpty()
                || changed.programs().equals(scenario.programs())
                        && changed.clients().equals(scenario.clients())
                        && changed.topology().equals(scenario.topology())
                        && changed.phases().equals(scenario.phases())
                        && changed.expect().equals(scenario.expect());
    }
}
