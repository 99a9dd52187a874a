package io.faultline.scenario.program;

import io.faultline.client.Entries;
import io.faultline.scenario.format.Names;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The main class of a program under test. Inspects class files, without loading them, to verify
/// that the class exists and has a `main` method, and to discover candidate main classes.
///
/// @param name the fully qualified class name
/// @param places the jars and directories to search
public record MainClass(String name, List<Path> places) {

    private static final String CLASS = ".class";
    private static final FileMemo<MainClass, Optional<byte[]>> CLASS_FILES = new FileMemo<>();

    /// The `Main-Class` attribute of a jar's manifest.
    static Optional<String> namedBy(Path place) {
        try (var jar = new JarFile(place.toFile())) {
            return Optional.ofNullable(jar.getManifest())
                    .map(it -> it.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS));
        } catch (IOException e) {
            return Optional.empty(); // A directory, or an invalid jar that is reported elsewhere.
        }
    }

    /// The names of the classes with a `main` method in some directories, sorted. If there are
    /// Spring Boot applications among them, the other classes are assumed to be tools and omitted.
    static List<String> candidates(List<Path> directories) throws IOException {
        var found = new TreeMap<String, ClassModel>();
        for (var file : directories.stream().flatMap(it -> ClassPath.files(it).stream()).toList()) {
            if (file.toString().endsWith(CLASS)) {
                var type = ClassFile.of().parse(file);
                if (hasMain(type)) {
                    found.put(type.thisClass().asInternalName().replace('/', '.'), type);
                }
            }
        }
        var applications =
                found.keySet().stream()
                        .filter(it -> refersTo(found.get(it), "org/springframework/boot/"))
                        .toList();
        return applications.isEmpty() ? List.copyOf(found.keySet()) : applications;
    }

    /// Whether the class uses Faultline's Java clients, and its class path does not contain them.
    public boolean lacksClients() {
        return find(name).filter(it -> refersTo(it, SourceFile.CLIENTS + "/")).isPresent()
                && find(Entries.class.getName()).isEmpty();
    }

    private static boolean refersTo(ClassModel type, String prefix) {
        return StreamSupport.stream(type.constantPool().spliterator(), false)
                .anyMatch(it ->
                        it instanceof ClassEntry named
                                && named.asInternalName().startsWith(prefix));
    }

    private URLClassLoader loader() {
        return new URLClassLoader(
                places.stream().map(MainClass::url).toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
    }

    /// The reason why the class cannot be started; empty if it can.
    public Optional<String> mistake() {
        var type = find(name);
        if (type.isEmpty()) {
            return Optional.of(
                    "there is no class '%s' on the class path%s"
                            .formatted(name, Names.hint(name, all())));
        }
        while (type.isPresent()) {
            if (hasMain(type.get())) {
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
        var file = type.replace('.', '/') + CLASS;
        try {
            var candidates =
                    new ClassPath(places)
                            .withManifests().stream()
                                    .map(it -> Files.isDirectory(it) ? it.resolve(file) : it)
                                    .toList();
            return CLASS_FILES
                    .get(new MainClass(type, places), candidates, () -> read(file))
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

    private static boolean hasMain(ClassModel type) {
        return type.methods().stream()
                .filter(method -> method.methodName().equalsString("main"))
                .filter(method -> !method.flags().has(AccessFlag.PRIVATE))
                .map(method -> method.methodType().stringValue())
                .anyMatch(it -> it.equals("([Ljava/lang/String;)V") || it.equals("()V"));
    }

    /// The names of all classes on the class path, for spelling suggestions.
    private List<String> all() {
        return places.stream()
                .flatMap(MainClass::files)
                .filter(file -> file.endsWith(CLASS))
                .map(file -> file.substring(0, file.length() - CLASS.length()).replace('/', '.'))
                .distinct()
                .toList();
    }

    private static Stream<String> files(Path place) {
        if (Files.isDirectory(place)) {
            return ClassPath.files(place).stream()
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
