package io.faultline.model.runtime.patch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.faultline.model.runtime.patch.Replacements.Replacement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Builds the patched JDK in which programs run in virtual time. It rewrites the classes of the
/// running JDK into one `--patch-module` jar per module, and supplies the JVM options to use them.
public final class PatchedJdk {

    private static final List<String> FIXED_JVM_OPTIONS =
            List.of(
                    "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
                    // The JVM would warn once, and so only in the first run.
                    "--enable-native-access=ALL-UNNAMED",
                    "--enable-preview",
                    // Finalizers would run on a thread of the JVM, at any time.
                    "--finalization=disabled",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dfaultline.programs=true",
                    "-Djava.net.preferIPv4Stack=true",
                    "-Djdk.trackAllThreads=false",
                    "-Duser.language=en",
                    "-Duser.country=US",
                    "-Duser.timezone=UTC",
                    "-XX:+UnlockDiagnosticVMOptions",
                    // Keep stack traces and soft references independent of the JIT and the GC.
                    "-XX:-OmitStackTraceInFastThrow",
                    "-XX:SoftRefLRUPolicyMSPerMB=2000000000",
                    "-XX:-BytecodeVerificationRemote");

    private PatchedJdk() {}

    /// Returns the cache key of the patch: a hash of the JDK version, the added classes and the
    /// patcher's own code.
    public static String key() throws IOException {
        var digest = new CRC32C();
        var home = Path.of(System.getProperty("java.home"));
        digest.update(Files.readAllBytes(home.resolve("release")));
        digest.update(Long.toString(Files.size(home.resolve("lib/modules"))).getBytes(UTF_8));
        AddedClasses.classes().values().forEach(digest::update);
        for (var type :
                List.of(
                        PatchedJdk.class,
                        InitialiserHooks.class,
                        InstalledJdk.class,
                        PerProcessStatics.class,
                        Reinitialiser.class,
                        InitialiserStatements.class,
                        NativeMethods.class,
                        AccessWidener.class,
                        CallRedirector.class,
                        CollectionHooks.class,
                        RedirectionTable.class,
                        Replacements.class)) {
            for (var member : type.getNestMembers()) {
                var file = "/" + member.getName().replace('.', '/') + ".class";
                try (var in = type.getResourceAsStream(file)) {
                    digest.update(in.readAllBytes());
                }
            }
        }
        FieldList.readContentLines(PerProcessStatics.FIELD_LIST_RESOURCE)
                .forEach(it -> digest.update(it.getBytes(UTF_8)));
        return Runtime.version().feature() + "-" + Long.toHexString(digest.getValue());
    }

    /// Builds the patch from the running JDK.
    ///
    /// @param folder an empty output directory
    /// @throws IllegalStateException if this JDK lacks something that must be replaced
    public static void make(Path folder) {
        var jdk = new InstalledJdk();
        var added = AddedClasses.classes();
        var opening = new AccessWidener(jdk, added);
        var replacements = new Replacements(added, jdk::declaringClass);
        var natives = new NativeMethods();
        var redirect = new CallRedirector(replacements, natives, false, (_, _) -> false);
        var modules = jdk.simulatedModules();
        modules.forEach(module -> jdk.classes(module).forEach(natives::add));
        for (var module : modules) {
            var changed = new TreeMap<String, byte[]>();
            for (var original : jdk.classes(module)) {
                var name = original.thisClass().asInternalName();
                boolean isOpened = opening.classes().contains(name);
                var opened = isOpened ? opening.open(original) : original;
                var type = Reinitialiser.addTo(opened, replacements.perProcessStatics());
                var other = redirect.rewrite(type, name.replace('/', '.'));
                var more = replacements.methodsAddedTo(name);
                if (other.isPresent() || !type.equals(original) || !more.isEmpty()) {
                    var bytes = other.orElseGet(() -> classFileBytes(type));
                    changed.put(name, more.isEmpty() ? bytes : withMethods(bytes, more));
                }
            }
            if (module.equals(InstalledJdk.BASE_MODULE)) {
                changed.putAll(added);
                changed.computeIfPresent(
                        RedirectionTable.TABLE_CLASS_NAME,
                        (_, it) -> RedirectionTable.generateTableClass(it, jdk, replacements));
            }
            writeJar(patchJarPath(folder, module), changed);
        }
        verifyPatch(jdk, opening, replacements, redirect);
    }

    /// Adds methods to a class, replacing any with the same signature.
    private static byte[] withMethods(byte[] type, List<Replacement> methods) {
        ClassTransform dropping =
                ClassTransform.dropping(element ->
                        element instanceof MethodModel had
                                && methods.stream()
                                        .anyMatch(method -> hasSameSignature(method, had)));
        var model = ClassFile.of().parse(type);
        return ClassFile.of()
                .transformClass(
                        model,
                        dropping.andThen(
                                ClassTransform.endHandler(to ->
                                        methods.forEach(method -> addMethod(to, method, model)))));
    }

