import io.faultline.linux.Errno;
import io.faultline.model.runtime.patch.PatchedJdk;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/// Build step that compiles the classes Faultline adds to `java.base`: `java --class-path
/// target/classes src/jdk/Compile.java target`.
///
/// They are compiled against copies of the JDK's classes with `private` and `final` removed, and
/// written to `classes/java.base` with a list of their names. The step then builds a patched JDK
/// for the tests, which fails if a replacement matches nothing in the installed JDK.
///
/// It does nothing if neither its inputs nor its outputs have changed, because Maven recompiles
/// every module that depends on a class file with a new modification time.
class Compile {

    /// The packages through which the added classes talk to the rest of Faultline.
    private static final String COMMON = "io/faultline/jdk";

    private static final String LINUX = "io/faultline/linux";

    public static void main(String[] args)
            throws IOException, NoSuchAlgorithmException, URISyntaxException {
        var target = Path.of(args[0]).toAbsolutePath();
        var linux =
                Path.of(Errno.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        var stamp = target.resolve("jdk.sha256");
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(digest(target, linux))) {
            build(target, linux);
            Files.writeString(stamp, digest(target, linux));
        }
    }

    /// Hashes the identity of the JDK, and the path and content of each input and output.
    private static String digest(Path target, Path linux)
            throws IOException, NoSuchAlgorithmException {
        var sha = MessageDigest.getInstance("SHA-256");
        var modules = Path.of(System.getProperty("java.home"), "lib", "modules");
        var jdk = List.of(modules, Runtime.version(), Files.getLastModifiedTime(modules));
        sha.update(jdk.toString().getBytes(StandardCharsets.UTF_8));
        var roots =
                Stream.of(
                        Path.of("src/jdk"),
                        linux,
                        target.resolve("classes"),
                        target.resolve("jdk"));
        for (var root : roots.filter(Files::exists).toList()) {
            for (var file : files(root, "").stream().filter(Files::isRegularFile).toList()) {
                var content = Files.readAllBytes(file);
                sha.update((file + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
                sha.update(content);
            }
        }
        return HexFormat.of().formatHex(sha.digest());
    }

    private static void build(Path target, Path linux) throws IOException {
        var sources = Path.of("src/jdk/java");
        var classes = target.resolve("classes");
        var opened = target.resolve("opened");
        empty(classes.resolve("java.base"));
        var files = files(sources, ".java");
        for (var folder : files.stream().map(Path::getParent).distinct().toList()) {
            open(sources.relativize(folder).toString(), opened);
        }
        var to = classes.resolve("java.base");
        var options =
                new ArrayList<>(
                        List.of(
                                "--patch-module",
                                "java.base=" + opened + ":" + sources + ":" + classes + ":" + linux,
                                "-d",
                                to.toString(),
                                "-parameters",
                                "-g",
                                "-Xlint:-options",
                                "-XDignore.symbol.file",
                                // Some of these classes run before the JDK can concatenate strings
                                // with method handles.
                                "-XDstringConcat=inline"));
        files.forEach(file -> options.add(file.toString()));
        int code =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, options.toArray(String[]::new));
        if (code != 0) {
            System.exit(code);
        }
        copy(classes, COMMON, to);
        try (var jar = Files.isDirectory(linux) ? null : FileSystems.newFileSystem(linux)) {
            copy(jar == null ? linux : jar.getPath("/"), LINUX, to);
        }
        Files.write(
                to.resolve("classes"),
                files(to, ".class").stream()
                        .map(file -> to.relativize(file).toString().replace('\\', '/'))
                        .map(name -> name.substring(0, name.length() - ".class".length()))
                        .toList());
        var jdk = target.resolve("jdk");
        empty(jdk);
        Files.createDirectories(jdk);
        PatchedJdk.make(jdk);
        Files.write(
                jdk.resolve("options"),
                PatchedJdk.optionsFor(jdk.toAbsolutePath()).stream()
                        .map(option -> '"' + option.replace("\\", "\\\\") + '"')
                        .toList());
    }

    /// Copies the classes of a package, without its subpackages.
    private static void copy(Path from, String folder, Path to) throws IOException {
        var copies = Files.createDirectories(to.resolve(folder));
        try (var all = Files.list(from.resolve(folder))) {
            for (var file : all.filter(it -> it.toString().endsWith(".class")).toList()) {
                Files.write(
                        copies.resolve(file.getFileName().toString()), Files.readAllBytes(file));
            }
        }
    }

    private static void empty(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var all = Files.walk(folder)) {
                for (var file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static List<Path> files(Path folder, String end) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(end)).sorted().toList();
        }
    }

