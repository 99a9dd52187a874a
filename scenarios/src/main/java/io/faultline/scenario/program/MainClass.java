package io.faultline.scenario.program;

import io.faultline.client.Entries;
import io.faultline.scenario.format.Names;
import io.faultline.toolchain.Directories;
import io.faultline.toolchain.FileMemo;
import io.faultline.toolchain.MainClasses;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/// The main class of a program under test. Inspects class files, without loading them, to verify
/// that the class exists and has a `main` method.
///
/// @param name the fully qualified class name
/// @param classPath the jars and directories to search
public record MainClass(String name, List<Path> classPath) {

    private static final String CLASS_SUFFIX = ".class";
    private static final FileMemo<MainClass, Optional<byte[]>> CLASS_FILES = new FileMemo<>();

    /// Whether the class uses Faultline's Java clients, and its class path does not contain them.
    public boolean lacksClients() {
        return find(name).filter(it -> MainClasses.refersTo(it, "io/faultline/client/")).isPresent()
                && find(Entries.class.getName()).isEmpty();
    }

    private URLClassLoader loader() {
        return new URLClassLoader(
                classPath.stream().map(MainClass::url).toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
    }

    /// The reason why the class cannot be started; empty if it can.
    public Optional<String> validationError() {
        var type = find(name);
        if (type.isEmpty()) {
            return Optional.of(
                    "there is no class '%s' on the class path%s"
                            .formatted(name, Names.hint(name, allClassNames())));
        }
        while (type.isPresent()) {
            if (MainClasses.hasMain(type.get())) {
                return Optional.empty();
            }
            var above = type.get().superclass().map(it -> it.asInternalName());
            type = above.flatMap(it -> find(it.replace('/', '.')));
        }
        return Optional.of("the class '%s' has no main method".formatted(name));
    }

    private static URL url(Path place) {
        try {
            return place.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private Optional<ClassModel> find(String type) {
        var file = type.replace('.', '/') + CLASS_SUFFIX;
        try {
            var candidates =
                    new ClassPath(classPath)
                            .withManifests().stream()
                                    .map(it -> Files.isDirectory(it) ? it.resolve(file) : it)
                                    .toList();
            return CLASS_FILES
                    .get(new MainClass(type, classPath), candidates, () -> read(file))
                    .map(ClassFile.of()::parse);
        } catch (InvalidPathException _) {
            return read(file).map(ClassFile.of()::parse);
        }
    }

    private Optional<byte[]> read(String file) {
        try (var classes = loader()) {
            var place = classes.getResource(file);
            if (place == null) {
                return Optional.empty();
            }
            var connection = place.openConnection();
            connection.setUseCaches(false); // Another thread could close a cached jar.
            try (var in = connection.getInputStream()) {
                return Optional.of(in.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The names of all classes on the class path, for spelling suggestions.
    private List<String> allClassNames() {
        return classPath.stream()
                .flatMap(MainClass::files)
                .filter(file -> file.endsWith(CLASS_SUFFIX))
                .map(file ->
                        file.substring(0, file.length() - CLASS_SUFFIX.length()).replace('/', '.'))
                .distinct()
                .toList();
    }

    private static Stream<String> files(Path place) {
        if (Files.isDirectory(place)) {
            return Directories.files(place).stream()
                    .map(file ->
                            place.relativize(file).toString().replace(File.separatorChar, '/'));
        }
        try (var jar = new JarFile(place.toFile())) {
            return jar.stream().map(Object::toString).toList().stream();
        } catch (IOException e) {
            return Stream.empty(); // The invalid jar is reported elsewhere.
        }
    }
}
