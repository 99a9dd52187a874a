package io.faultline.scenario.kind;

import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.SystemRuntime;
import io.faultline.scenario.format.Bindings;
import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.judge.ModelJudge;
import io.faultline.scenario.judge.SystemJudge;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.store.BuildManifest;
import io.faultline.scenario.swarm.Swarm;
import io.faultline.scenario.swarm.SwarmTargets;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// All that one kind of system adds to the way of a seed: its keys in a scenario, its runner, its
/// checks and its commands. The defaults are those of a model.
///
/// Models and entities are part of the core. The module of programs provides its kind as a service,
/// so the core names none of its classes.
public interface SystemKind {

    /// The record for a `Supplied` section of a scenario.
    default Class<?> recordOf(Class<?> section) {
        throw new IllegalArgumentException("no record for " + section);
    }

    /// Rewrites a file before its parameters are filled in.
    default Mapping prepare(Mapping scenario, Problems problems) {
        return scenario;
    }

    /// Resolves the paths of a file, and adds what follows from its own sections.
    default Mapping complete(Mapping scenario, DataFiles inputs) {
        return scenario;
    }

    /// Reports what is wrong with its sections, as far as they could be read.
    default void validate(Bindings bindings, Problems problems) {}

    /// Builds or loads the user's code.
    ///
    /// @param progress receives a message before a project is built
    /// @throws io.faultline.scenario.definition.ScenarioException if something cannot be built or
    ///   started
    default Scenario build(ParsedScenario parsed, Consumer<String> progress) {
        return parsed.scenario();
    }

    /// Rewrites the paths in its sections of a scenario's text.
    default String rewritePaths(String scenario, UnaryOperator<String> change) {
        return scenario;
    }

    /// The existing files and directories that a scenario names, from which results keep copies.
    default SortedSet<Path> inputPaths(Scenario scenario) {
        return new TreeSet<>();
    }

    /// The real paths of further files, of which no result may have a copy.
    default List<Path> privateFiles(Scenario scenario) {
        return List.of();
    }

    /// The entries of `inputs.json` that are no files.
    default Stream<BuildManifest.Entry> images(Scenario scenario) {
        return Stream.empty();
    }

    /// What a swarm may aim at; empty if it may aim at anything.
    default Optional<SwarmTargets> swarmTargets(Scenario scenario, Swarm swarm) {
        return scenario.topology().partitions() > 0
                ? Optional.empty()
                : Optional.of(SwarmTargets.ofActors(scenario, swarm));
    }

    default SystemRuntime runtime(Scenario scenario) {
        return new SystemRuntime(scenario);
    }

    default SystemJudge judge(Scenario scenario) {
        return new ModelJudge(scenario);
    }

    /// Its parts of the commands.
    ///
    /// @param type an interface of the command line, which the core does not know
    default <T> T commands(Class<T> type) {
        throw new IllegalArgumentException("no commands of " + type);
    }
}
