package io.faultline.model.runtime.patch;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleHashInfo;
import java.lang.classfile.attribute.ModuleHashesAttribute;
import java.lang.classfile.attribute.ModulePackagesAttribute;
import java.lang.classfile.constantpool.PackageEntry;
import java.lang.constant.PackageDesc;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Links the [PatchedJdk] into a runtime image. HotSpot turns class data sharing off for
/// `--patch-module`, so only a JVM that starts from such an image can use an archive of its
/// classes.
///
/// The image is no complete JDK. It has the launcher, the JVM and the modules, and links to the
/// other libraries of the installed JDK, which remains `java.home`.
public final class LinkedJdk {

    private static final String HASH_ALGORITHM = "SHA-256";
    private static final String JLINK = "jlink";
    private static final String MODULE_INFO = "module-info.class";

    /// `jlink` generates these classes again, for the new descriptors.
    private static final String JLINK_GENERATED_CLASSES = "jdk/internal/module/SystemModules$";

    /// HotSpot finds its image through the real paths of these files, so they cannot be links.
    private static final List<String> COPIED_FILES = List.of("bin/java", "lib/server/libjvm.so");

    private static final String MODULES_FILE = "lib/modules";

    private LinkedJdk() {}

    /// Whether the installed JDK has the linker.
    public static boolean isJlinkAvailable() {
        return ModuleFinder.ofSystem().find("jdk.jlink").isPresent();
    }

    /// @param patch the directory from [PatchedJdk#make]
    /// @param image a new directory
    public static void link(Path patch, Path image) throws IOException {
        var installed = Path.of(System.getProperty("java.home"));
        var jars = Files.createDirectories(image.resolve("jars"));
        try (var modules =
                Files.list(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules"))) {
            var hashes = new HashMap<String, byte[]>(); // never iterated
            // The descriptor of java.base has the hashes of the others.
            for (var module :
                    modules.sorted(
                                    Comparator.comparing(
                                            it -> it.endsWith(InstalledJdk.BASE_MODULE)))
                            .toList()) {
                var name = module.getFileName().toString();
                var contents =
                        readPatchedModule(module, PatchedJdk.patchJarPath(patch, name), hashes);
                hashes.put(name, moduleHash(contents));
                writeJar(contents, PatchedJdk.patchJarPath(jars, name));
            }
        }
        var linked = image.resolve("linked");
        var messages = new StringWriter();
        var out = new PrintWriter(messages);
        int code =
                ToolProvider.findFirst(JLINK)
                        .orElseThrow()
                        .run(
                                out,
                                out,
                                "--module-path",
                                jars.toString(),
                                "--add-modules",
                                "ALL-MODULE-PATH",
                                "--disable-plugin",
                                "generate-jli-classes",
                                "--output",
                                linked.toString());
        if (code != 0) {
            throw new IOException("jlink has failed: " + messages);
        }
        try (var all = Files.list(jars)) {
            for (var jar : all.toList()) {
                Files.delete(jar);
            }
        }
        for (var name : COPIED_FILES) {
            Files.createDirectories(image.resolve(name).getParent());
            Files.copy(installed.resolve(name), image.resolve(name));
        }
        Files.move(linked.resolve(MODULES_FILE), image.resolve(MODULES_FILE));
        try (var libraries = Files.list(installed.resolve("lib"))) {
            for (var library : libraries.toList()) {
                var link = image.resolve(installed.relativize(library));
                if (Files.notExists(link)) {
                    Files.createSymbolicLink(link, library);
                }
            }
        }
    }

    /// The options for the `bin/java` of an image. A program can see only the installed JDK, so the
    /// libraries that the JDK loads for it must be found there.
    public static List<String> jvmOptions(Path patch, Path image) {
        var installed = Path.of(System.getProperty("java.home"));
        return Stream.concat(
                        Stream.of(
                                "-Djava.home=" + installed,
                                "-Dsun.boot.library.path=" + installed.resolve("lib"),
                                "-Dfaultline.linked=" + image.resolve(MODULES_FILE)),
                        PatchedJdk.commonJvmOptions(patch).stream())
                .toList();
    }

    /// The files of an installed module by name, with those of its patch, if that exists.
    private static Map<String, byte[]> readPatchedModule(
            Path module, Path patch, Map<String, byte[]> hashes) throws IOException {
        var contents = new TreeMap<String, byte[]>();
        try (var files = Files.walk(module)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(module.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        contents.keySet().removeIf(name -> name.startsWith(JLINK_GENERATED_CLASSES));
        var packages = new TreeSet<String>();
        if (Files.exists(patch)) {
            try (var jar = new ZipFile(patch.toFile())) {
                for (var entry : Collections.list(jar.entries())) {
                    var name = entry.getName();
                    contents.put(name, jar.getInputStream(entry).readAllBytes());
                    packages.add(name.substring(0, name.lastIndexOf('/')).replace('/', '.'));
                }
            }
        }
        contents.put(MODULE_INFO, patchDescriptor(contents.get(MODULE_INFO), packages, hashes));
        return contents;
    }

    /// Adds packages to a module's descriptor, and updates its hashes of other modules, which
    /// `jlink` checks. They cannot be dropped: a stack trace shows the version of a module that has
    /// no hash.
    private static byte[] patchDescriptor(
            byte[] original, Set<String> added, Map<String, byte[]> hashes) {
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(original),
                        (to, element) -> {
                            if (element instanceof ModulePackagesAttribute known) {
                                var all =
                                        Stream.concat(
                                                known.packages().stream()
                                                        .map(PackageEntry::asSymbol),
                                                added.stream().map(PackageDesc::of));
                                to.with(ModulePackagesAttribute.ofNames(all.distinct().toList()));
                            } else if (element instanceof ModuleHashesAttribute recorded) {
                                var updated =
                                        recorded.hashes().stream()
                                                .map(it ->
                                                        ModuleHashInfo.of(
                                                                it.moduleName(),
                                                                hashes.getOrDefault(
                                                                        it.moduleName()
                                                                                .name()
                                                                                .stringValue(),
                                                                        it.hash())))
                                                .toList();
                                to.with(ModuleHashesAttribute.of(HASH_ALGORITHM, updated));
                            } else {
                                to.with(element);
                            }
                        });
    }

    /// As `jdk.internal.module.ModuleHashes` computes it, from the files in the order of their
    /// names.
    private static byte[] moduleHash(Map<String, byte[]> contents) {
        try {
            var digest = MessageDigest.getInstance(HASH_ALGORITHM);
            contents.forEach((name, bytes) -> {
                digest.update(name.getBytes(StandardCharsets.UTF_8));
                digest.update(bytes);
            });
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    private static void writeJar(Map<String, byte[]> contents, Path file) throws IOException {
        try (var jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (var entry : contents.entrySet()) {
                jar.putNextEntry(new ZipEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
    }
}
