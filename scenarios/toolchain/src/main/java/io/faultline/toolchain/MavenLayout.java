package io.faultline.toolchain;

import io.faultline.toolchain.BuildLayout.Role;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the files that a Maven build depends on, without running Maven, so that a cached build is
/// invalidated when they change. Over-approximates: all profiles are considered, and every value in
/// a POM is treated as a possible path.
final class MavenLayout {

    private static final List<String> ENV_VARIABLES_WITH_ARGUMENTS =
            List.of("MAVEN_ARGS", "MAVEN_OPTS", "MAVEN_CONFIG", "JAVA_TOOL_OPTIONS");

    private final Path root;
    private final BuildEnvironment environment;
    private final Map<Path, Pom> pomsByFile = new HashMap<>(); // never iterated
    private final List<Path> configurationFiles;
    private final List<String> arguments = new ArrayList<>();
    private final List<Map.Entry<String, String>> propertyDefinitions = new ArrayList<>();
    private BuildLayout layout;

    private MavenLayout(
            Path root, List<String> given, BuildEnvironment environment, BuildLayout reported) {
        this.root = root;
        this.environment = environment;
        this.layout = reported;
        configurationFiles =
                ProjectBuild.selfAndAncestors(root)
                        .flatMap(at ->
                                Stream.of(".mvn/maven.config", ".mvn/jvm.config").map(at::resolve))
                        .toList();
        var variables =
                ENV_VARIABLES_WITH_ARGUMENTS.stream().flatMap(it -> environment.get(it).stream());
        Stream.concat(variables, BuildInputs.concatenatedText(configurationFiles).lines())
                .flatMap(line -> Stream.concat(Stream.of(line), Stream.of(line.split("\\s+"))))
                .map(word -> word.replace("\"", "").replace("'", "").strip())
                .forEach(arguments::add);
        arguments.addAll(given);
        for (var argument : arguments) {
            var parts = argument.replaceFirst("^-D", "").split("=", 2);
            if (parts.length == 2) {
                propertyDefinitions.add(Map.entry(parts[0], parts[1]));
            }
        }
    }

    /// @param reported the layout that an earlier build reported
    static BuildLayout of(
            Path root, List<String> arguments, BuildEnvironment environment, BuildLayout reported) {
        return new MavenLayout(root, arguments, environment, reported).computeLayout();
    }

    private BuildLayout computeLayout() {
        var settings = settingsFiles().filter(Files::isRegularFile).distinct().toList();
        addPaths(Role.PROJECT, Pom.in(root).allModules().stream());
        addPaths(Role.OUTPUT, layout.get(Role.PROJECT).stream().map(it -> it.resolve("target")));
        addPaths(Role.REPOSITORY, pathsOfProperty("maven.repo.local"));
        addPaths(Role.SCRIPT, Stream.concat(settings.stream(), configurationFiles.stream()));
        addPaths(Role.SCRIPT, homeDirectories().map(home -> home.resolve(".mavenrc")));
        addPaths(Role.SCRIPT, Stream.of(Path.of("/etc/mavenrc")));
        addPaths(Role.INPUT, ProjectBuild.selfAndAncestors(root).map(at -> at.resolve(".mvn")));
        addPaths(
                Role.TOOL,
                environment.installationDirectory("mvn").stream().map(it -> it.resolve("bin/mvn")));
        for (var module : layout.get(Role.PROJECT)) {
            readModule(module, settings);
        }
        return layout;
    }

    private void addPaths(Role role, Stream<Path> paths) {
        layout = layout.withPaths(role, paths);
    }

    private Stream<Path> homeDirectories() {
        return Stream.concat(environment.homeDirectories(), pathsOfProperty("user.home"));
    }

    private Stream<Path> pathsOfProperty(String property) {
        return propertyDefinitions.stream()
                .filter(it -> it.getKey().equals(property))
                .flatMap(it -> NamedPaths.resolve(root, it.getValue()).stream());
    }

