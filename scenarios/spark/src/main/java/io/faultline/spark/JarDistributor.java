package io.faultline.spark;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/// Distributes the user's jars and class directories to all Spark executors. Directories are packed
/// into jars, and each jar is named by its SHA-256 hash, so equal file names cannot collide.
final class JarDistributor {

    private final Path folder;
    private final Consumer<Path> send;
    private final Map<String, List<String>> names = new HashMap<>();

    /// @param folder a directory for temporary files that lasts as long as this JVM
    /// @param send makes a file available to all current and future executors, under its name
    JarDistributor(Path folder, Consumer<Path> send) {
        this.folder = folder;
        this.send = send;
    }

    /// Sends a directory, or a jar and the jars in its manifest's class path, at most once.
    ///
    /// @return the file names on the executors
    List<String> send(String place) {
        return names.computeIfAbsent(
                place, _ -> withLibraries(Path.of(place)).stream().map(this::ship).toList());
    }

    private static Collection<Path> withLibraries(Path place) {
        var all = new LinkedHashSet<Path>();
        var next = new ArrayDeque<>(List.of(place));
        while (!next.isEmpty()) {
            var file = next.remove();
            if (Files.exists(file) && all.add(file) && !Files.isDirectory(file)) {
                next.addAll(libraries(file));
            }
        }
        return all;
    }

    private static List<Path> libraries(Path file) {
        try (var jar = new JarFile(file.toFile())) {
            return Optional.ofNullable(jar.getManifest())
                    .map(it -> it.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .stream()
                    .flatMap(places -> Stream.of(places.split(" ")))
                    .filter(place -> !place.isEmpty())
                    .map(place -> Path.of(file.toUri().resolve(place)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String ship(Path place) {
        try {
            var jar = Files.createTempFile(folder, "classes", ".jar");
            try (var out = new BufferedOutputStream(Files.newOutputStream(jar))) {
                if (Files.isDirectory(place)) {
                    pack(place, out);
                } else {
                    Files.copy(place, out);
                }
            }
            var named = jar.resolveSibling(hash(jar) + ".jar");
            if (Files.exists(named)) {
                Files.delete(jar);
            } else {
                Files.move(jar, named);
                named.toFile().deleteOnExit();
                send.accept(named);
            }
            return named.getFileName().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void pack(Path classes, OutputStream out) throws IOException {
        try (var jar = new JarOutputStream(out);
                var files = Files.walk(classes)) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                var name = classes.relativize(file).toString().replace('\\', '/');
                var entry = new JarEntry(name);
                entry.setTime(0);
                jar.putNextEntry(entry);
                Files.copy(file, jar);
            }
        }
    }

    private static String hash(Path file) throws IOException {
        try {
            var hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
