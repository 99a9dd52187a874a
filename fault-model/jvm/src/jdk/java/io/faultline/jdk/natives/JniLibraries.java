package io.faultline.jdk.natives;

import io.faultline.jdk.Limitations;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.loader.PrivateLibrary;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Loads the built-in or explicitly allowed JNI libraries into a simulated process. Each process
/// gets a private copy of the file, whose imports are rebound to the simulated [Libc], or to a stub
/// that aborts the run if they would reach the real machine.
public final class JniLibraries {

    private static final String JNA = "JNA";

    /// Libraries are recognised by their functions, because many are unpacked under random names.
    private static final Map<String, String> BUILT_IN_BY_FUNCTION_PREFIX =
            Map.of(
                    "Java_com_github_luben_zstd_", "zstd-jni",
                    "Java_org_xerial_snappy_", "snappy-java",
                    "Java_net_jpountz_", "lz4-java",
                    "Java_org_sqlite_", "sqlite-jdbc",
                    "Java_com_sun_jna_", JNA);

    private JniLibraries() {}

    /// Implements `System.loadLibrary`.
    public static void loadByName(SimulatedJvm jvm, Class<?> caller, String name) {
        var directories = System.getProperty("java.library.path", "");
        for (var directory : directories.split(File.pathSeparator)) {
            var file = new File(directory, System.mapLibraryName(name)).getAbsolutePath();
            if (jvm.outside(() -> Files.isRegularFile(realPath(jvm, file)))) {
                load(jvm, caller, file);
                return;
            }
        }
        throw Limitations.recordRefusal(
                Limitations.Kind.OPTIONAL_LIBRARY,
                ("needs the JNI library %s, which is not in java.library.path (%s) on its simulated"
                     + " host; put it there with 'files' and set nativeLibraries: [%1$s], or use a"
                     + " Java implementation")
                        .formatted(name, directories),
                new UnsatisfiedLinkError("no " + name + " in java.library.path: " + directories));
    }

    /// Implements `System.load`.
    ///
    /// @param file the path as the program sees it
    public static void load(SimulatedJvm jvm, Class<?> caller, String file) {
        if (PrivateLibrary.isLoaded(caller, file)) {
            return;
        }
        Copy copy;
        try {
            copy = jvm.outside(() -> createReboundCopy(jvm, file));
        } catch (UnlistedLibrary unlisted) {
            throw unlisted.recordRefusal(file);
        }
        var process = NativeProcess.here();
        boolean wasLoading = process.isLoadingLibrary;
        process.isLoadingLibrary = true;
        try {
            PrivateLibrary.load(
                    caller, file, copy.file.toString(), JniLibraries::replacementAddress);
        } catch (UnsatisfiedLinkError e) {
            throw loadFailure(
                    file, String.valueOf(e.getMessage()).replace(copy.file + ": ", ""), null);
        } finally {
            jvm.outside(() -> copy.file.toFile().delete());
            process.isLoadingLibrary = wasLoading;
            process.raisePendingRefusal();
        }
        jvm.outside(() -> {
            jvm.platform().nativeCodePolicy().recordLibraryLoad(copy.library);
            return null;
        });
    }

    private record Copy(String library, Path file) {}

    private static Path realPath(SimulatedJvm jvm, String file) {
        return Path.of(jvm.fileSystem() == null ? file : jvm.fileSystem().real(file));
    }

    private static Copy createReboundCopy(SimulatedJvm jvm, String file) {
        if (!Files.isRegularFile(realPath(jvm, file))) {
            throw new UnsatisfiedLinkError("Can't load library: " + file);
        }
        try {
            var bytes = Files.readAllBytes(realPath(jvm, file));
            var object = new SharedObject(bytes);
            var library =
                    builtInLibrary(object.jniFunctions())
                            .or(() -> allowlistEntry(jvm, file))
                            .orElseThrow(() -> new UnlistedLibrary(object.imports()));
            if (!Imports.isRebindingSupported()) {
                throw loadFailure(file, "JNI in virtual time needs glibc 2.28 or later", null);
            }
            object.bindImports(library.equals(JNA) ? Imports::jnaBinding : Imports::boundAddress);
            return new Copy(library, Files.write(Files.createTempFile("faultline", ".so"), bytes));
        } catch (IOException | IllegalArgumentException e) {
            throw loadFailure(file, e.getMessage(), e);
        }
    }

    private static Optional<String> builtInLibrary(List<String> functions) {
        return BUILT_IN_BY_FUNCTION_PREFIX.keySet().stream()
                .filter(prefix -> !functions.isEmpty())
                .filter(prefix -> functions.stream().allMatch(name -> name.startsWith(prefix)))
                .map(BUILT_IN_BY_FUNCTION_PREFIX::get)
                .findFirst();
    }

    private static Optional<String> allowlistEntry(SimulatedJvm jvm, String file) {
        return jvm.platform().nativeCodePolicy().allowedLibraries().stream()
                .filter(new File(file).getName()::contains)
                .findFirst();
    }

    static UnsatisfiedLinkError loadFailure(String file, String why, Throwable cause) {
        var error = new UnsatisfiedLinkError("cannot load the native library " + file + ": " + why);
        error.initCause(cause);
        return error;
    }

    /// Returns the address of the function that replaces a JNI function, or 0. Its own arguments
    /// follow the JNI environment and the class.
    private static long replacementAddress(String function) {
        return switch (function) {
            case "Java_com_sun_jna_Native_malloc" ->
                    Upcalls.stubAddress(
                            "Native.malloc", (process, a) -> process.call("malloc", a[2]));
            case "Java_com_sun_jna_Native_free" ->
                    Upcalls.stubAddress("Native.free", (process, a) -> process.call("free", a[2]));
            case "Java_com_github_luben_zstd_Zstd_setCompressionWorkers" ->
                    Upcalls.stubAddress(
                            "setCompressionWorkers", (_, a) -> refuseZstdWorkers((int) a[3]));
            default -> 0;
        };
    }

    /// zstd would start its threads in a JNI critical region, where waiting blocks the collector.
    private static long refuseZstdWorkers(int count) {
        if (count > 0) {
            throw new UnsupportedOperationException(
                    "zstd's worker threads cannot be simulated; set the number of workers to 0, not"
                            + " "
                            + count);
        }
        return 0;
    }
}
