package io.faultline.model.runtime.patch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and caches the original class files of the running JDK from its `jrt:` image, as input for
/// the JDK patcher.
final class InstalledJdk {

    static final String BASE_MODULE = "java.base";

    /// The modules whose classes are patched to run in virtual time.
    static final List<String> SIMULATED_MODULES =
            List.of(
                    BASE_MODULE,
                    "java.logging",
                    "java.management",
                    "java.management.rmi",
                    "java.naming",
                    "java.net.http",
                    "java.prefs",
                    "java.rmi",
                    "java.security.jgss",
                    "java.security.sasl",
                    "java.sql",
                    "java.sql.rowset",
                    "java.xml",
                    "jdk.httpserver",
                    "jdk.management",
                    "jdk.management.agent",
                    "jdk.naming.dns",
                    "jdk.naming.rmi",
                    "jdk.security.auth",
                    "jdk.security.jgss",
                    "jdk.unsupported",
                    "jdk.zipfs");

    private final Path modulesDirectory =
            FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
    private final Map<String, List<ClassModel>> classesByModule = new HashMap<>();
    private final Map<String, ClassModel> baseClasses = new HashMap<>();
    private final Map<String, ClassModel> simulatedClassCache = new HashMap<>();

    /// The JDK's name and version, for messages.
    static String name() {
        return "JDK " + Runtime.version();
    }

    boolean hasModule(String module) {
        return Files.exists(modulesDirectory.resolve(module));
    }

    /// All classes of a module.
    List<ClassModel> classes(String module) {
        return classesByModule.computeIfAbsent(module, this::parse);
    }

    private List<ClassModel> parse(String module) {
        try (var files = Files.walk(modulesDirectory.resolve(module))) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> !file.endsWith("module-info.class"))
                    .sorted()
                    .map(InstalledJdk::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClassModel parse(Path file) {
        try {
            return ClassFile.of().parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the simulated modules that this JDK has: a custom runtime image can lack some.
    List<String> simulatedModules() {
        return SIMULATED_MODULES.stream().filter(this::hasModule).toList();
    }

    /// Returns the classes of those modules by internal name.
    Map<String, ClassModel> simulatedClasses() {
        if (simulatedClassCache.isEmpty()) {
            for (var module : simulatedModules()) {
                classes(module)
                        .forEach(type ->
                                simulatedClassCache.put(type.thisClass().asInternalName(), type));
            }
        }
        return simulatedClassCache;
    }

    /// Returns the internal name of the class that declares a field. javac names the class through
    /// which the source reaches it, which may be a subclass.
    String declaringClass(FieldRefEntry field) {
        var type = simulatedClasses().get(field.owner().asInternalName());
        while (type != null && !declaresField(type, field.name().stringValue())) {
            type =
                    type.superclass()
                            .map(it -> simulatedClassCache.get(it.asInternalName()))
                            .orElse(null);
        }
        return (type == null ? field.owner() : type.thisClass()).asInternalName();
    }

    /// Whether a simulated module has a field, given as `package.Class.field`.
    boolean hasField(String name) {
        int dot = name.lastIndexOf('.');
        var type = simulatedClasses().get(name.substring(0, dot).replace('.', '/'));
        return type != null && declaresField(type, name.substring(dot + 1));
    }

    private static boolean declaresField(ClassModel type, String field) {
        return type.fields().stream().anyMatch(it -> it.fieldName().equalsString(field));
    }

    /// A class of `java.base`, if it has one of that internal name.
    Optional<ClassModel> findBaseClass(String name) {
        if (baseClasses.isEmpty()) {
            classes(BASE_MODULE)
                    .forEach(type -> baseClasses.put(type.thisClass().asInternalName(), type));
        }
        return Optional.ofNullable(baseClasses.get(name));
    }
}
