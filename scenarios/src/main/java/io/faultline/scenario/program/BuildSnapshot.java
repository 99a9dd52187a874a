package io.faultline.scenario.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The result of a build, stored in the cache with a copy of the compiled classes. The copy stays
/// valid when the user cleans the project or compiles another branch.
///
/// @param sources the declared source locations that the project's own digest does not cover
/// @param digest the digest of these locations
record BuildSnapshot(List<ProjectModule> modules, List<Path> sources, String digest) {

    private static final String NAME = "modules.properties";

    /// Spring Boot leaves these out of a packaged application: they restart it and start Docker.
    private static final List<String> DEVELOPMENT_ONLY =
            List.of("spring-boot-devtools-", "spring-boot-docker-compose-");

    /// Builds a project, and stores the result in an empty directory.
    static void take(ProjectBuild build, Path to) throws IOException {
        var work = Files.createDirectory(to.resolve("work"));
        var compiled = build.compile(work, to.resolve("build.log"));
        var root = build.root();
        var sources =
                compiled.sources().stream()
                        .filter(it -> !SourceDigest.covers(root, it))
                        .filter(it -> !SourceDigest.isGenerated(root, it))
                        .distinct()
                        .toList();
        var stored = new Properties();
        stored.put("sources", ProjectModule.joined(sources));
        stored.put("digest", SourceDigest.of(sources));
        var copies = new LinkedHashMap<Path, Path>();
        int count = 0;
        for (var module : compiled.modules()) {
            var outputs = copied(module.outputs(), root, to, copies);
            if (!outputs.isEmpty()) {
                var key = count++ + ".";
                var dependencies = copied(module.dependencies(), root, to, copies);
                var mains = module.mainClasses();
                stored.put(key + "directory", module.directory().toString());
                stored.put(key + "outputs", ProjectModule.joined(outputs));
                stored.put(key + "dependencies", ProjectModule.joined(dependencies));
                stored.put(
                        key + "main",
                        String.join(" ", mains.isEmpty() ? MainClass.candidates(outputs) : mains));
            }
        }
        stored.put("modules", Integer.toString(count));
        try (var out = Files.newOutputStream(to.resolve(NAME))) {
            stored.store(out, null);
        }
    }

    /// A class path in which the build's own products are replaced by copies.
    private static List<Path> copied(List<Path> places, Path root, Path to, Map<Path, Path> copies)
            throws IOException {
        var result = new ArrayList<Path>();
        for (var place : places) {
            var name = place.getFileName().toString();
            if (!Files.exists(place)
                    || name.endsWith(".pom")
                    || DEVELOPMENT_ONLY.stream().anyMatch(name::startsWith)) {
                continue;
            }
            boolean isProduct = Files.isDirectory(place) || SourceDigest.isGenerated(root, place);
            if (isProduct && !copies.containsKey(place)) {
                copies.put(place, copy(place, to.resolve("" + copies.size()).resolve(name)));
            }
            result.add(copies.getOrDefault(place, place));
        }
        return result;
    }

    private static Path copy(Path from, Path to) throws IOException {
        var real = from.toRealPath();
        Files.createDirectories(to.getParent());
        try (var files = Files.walk(real)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(real.relativize(file)));
            }
        }
        return to;
    }

    static BuildSnapshot read(Path directory) throws IOException {
        var stored = new Properties();
        try (var in = Files.newInputStream(directory.resolve(NAME))) {
            stored.load(in);
        }
        return new BuildSnapshot(
                IntStream.range(0, Integer.parseInt(stored.getProperty("modules")))
                        .mapToObj(number -> module(stored, number + "."))
                        .toList(),
                ProjectModule.split(stored.getProperty("sources")),
                stored.getProperty("digest"));
    }

    private static ProjectModule module(Properties stored, String key) {
        return new ProjectModule(
                Path.of(stored.getProperty(key + "directory")),
                ProjectModule.split(stored.getProperty(key + "outputs")),
                ProjectModule.split(stored.getProperty(key + "dependencies")),
                Stream.of(stored.getProperty(key + "main").split(" "))
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    /// Whether its class paths still exist and the declared sources are unchanged.
    boolean isCurrent() throws IOException {
        return modules.stream()
                        .flatMap(module -> ProjectModule.split(module.classPath()).stream())
                        .allMatch(Files::exists)
                && SourceDigest.of(sources).equals(digest);
    }
}
