import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Build step that adds stack maps to library classes compiled for Java 5 or earlier:
/// `ClassFiles.java FOLDER` rewrites the jars in that directory.
///
/// The JVM checks such classes with its slower, old verifier and leaves them out of the class data
/// sharing (CDS) archive. Upgrading them shortens start-up without changing their behaviour.
class ClassFiles {

    /// The first class file version with stack maps.
    private static final int MAPPED = ClassFile.JAVA_6_VERSION;

    private static final LocalDateTime NO_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    public static void main(String[] arguments) throws IOException {
        try (var jars = Files.newDirectoryStream(Path.of(arguments[0]), "*.jar")) {
            for (var jar : jars) {
                bringUpToDate(jar);
            }
        }
    }

    private static void bringUpToDate(Path jar) throws IOException {
        var files = new LinkedHashMap<String, byte[]>();
        try (var in = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(in.entries())) {
                files.put(entry.getName(), in.getInputStream(entry).readAllBytes());
            }
        }
        if (files.entrySet().stream().noneMatch(ClassFiles::isOld)) {
            return;
        }
        var classFile =
                ClassFile.of(
                        StackMapsOption.GENERATE_STACK_MAPS,
                        ClassHierarchyResolverOption.of(hierarchy(files)));
        var packed = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(packed)) {
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(NO_TIME); // equal jars have equal bytes
                out.putNextEntry(entry);
                out.write(isOld(file) ? mapped(classFile, file.getValue()) : withNotice(file));
            }
        }
        Files.write(jar, packed.toByteArray());
    }

    private static boolean isOld(Map.Entry<String, byte[]> file) {
        var bytes = file.getValue();
        return file.getKey().endsWith(".class")
                && ((bytes[6] & 0xff) << 8 | bytes[7] & 0xff) < MAPPED;
    }

    private static ClassHierarchyResolver hierarchy(Map<String, byte[]> files) {
        return ClassHierarchyResolver.ofResourceParsing(
                        type -> {
                            var name = type.descriptorString();
                            var bytes = files.get(name.substring(1, name.length() - 1) + ".class");
                            return bytes == null ? null : new ByteArrayInputStream(bytes);
                        })
                .orElse(ClassHierarchyResolver.defaultResolver());
    }

    private static byte[] mapped(ClassFile classFile, byte[] bytes) {
        ClassTransform version =
                (builder, element) -> {
                    if (element instanceof ClassFileVersion) {
                        builder.withVersion(ClassFile.JAVA_8_VERSION, 0);
                    } else {
                        builder.with(element);
                    }
                };
        // Stack maps are generated only for method bodies that are rewritten.
        return classFile.transformClass(
                classFile.parse(bytes),
                version.andThen(ClassTransform.transformingMethodBodies(CodeBuilder::with)));
    }

    /// Records in the manifest that the jar differs from the published one.
    private static byte[] withNotice(Map.Entry<String, byte[]> file) throws IOException {
        if (!file.getKey().equals(JarFile.MANIFEST_NAME)) {
            return file.getValue();
        }
        var manifest = new Manifest(new ByteArrayInputStream(file.getValue()));
        manifest.getMainAttributes()
                .put(
                        new Attributes.Name("Changes"),
                        "Faultline added stack maps to classes of Java 5");
        var written = new ByteArrayOutputStream();
        manifest.write(written);
        return written.toByteArray();
    }
}
