package io.faultline.jdk.natives;

import io.faultline.jdk.SimulatedJvm;

import jdk.internal.loader.PrivateLibrary;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Loads the JNI libraries that a program may use. Each process gets a private copy, whose imports
/// are bound to [Libc], or end the run if they would reach the real machine.
public final class JniLibraries {

    private static final String JNA = "JNA";

    /// Libraries are recognised by their functions, because many are unpacked under random names.
    private static final Map<String, String> BUILT_IN =
            Map.of(
                    "Java_com_github_luben_zstd_", "zstd-jni",
                    "Java_org_xerial_snappy_", "snappy-java",
                    "Java_net_jpountz_", "lz4-java",
                    "Java_org_sqlite_", "sqlite-jdbc",
                    "Java_com_sun_jna_", JNA);

    /// The functions that are not simulated and must not run for real.
    private static final Pattern REFUSED =
            Pattern.compile(
                    String.join(
                            "|",
                            "(f|fd|fre|p|shm_|sem_)open|openat2?|creat|(fd)?opendir|scandir|glob",
                            "mk[dos]*temps?|tmpfile|memfd_create|remove|realpath|f?chdir|chroot",
                            "(sym)?link(at)?|(rename|unlink|mkdir|readlink|faccess|fx?stat)at2?",
                            "truncate|(posix_)?fallocate|f?statv?fs|statx|ch(mod|own)|[fl]?utime.*",
                            "p?(read|write)v2?|sendfile|copy_file_range|m?sync(fs|_file_range)?",
                            "flock|lockf|ioctl|dup[23]?|pipe2?|mprotect|syscall|io_.*|aio_.*",
                            "socket(pair)?|connect|bind|listen|accept4?|(send|recv)(to|from|m?msg)?",
                            "getaddrinfo|gethostby.*|getifaddrs|epoll_.*|p?(poll|select)|eventfd",
                            "v?fork|clone|exec[lv].*|system|posix_spawnp?|kill|raise|_?exit|abort",
                            "assert_fail|pthread_create|thrd_create|pthread_cond_.*wait|sem_.*wait",
                            "timer(fd)?_create|alarm|setitimer|clock_nanosleep|times|getrusage",
                            "s?rand(om)?|[dlm]rand48|arc4random.*|getentropy|sysinfo|uname",
                            "(set|put|unset)env|getpw.*|v?printf|puts|putchar"));

    private JniLibraries() {}

    /// Below `System.loadLibrary`.
    public static void loadByName(SimulatedJvm jvm, Class<?> caller, String name) {
        var directories = System.getProperty("java.library.path", "");
        for (var directory : directories.split(File.pathSeparator)) {
            var file = new File(directory, System.mapLibraryName(name)).getAbsolutePath();
            if (jvm.outside(() -> Files.isRegularFile(real(jvm, file)))) {
                load(jvm, caller, file);
                return;
            }
        }
        throw new UnsatisfiedLinkError("no " + name + " in java.library.path: " + directories);
    }

    /// Below `System.load`.
    ///
    /// @param file as the program names it
    public static void load(SimulatedJvm jvm, Class<?> caller, String file) {
        if (PrivateLibrary.isLoaded(caller, file)) {
            return;
        }
        var copy = jvm.outside(() -> copy(jvm, file));
        try {
            PrivateLibrary.load(caller, file, copy.file.toString(), JniLibraries::replacement);
        } catch (UnsatisfiedLinkError e) {
            throw failure(file, String.valueOf(e.getMessage()).replace(copy.file + ": ", ""), null);
        } finally {
            jvm.outside(() -> copy.file.toFile().delete());
        }
        jvm.outside(() -> {
            jvm.platform().nativeCode().loaded(copy.library);
            return null;
        });
    }

    private record Copy(String library, Path file) {}

    private static Path real(SimulatedJvm jvm, String file) {
        return Path.of(jvm.folder() == null ? file : jvm.folder().real(file));
    }