    /// Copies the classes of a JDK package, with `private` and `final` removed.
    private static void open(String folder, Path to) throws IOException {
        var jdk = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        var from = jdk.resolve(folder);
        if (!Files.exists(from)) {
            return;
        }
        Files.createDirectories(to.resolve(folder));
        try (Stream<Path> all = Files.list(from)) {
            for (var file : all.filter(it -> it.toString().endsWith(".class")).toList()) {
                var type = ClassFile.of().parse(Files.readAllBytes(file));
                Files.write(to.resolve(folder).resolve(file.getFileName().toString()), open(type));
            }
        }
    }

    private static byte[] open(ClassModel type) {
        var more =
                ClassTransform.endHandler(to -> {
                    switch (type.thisClass().asInternalName()) {
                        case "java/lang/Class" -> {
                            to.withField("faultlineCode", ConstantDescs.CD_int, 0);
                            to.withField("faultlineHashCode", ConstantDescs.CD_int, 0);
                            to.withField("faultlineState", ConstantDescs.CD_int, 0);
                            to.withField("faultlineGuarded", ConstantDescs.CD_Object, 0);
                            to.withField("faultlineInitialiser", ConstantDescs.CD_Object, 0);
                        }
                        case "java/lang/ClassLoader" -> {
                            to.withField("faultlineReuse", ConstantDescs.CD_Object, 0);
                            to.withField("faultlineIsSerial", ConstantDescs.CD_boolean, 0);
                        }
                        case "java/lang/VirtualThread" -> {
                            to.withField("faultlinePauses", ConstantDescs.CD_int, 0);
                            to.withField("faultlinePins", ConstantDescs.CD_int, 0);
                            to.withField("faultlineName", ConstantDescs.CD_String, 0);
                        }
                        case "java/lang/ref/ReferenceQueue" ->
                                to.withField("faultlineIsAwaited", ConstantDescs.CD_boolean, 0);
                        default -> {}
                    }
                });
        ClassTransform opening = Compile::open;
        return ClassFile.of().transformClass(type, opening.andThen(more));
    }

    private static void open(ClassBuilder to, ClassElement element) {
        switch (element) {
            case AccessFlags flags -> to.withFlags(open(flags.flagsMask(), true));
            case FieldModel field ->
                    to.transformField(
                            field,
                            (f, e) -> {
                                if (e instanceof AccessFlags flags) {
                                    boolean isStatic = flags.has(AccessFlag.STATIC);
                                    f.withFlags(open(flags.flagsMask(), !isStatic));
                                } else {
                                    f.with(e);
                                }
                            });
            case MethodModel method ->
                    to.transformMethod(
                            method,
                            (m, e) -> {
                                if (e instanceof AccessFlags flags) {
                                    m.withFlags(open(flags.flagsMask(), false));
                                } else {
                                    m.with(e);
                                }
                            });
            case InnerClassesAttribute inner ->
                    to.with(
                            InnerClassesAttribute.of(
                                    inner.classes().stream().map(Compile::open).toList()));
            default -> to.with(element);
        }
    }

    private static InnerClassInfo open(InnerClassInfo inner) {
        return InnerClassInfo.of(
                inner.innerClass(),
                inner.outerClass(),
                inner.innerName(),
                open(inner.flagsMask(), false));
    }

    private static int open(int flags, boolean isExtensible) {
        int visible = flags & ~ClassFile.ACC_PRIVATE;
        return isExtensible ? visible & ~ClassFile.ACC_FINAL : visible;
    }
}
