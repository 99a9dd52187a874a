package jdk.internal.loader;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.InstrumentingLoader;
import io.faultline.linux.HostFileSystem;

import jdk.internal.access.SharedSecrets;
import jdk.internal.ref.CleanerFactory;

import java.io.File;
import java.io.IOException;
import java.util.function.ToLongFunction;

/// One simulated process's private copy of a JNI library, so that processes share no native state.
/// The JVM unloads it when its class loader is collected.
public final class PrivateLibrary extends NativeLibraries.NativeLibraryImpl {

    private final ToLongFunction<String> replacementAddresses;

    private PrivateLibrary(
            Class<?> caller, String copy, ToLongFunction<String> replacementAddresses) {
        super(caller, copy, false);
        this.replacementAddresses = replacementAddresses;
    }

    private static NativeLibraries librariesOf(Class<?> caller) {
        return SharedSecrets.getJavaLangAccess().nativeLibrariesFor(caller.getClassLoader());
    }

    /// Whether the loader of a class has the library that the program calls `file`.
    public static boolean isLoaded(Class<?> caller, String file) {
        return librariesOf(caller).libraries.containsKey(file);
    }

    /// Loads a copy. Its `JNI_OnLoad` runs on the calling thread, since it initialises classes of
    /// the program.
    ///
    /// @param file the original, as the program names it
    /// @param copy the real path of the copy
    /// @param replacements gives the address to use instead of a JNI function, or 0
    public static void load(
            Class<?> caller, String file, String copy, ToLongFunction<String> replacements) {
        if (ProgramThreads.jvm().loader() instanceof InstrumentingLoader own
                && own.reuseCallbacks() != null) {
            own.reuseCallbacks().onNativeLibraryLoad();
        }
        NativeLibraries.NativeLibraryImpl library = new PrivateLibrary(caller, copy, replacements);
        NativeLibraries.NativeLibraryContext.push(library);
        try {
            NativeLibraries.load(library, copy, false, true);
        } finally {
            NativeLibraries.NativeLibraryContext.pop();
        }
        librariesOf(caller).libraries.put(file, library);
        ProgramThreads.outside(() -> {
            NativeLibraries.loadedLibraryNames.add(copy);
            return CleanerFactory.cleaner().register(caller.getClassLoader(), library.unloader());
        });
    }

    /// The dynamic linker opens the JDK's own libraries, so it needs their real paths.
    @InPlaceOf(value = File.class, in = "jdk.internal.loader.NativeLibraries")
    public static String getCanonicalPath(File library) throws IOException {
        var jvm = ProgramThreads.jvmEvenInInitialiser();
        var path = library.getCanonicalPath();
        return jvm == null
                        || jvm.fileSystem() == null
                        || !path.startsWith(HostFileSystem.JAVA_HOME + "/")
                ? path
                : jvm.fileSystem().real(path);
    }

    @Override
    public long find(String name) {
        long address = super.find(name);
        long replacement = address == 0 ? 0 : replacementAddresses.applyAsLong(name);
        return replacement == 0 ? address : replacement;
    }
}