    private static Copy copy(SimulatedJvm jvm, String file) {
        if (!Files.isRegularFile(real(jvm, file))) {
            throw new UnsatisfiedLinkError("Can't load library: " + file);
        }
        try {
            var bytes = Files.readAllBytes(real(jvm, file));
            var object = new SharedObject(bytes);
            var library =
                    builtIn(object.jniFunctions())
                            .or(() -> listed(jvm, file))
                            .orElseThrow(() -> unlisted(file));
            if (real("fcntl64") == 0 || real("gnu_get_libc_version") == 0) {
                throw failure(file, "JNI in virtual time needs glibc 2.28 or later", null);
            }
            object.bind(library.equals(JNA) ? JniLibraries::bindingOfJna : JniLibraries::binding);
            return new Copy(library, Files.write(Files.createTempFile("faultline", ".so"), bytes));
        } catch (IOException | IllegalArgumentException e) {
            throw failure(file, e.getMessage(), e);
        }
    }

    private static Optional<String> builtIn(List<String> functions) {
        return BUILT_IN.keySet().stream()
                .filter(prefix -> !functions.isEmpty())
                .filter(prefix -> functions.stream().allMatch(name -> name.startsWith(prefix)))
                .map(BUILT_IN::get)
                .findFirst();
    }

    private static Optional<String> listed(SimulatedJvm jvm, String file) {
        return jvm.platform().nativeCode().libraries().stream()
                .filter(new File(file).getName()::contains)
                .findFirst();
    }

    private static UnsatisfiedLinkError unlisted(String file) {
        return failure(
                file,
                "it is not allowed in virtual time; if it starts no threads and opens no sockets,"
                        + " add a part of its file name to the program's nativeLibraries; otherwise"
                        + " configure the program to do without it",
                null);
    }

    private static UnsatisfiedLinkError failure(String file, String why, Throwable cause) {
        var error = new UnsatisfiedLinkError("cannot load the native library " + file + ": " + why);
        error.initCause(cause);
        return error;
    }

    private static long real(String function) {
        return Linker.nativeLinker()
                .defaultLookup()
                .find(function)
                .map(MemorySegment::address)
                .orElse(0L);
    }

    /// Returns the address to which an import is bound, or 0 for the real function.
    private static long binding(String symbol) {
        var name = Libc.name(symbol);
        if (name.equals("localtime") || name.equals("localtime_r")) {
            return real(name.replace("local", "gm")); // A host's time zone is UTC.
        }
        if (name.equals("stdout")) {
            return real("stderr"); // A worker JVM sends its results through its standard output.
        }
        if (Libc.isSystemCall(name)) {
            return Upcalls.function(name);
        }
        return REFUSED.matcher(name).matches() ? Upcalls.refusal(name) : 0;
    }

    /// JNA's own library maps executable memory for its calls. What it calls is simulated.
    private static long bindingOfJna(String symbol) {
        return symbol.startsWith("dl") || Libc.name(symbol).equals(Libc.ERRNO)
                ? binding(symbol)
                : 0;
    }

    /// Returns the address of the function that replaces a JNI function, or 0. Its own arguments
    /// follow the JNI environment and the class.
    private static long replacement(String function) {
        return switch (function) {
            case "Java_com_sun_jna_Native_malloc" ->
                    Upcalls.of("Native.malloc", (process, a) -> process.call("malloc", a[2]));
            case "Java_com_sun_jna_Native_free" ->
                    Upcalls.of("Native.free", (process, a) -> process.call("free", a[2]));
            case "Java_com_github_luben_zstd_Zstd_setCompressionWorkers" ->
                    Upcalls.of("setCompressionWorkers", (_, a) -> refuseWorkers((int) a[3]));
            default -> 0;
        };
    }

    /// zstd would start its threads in a JNI critical region, where waiting blocks the collector.
    private static long refuseWorkers(int count) {
        if (count > 0) {
            throw new UnsupportedOperationException(
                    "zstd's worker threads cannot be simulated; set the number of workers to 0, not"
                            + " "
                            + count);
        }
        return 0;
    }
}