    /// The settings, toolchains and extensions of the user, the installation and the arguments.
    private Stream<Path> settingsFiles() {
        var directories =
                Stream.of(
                                homeDirectories().map(home -> home.resolve(".m2")),
                                environment.installationDirectory("mvn").stream()
                                        .map(it -> it.resolve("conf")),
                                Stream.of(root.resolve(".mvn")))
                        .flatMap(all -> all);
        var given =
                arguments.stream()
                        .map(word -> word.substring(word.indexOf('=') + 1))
                        .flatMap(word -> Stream.of(word, word.replaceFirst("^-g?[st]", "")))
                        .filter(word -> word.endsWith(".xml"))
                        .flatMap(
                                new MavenProperties(root, root, environment, propertyDefinitions)
                                        ::expand)
                        .flatMap(word -> NamedPaths.resolve(root, word).stream());
        return Stream.concat(
                directories.flatMap(at ->
                        Stream.of("settings.xml", "toolchains.xml", "extensions.xml")
                                .map(at::resolve)),
                given);
    }

    private void readModule(Path module, List<Path> settings) {
        var files = new LinkedHashSet<Path>();
        var next = Optional.of(module.resolve(Pom.NAME));
        while (next.isPresent() && files.add(next.get())) {
            next = findParentPom(cachedPom(next.get()));
        }
        var repositories = layout.get(Role.REPOSITORY);
        for (var file : files) {
            boolean isDownloaded = BuildLayout.isWithinAny(file, repositories);
            addPaths(isDownloaded ? Role.ARTIFACT : Role.SCRIPT, Stream.of(file));
        }
        files.addAll(settings);
        var all = files.stream().map(this::cachedPom).toList();
        var known = new ArrayList<>(propertyDefinitions);
        all.forEach(document -> known.addAll(document.properties()));
        var properties = new MavenProperties(module, root, environment, known);
        addPaths(
                Role.ARTIFACT,
                all.stream()
                        .flatMap(Pom::importedBoms)
                        .flatMap(properties::expand)
                        .flatMap(this::repositoryPaths));
        // An absolute output is set aside only after Maven has reported that it uses it.
        addPaths(
                Role.OUTPUT,
                all.stream()
                        .flatMap(document -> document.outputDirectories().stream())
                        .flatMap(properties::expandWithoutGuessing)
                        .filter(output -> !output.startsWith("/"))
                        .flatMap(output -> NamedPaths.resolve(module, output).stream()));
        var values =
                Stream.concat(
                        all.stream().flatMap(Pom::possibleInputValues),
                        propertyDefinitions.stream()
                                .map(it -> new Pom.Value(it.getValue(), false)));
        addPaths(
                Role.INPUT,
                values.distinct()
                        .flatMap(value ->
                                properties
                                        .expand(value.text())
                                        .flatMap(it ->
                                                NamedPaths.in(it, module, value.isSource()))));
    }

    private Pom cachedPom(Path file) {
        return pomsByFile.computeIfAbsent(file, Pom::new);
    }

    /// Locates the parent POM. As in Maven, the POM at the relative path wins if it matches;
    /// otherwise the repository is searched.
    private Optional<Path> findParentPom(Pom pom) {
        var local = pom.parentFile();
        addPaths(Role.SCRIPT, local.stream());
        return local.filter(file -> cachedPom(file).isParentOf(pom))
                .or(() ->
                        pom.parentCoordinates().stream()
                                .flatMap(this::repositoryPaths)
                                .findFirst());
    }

    /// @param coordinates `group:artifact:version`
    private Stream<Path> repositoryPaths(String coordinates) {
        var parts = coordinates.split(":", -1);
        var file =
                "%s/%2$s/%3$s/%2$s-%3$s.pom"
                        .formatted(parts[0].replace('.', '/'), parts[1], parts[2]);
        return layout.get(Role.REPOSITORY).stream()
                .flatMap(repository -> NamedPaths.resolve(repository, file).stream())
                .filter(Files::isRegularFile);
    }
}
