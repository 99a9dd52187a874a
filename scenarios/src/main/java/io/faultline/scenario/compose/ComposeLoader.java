package io.faultline.scenario.compose;

import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Loads Compose files into one tree in the [LongSyntax]: interpolates them, resolves `extends` and
/// `include`, and merges them in order.
final class ComposeLoader {

    private static final String SERVICES = "services";
    private static final List<String> RESOURCES =
            List.of(SERVICES, "volumes", "networks", "secrets", "configs", "models");
    private static final int MAX_DEPTH = 30;

    private final Problems problems;
    private final Values values;
    private final Map<Path, Optional<ComposeDocument>> documents = new HashMap<>();
    private final Set<Path> includesInProgress = new HashSet<>();

    ComposeLoader(Problems problems) {
        this.problems = problems;
        this.values = new Values(problems);
    }

    /// @param directory the base of the relative paths in all these files
    /// @param named where the files are named
    Mapping load(List<Path> files, Path directory, Variables variables, Place named) {
        var project = Trees.empty(named);
        for (var file : files) {
            var document = document(file, named);
            if (document.isEmpty()) {
                continue;
            }
            var loaded = prepare(document.get(), directory, variables);
            var tree =
                    Trees.updateValue(
                            loaded.tree,
                            SERVICES,
                            all -> Trees.mapValues(all, it -> resolveExtends(loaded, it, 0)));
            includesInProgress.add(file.toAbsolutePath().normalize());
            for (var include : Trees.find(tree, "include").map(Trees::items).orElse(List.of())) {
                tree = resolveInclude(tree, include, directory, variables);
            }
            includesInProgress.remove(file.toAbsolutePath().normalize());
            project =
                    ComposeMerge.merge(
                            document.get().applyResets(project, List.of()), tree, List.of());
        }
        return project;
    }

    Optional<ComposeDocument> document(Path file, Place named) {
        return documents.computeIfAbsent(
                file,
                _ ->
                        text(file, named)
                                .map(it -> ComposeDocument.parse(file.toString(), it, problems)));
    }

    Mapping envFile(
            Path file,
            Place named,
            Variables variables,
            Map<String, String> earlier,
            boolean isRaw) {
        return text(file, named)
                .map(it ->
                        new EnvFile(file.toString(), it, variables, problems).read(earlier, isRaw))
                .orElse(Trees.empty(named));
    }

    /// Adds the variables of a directory's `.env`, if it has one.
    Variables withDotEnv(Variables variables, Path directory, Place named) {
        var file = directory.resolve(".env");
        return Files.isRegularFile(file)
                ? variables.withDefaults(envFile(file, named, variables, Map.of(), false))
                : variables;
    }

    static Path directoryOf(Path file) {
        return file.resolveSibling("");
    }

    private Optional<String> text(Path file, Place named) {
        return new DataFiles(Optional.of(Path.of("")), problems, _ -> {})
                .text(named, file.toString());
    }

    private record Loaded(
            ComposeDocument document, Mapping tree, Path directory, Variables variables) {}

    private Loaded prepare(ComposeDocument document, Path directory, Variables variables) {
        var tree =
                new LongSyntax(directory, variables, values)
                        .expandProject((Mapping) variables.interpolate(document.tree()));
        return new Loaded(document, tree, directory, variables);
    }

    private Mapping resolveExtends(Loaded file, Entry service, int depth) {
        var own = values.mapping(service.value());
        var reference = Trees.find(own, "extends");
        var rest = own.with("extends", null);
        if (reference.isEmpty()) {
            return rest;
        }
        var place = reference.get().place();
        if (depth == MAX_DEPTH) {
            problems.add(place, "service '%s' extends itself".formatted(service.name()));
            return rest;
        }
        var source = extendedFile(file, reference.get());
        if (source.isEmpty()) {
            return rest;
        }
        var name = values.text(reference.get(), "service").orElse("");
        var candidates = Trees.entries(source.get().tree, SERVICES);
        var base = candidates.stream().filter(it -> it.name().equals(name)).findFirst();
        if (base.isEmpty()) {
            var names = candidates.stream().map(Entry::name).toList();
            problems.add(
                    place,
                    "extends unknown service '%s'%s".formatted(name, Names.known(name, names)));
            return rest;
        }
        var path = List.of(SERVICES, service.name());
        var inherited =
                file.document.applyResets(
                        resolveExtends(source.get(), base.get(), depth + 1), path);
        return ComposeMerge.merge(inherited, rest, path);
    }

    private Optional<Loaded> extendedFile(Loaded file, Yaml reference) {
        var named = Trees.find(reference, "file");
        if (named.isEmpty()) {
            return Optional.of(file);
        }
        return path(named.get(), file.directory)
                .flatMap(path ->
                        document(path, named.get().place())
                                .map(it -> prepare(it, directoryOf(path), file.variables)));
    }

    private Optional<Path> path(Yaml named, Path directory) {
        return values.parsed(named, it -> directory.resolve(it).normalize());
    }

    private List<Path> paths(Optional<Yaml> named, Path directory) {
        return named.map(Trees::items).orElse(List.of()).stream()
                .flatMap(it -> path(it, directory).stream())
                .toList();
    }

    private Mapping resolveInclude(Mapping tree, Yaml include, Path directory, Variables outer) {
        var place = include.place();
        var files =
                paths(
                        include instanceof Scalar
                                ? Optional.of(include)
                                : Trees.find(include, "path"),
                        directory);
        if (files.isEmpty()) {
            problems.add(place, "an include needs a path");
            return tree;
        }
        if (files.stream()
                        .anyMatch(
                                it -> includesInProgress.contains(it.toAbsolutePath().normalize()))
                || includesInProgress.size() > MAX_DEPTH) {
            problems.add(place, files.getFirst() + " includes itself");
            return tree;
        }
        var own =
                paths(Trees.find(include, "project_directory"), directory).stream()
                        .findFirst()
                        .orElse(directoryOf(files.getFirst()));
        var envFiles = paths(Trees.find(include, "env_file"), directory);
        var variables = envFiles.isEmpty() ? withDotEnv(outer, own, place) : outer;
        for (var file : envFiles.reversed()) {
            variables = variables.withDefaults(envFile(file, place, outer, Map.of(), false));
        }
        var included = load(files, own, variables, place);
        var resources = Trees.empty(place);
        for (var kind : RESOURCES) {
            if (Trees.find(included, kind).isPresent()) {
                resources = Trees.put(resources, included.entry(kind).orElseThrow());
            }
        }
        return ComposeMerge.merge(resources, tree, List.of());
    }
}