    private static boolean hasSameSignature(Replacement method, MethodModel had) {
        return had.methodName().equalsString(method.name())
                && had.methodTypeSymbol().equals(method.type().dropParameterTypes(0, 1));
    }

    private static void addMethod(ClassBuilder to, Replacement method, ClassModel original) {
        int flags =
                original.methods().stream()
                        .filter(had -> hasSameSignature(method, had))
                        .map(had -> had.flags().flagsMask() & ~ClassFile.ACC_NATIVE)
                        .findFirst()
                        .orElse(ClassFile.ACC_PUBLIC);
        to.withMethodBody(
                method.name(),
                method.type().dropParameterTypes(0, 1),
                flags,
                code -> {
                    code.aload(0);
                    for (int i = 1; i < method.type().parameterCount(); i++) {
                        code.loadLocal(
                                TypeKind.from(method.type().parameterType(i)),
                                code.parameterSlot(i - 1));
                    }
                    code.invokestatic(method.owner(), method.name(), method.type());
                    code.return_(TypeKind.from(method.type().returnType()));
                });
    }

    private static byte[] classFileBytes(ClassModel type) {
        return ClassFile.of().transformClass(type, ClassBuilder::with);
    }

    /// Returns the options for a JVM that uses the patch in a directory.
    public static List<String> optionsFor(Path folder) {
        return Stream.concat(
                        patchedModules(folder).stream()
                                .map(module ->
                                        "--patch-module="
                                                + module
                                                + "="
                                                + patchJarPath(folder, module)),
                        commonJvmOptions(folder).stream())
                .toList();
    }

    private static List<String> patchedModules(Path folder) {
        return InstalledJdk.SIMULATED_MODULES.stream()
                .filter(module -> Files.exists(patchJarPath(folder, module)))
                .toList();
    }

    /// The options that a JVM needs, whether it has the patch from jars or from a [LinkedJdk].
    static List<String> commonJvmOptions(Path folder) {
        return Stream.concat(
                        patchedModules(folder).stream()
                                .map(module ->
                                        module.equals(InstalledJdk.BASE_MODULE)
                                                ? "ALL-UNNAMED"
                                                : module)
                                .flatMap(reader ->
                                        Stream.of(
                                                "--add-exports=java.base/io.faultline.jdk="
                                                        + reader,
                                                "--add-exports=java.base/io.faultline.linux="
                                                        + reader)),
                        FIXED_JVM_OPTIONS.stream())
                .toList();
    }

    private static void verifyPatch(
            InstalledJdk jdk,
            AccessWidener opening,
            Replacements replacements,
            CallRedirector redirect) {
        var unused =
                replacements
                        .all()
                        .filter(it -> !redirect.usedReplacements().contains(it))
                        .filter(it -> !it.in().equals(Replacements.APPLICATION_CALLER))
                        .map(Replacement::replacedName)
                        .collect(Collectors.toCollection(TreeSet::new));
        replacements.annotatedPerProcessFields().stream()
                .filter(it -> !jdk.hasField(it))
                .forEach(unused::add);
        if (!jdk.simulatedModules().equals(InstalledJdk.SIMULATED_MODULES)) {
            unused.removeIf(what -> !isInPresentPackage(jdk, what));
        }
        unused.addAll(opening.missing());
        if (!unused.isEmpty()) {
            throw new IllegalStateException(
                    "programs cannot run in virtual time on %s, which has no %s; use JDK 25.0.3"
                            .formatted(InstalledJdk.name(), String.join(", ", unused)));
        }
    }

    /// Whether this runtime image has the package in which something is replaced.
    ///
    /// @param what ends with the name of a member, class or package
    private static boolean isInPresentPackage(InstalledJdk jdk, String what) {
        var place = what.substring(what.lastIndexOf(' ') + 1).replace('.', '/');
        var prefix = place.split("/(?=[A-Z])", 2)[0];
        return jdk.simulatedClasses().keySet().stream().anyMatch(it -> it.startsWith(prefix));
    }

    /// The jar with a module's patched classes. The JVM opens one jar faster than many files.
    static Path patchJarPath(Path folder, String module) {
        return folder.resolve(module + ".jar");
    }

    private static void writeJar(Path file, Map<String, byte[]> classes) {
        try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (var type : classes.entrySet()) {
                jar.putNextEntry(new ZipEntry(type.getKey() + ".class"));
                jar.write(type.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
