package io.faultline.scenario.compose;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/// The variables of a Compose project: those of the process, then those of `.env` files. Records
/// which of the process's variables were used, and which variables were not set.
final class Variables {

    private final Map<String, String> processEnvironment;
    private final Map<String, String> fromFiles;
    private final SortedSet<String> usedFromProcess;
    private final Set<ComposeProject.UnsetVariable> unsetVariables;
    private final Problems problems;

    Variables(Map<String, String> processEnvironment, Problems problems) {
        this.processEnvironment = processEnvironment;
        this.fromFiles = Map.of();
        this.usedFromProcess = new TreeSet<>();
        this.unsetVariables = new LinkedHashSet<>();
        this.problems = problems;
    }

    private Variables(Variables outer, Map<String, String> fromFiles) {
        this.processEnvironment = outer.processEnvironment;
        this.fromFiles = fromFiles;
        this.usedFromProcess = outer.usedFromProcess;
        this.unsetVariables = outer.unsetVariables;
        this.problems = outer.problems;
    }

    /// These variables, and those of a mapping that are not set yet.
    Variables withDefaults(Mapping defaults) {
        var all = new HashMap<>(fromFiles);
        for (var entry : defaults.entries()) {
            new Values(problems)
                    .readText(entry.value())
                    .ifPresent(it -> all.putIfAbsent(entry.name(), it));
        }
        return new Variables(this, all);
    }

    Optional<String> get(String name) {
        if (processEnvironment.containsKey(name)) {
            usedFromProcess.add(name);
            return Optional.of(processEnvironment.get(name));
        }
        return Optional.ofNullable(fromFiles.get(name));
    }

    /// Interpolates all values of a tree, but not its keys.
    Yaml interpolate(Yaml node) {
        return switch (node) {
            case Scalar(var place, var text, _) ->
                    text.contains("$")
                            ? Trees.textScalar(place, interpolate(place, text, Map.of()))
                            : node;
            case Sequence(var place, var items) ->
                    new Sequence(place, items.stream().map(this::interpolate).toList());
            case Mapping _ -> Trees.mapValues(node, it -> interpolate(it.value()));
        };
    }

    /// @param fallback the values of variables that the project does not set
    String interpolate(Place place, String text, Map<String, String> fallback) {
        Consumer<String> missing =
                name -> unsetVariables.add(new ComposeProject.UnsetVariable(name, place));
        try {
            return new Interpolation(
                            name -> get(name).or(() -> Optional.ofNullable(fallback.get(name))),
                            missing)
                    .apply(text);
        } catch (IllegalArgumentException e) {
            problems.add(place, e.getMessage());
            missing.accept(text);
            return "";
        }
    }

    List<String> usedFromProcess() {
        return List.copyOf(usedFromProcess);
    }

    List<ComposeProject.UnsetVariable> unsetVariables() {
        return List.copyOf(unsetVariables);
    }
}
