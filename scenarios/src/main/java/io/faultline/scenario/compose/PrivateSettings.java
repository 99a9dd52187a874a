package io.faultline.scenario.compose;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.program.PrivateValues;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Replaces the variables, commands and health checks that depend on a project's env files by
/// references to [PrivateValues].
public record PrivateSettings(ComposeProject project) {

    /// The services with references.
    List<ComposeService> concealedServices() {
        var references = store();
        return project.services().stream()
                .map(it -> replace(it, (name, _) -> references.get(name)))
                .toList();
    }

    /// Stores the values, and returns their references by name.
    Map<String, String> store() {
        var values = new TreeMap<String, String>();
        project.services()
                .forEach(it ->
                        replace(it, (name, value) -> values.computeIfAbsent(name, _ -> value)));
        return PrivateValues.store(values);
    }

    /// @param replacement takes the name and the text of each private value
    private ComposeService replace(ComposeService service, BinaryOperator<String> replacement) {
        var environment = new LinkedHashMap<>(service.environment());
        environment.replaceAll((name, value) ->
                !value.isEmpty() && isPrivate(service, "environment", name)
                        ? replacement.apply(service.name() + ".environment." + name, value)
                        : value);
        return RecordCopier.in(
                service,
                "environment",
                environment,
                "command",
                service.command().map(it -> replaceWords(service, it, 0, replacement, "command")),
                "entrypoint",
                service.entrypoint()
                        .map(it -> replaceWords(service, it, 0, replacement, "entrypoint")),
                "healthcheck",
                service.healthcheck()
                        .map(it ->
                                RecordCopier.in(
                                        it,
                                        "test",
                                        replaceWords(
                                                service,
                                                it.test(),
                                                1,
                                                replacement,
                                                "healthcheck",
                                                "test"))));
    }

    /// @param first the index of the first word that is no keyword
    private List<String> replaceWords(
            ComposeService service,
            List<String> words,
            int first,
            BinaryOperator<String> replacement,
            String... path) {
        return IntStream.range(0, words.size())
                .mapToObj(i ->
                        i >= first && isPrivate(service, path)
                                ? replacement.apply(
                                        "%s.%s.%s"
                                                .formatted(
                                                        service.name(), String.join(".", path), i),
                                        words.get(i))
                                : words.get(i))
                .toList();
    }

    private boolean isPrivate(ComposeService service, String... path) {
        return Trees.find(service.mergedYaml(), path).stream()
                .flatMap(Trees::sourcePositions)
                .anyMatch(project.privatePlaces()::contains);
    }

    /// Reads the project of a resolved scenario again, as far as that is possible.
    public static PrivateSettings reread(
            ComposeSettings settings, Map<String, String> environment) {
        var place = Place.whole(ComposePrograms.COMPOSE_KEY);
        var files = settings.files().stream().map(Path::of).toList();
        return new PrivateSettings(
                ComposeReader.read(
                        new ComposeSelection(
                                files,
                                false,
                                settings.profiles(),
                                settings.exclude().stream()
                                        .map(it -> Trees.textScalar(place, it))
                                        .toList(),
                                place),
                        environment,
                        new Problems()));
    }

    /// The env files and the files of `secrets`, which results must not have copies of.
    public List<Path> files() {
        return Stream.concat(
                        project.envFiles().stream(),
                        project.services().stream()
                                .flatMap(service ->
                                        service.mounts().stream()
                                                .filter(it ->
                                                        Trees.find(
                                                                        service.mergedYaml(),
                                                                        "secrets",
                                                                        it.target())
                                                                .isPresent()))
                                .flatMap(it -> it.source().stream())
                                .map(Path::of))
                .toList();
    }
}
