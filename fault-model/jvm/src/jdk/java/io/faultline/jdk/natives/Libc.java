package io.faultline.jdk.natives;

import static io.faultline.jdk.natives.NativeHeap.at;
import static io.faultline.jdk.natives.NativeHeap.text;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import io.faultline.jdk.Clocks;
import io.faultline.linux.Errno;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The simulated C library for native code in simulated programs: a table of the memory, process,
/// time, file and dynamic linker functions, implemented in Java on the simulated host's clock and
/// disk. All functions take and return integers or pointers.
public final class Libc {

    static final String ERRNO = "errno_location";

    private static final long SECOND = 1_000_000_000;
    private static final long MICROSECOND = 1_000;
    private static final int ERANGE = 34;
    private static final int ENAMETOOLONG = 36;

    /// What glibc adds to a function's name for large files and `_FORTIFY_SOURCE`.
    private static final Pattern VARIANT = Pattern.compile("^__|(64)?(_chk|_2)?$");

    private static final Pattern FILE_NAME = Pattern.compile("(.*/)?(c|libc\\.so(\\.6)?)");

    /// A function. Only the low half of an `int` argument is defined.
    interface Function {
        long call(NativeProcess process, long... arguments) throws IOException;
    }

    /// Functions that only touch memory. JNI libraries use the real ones.
    private static final Map<String, Function> MEMORY = new TreeMap<>();

    /// Functions that would reveal or change the real machine.
    private static final Map<String, Function> SYSTEM = new TreeMap<>();

    static {
        addMemory();
        addProcess();
        addTime();
        addFiles();
        addLinker();
    }

    private static final List<String> NAMES =
            Stream.concat(MEMORY.keySet().stream(), SYSTEM.keySet().stream()).toList();

    private Libc() {}

    /// Returns the function that a symbol stands for, such as `open` for `__open64_2`.
    static String name(String symbol) {
        return VARIANT.matcher(symbol).replaceAll("");
    }

    /// The names of all functions.
    static List<String> names() {
        return NAMES;
    }

    static Function function(String name) {
        return MEMORY.getOrDefault(name, SYSTEM.get(name));
    }

    static boolean isSystemCall(String name) {
        return SYSTEM.containsKey(name);
    }

    /// Whether a report names the function as simulated.
    static boolean isReported(String name) {
        return isSystemCall(name) && !name.equals(ERRNO);
    }

    /// Whether a library name or path refers to the C library.
    public static boolean isNamedBy(String library) {
        return FILE_NAME.matcher(library).matches();
    }

    /// Returns the error message and workaround for a function that is not simulated.
    public static String missing(String symbol) {
        return "the C function "
                + symbol
                + " is not simulated; configure the program to do without it (see"
                + " docs/guide/native-code.md)";
    }

    /// Returns the error message and workaround for a library other than the C library.
    public static String unopened(String library) {
        return "cannot open "
                + library
                + " in virtual time, where only the C library can be called without JNI; configure"
                + " the program to do without it (see docs/guide/native-code.md)";
    }

    private static void addMemory() {
        MEMORY.put("malloc", (p, a) -> allocated(p, p.heap().allocate(a[0])));
        MEMORY.put(
                "calloc",
                (p, a) ->
                        allocated(
                                p,
                                Math.unsignedMultiplyHigh(a[0], a[1]) == 0
                                        ? p.heap().allocate(a[0] * a[1])
                                        : 0));
        MEMORY.put("realloc", (p, a) -> allocated(p, p.heap().reallocate(a[0], a[1])));
        MEMORY.put("posix_memalign", Libc::allocateAligned);
        MEMORY.put(
                "free",
                (p, a) -> {
                    p.heap().free(a[0]);
                    return 0;
                });
        MEMORY.put("memset", (_, a) -> at(a[0], a[2]).fill((byte) a[1]).address());
        for (var name : List.of("memcpy", "memmove")) {
            MEMORY.put(name, (_, a) -> at(a[0], a[2]).copyFrom(at(a[1], a[2])).address());
        }
        MEMORY.put("strlen", (_, a) -> NativeHeap.length(a[0]));
        MEMORY.put("strerror", (p, a) -> p.constant(Errno.text((int) a[0])));
    }

    private static long allocated(NativeProcess process, long address) {
        if (address == 0) {
            process.fail(NativeFiles.ENOMEM);
        }
        return address;
    }

    private static long allocateAligned(NativeProcess process, long... arguments) {
        long alignment = arguments[1];
        if (Long.bitCount(alignment) != 1 || alignment < Long.BYTES) {
            return Errno.EINVAL;
        }
        long address = process.heap().allocate(arguments[2], alignment);
        return address == 0 ? NativeFiles.ENOMEM : store(arguments[0], address);
    }

    /// Writes numbers to an address unless that is NULL, and returns 0.
    private static long store(long address, long... numbers) {
        if (address != 0) {
            var to = at(address, (long) numbers.length * Long.BYTES);
            MemorySegment.copy(numbers, 0, to, JAVA_LONG_UNALIGNED, 0, numbers.length);
        }
        return 0;
    }

    /// Writes a C string to a buffer, if it fits.
    private static boolean store(String text, long buffer, long size) {
        boolean fits = text.getBytes(StandardCharsets.UTF_8).length < size;
        if (fits) {
            at(buffer, size).setString(0, text);
        }
        return fits;
    }

    private static void addProcess() {
        SYSTEM.put(ERRNO, (p, _) -> p.errno().address());
        SYSTEM.put("getpagesize", (_, _) -> NativeHeap.PAGE);
        SYSTEM.put("getpid", (p, _) -> p.jvm().pid());
        for (var name : List.of("getuid", "geteuid", "getgid", "getegid")) {
            SYSTEM.put(name, (_, _) -> NativeFiles.USER);
        }
        SYSTEM.put("getenv", (p, a) -> p.constant(System.getenv(text(a[0]))));
        SYSTEM.put(
                "gethostname",
                (p, a) -> store(p.jvm().host(), a[0], a[1]) ? 0 : p.fail(ENAMETOOLONG));
        SYSTEM.put("getrandom", (p, a) -> random(p, at(a[0], a[1])));
        SYSTEM.put("sysconf", (p, a) -> configuration(p, (int) a[0]));
        // Advice about paging has no effect where memory is never paged out.
        for (var name : List.of("madvise", "posix_madvise", "mlock", "munlock")) {
            SYSTEM.put(name, (_, _) -> 0);
        }
        for (var name : List.of("mlockall", "munlockall", "posix_fadvise")) {
            SYSTEM.put(name, (_, _) -> 0);
        }
    }

    private static long random(NativeProcess process, MemorySegment to) {
        for (long i = 0; i < to.byteSize(); i++) {
            to.set(JAVA_BYTE, i, (byte) process.jvm().chance());
        }
        return to.byteSize();
    }

    private static long configuration(NativeProcess process, int name) {
        return switch (name) {
            case 2 -> 100; // _SC_CLK_TCK
            case 30 -> NativeHeap.PAGE; // _SC_PAGESIZE
            case 83, 84 -> ProgramRuntime.availableProcessors(null); // _SC_NPROCESSORS_*
            default -> process.fail(Errno.EINVAL);
        };
    }

    private static void addTime() {
        SYSTEM.put(
                "time",
                (p, a) -> {
                    long seconds = clock(p, 0) / SECOND;
                    store(a[0], seconds);
                    return seconds;
                });
        SYSTEM.put("gettimeofday", (p, a) -> storeTime(a[0], clock(p, 0), MICROSECOND));
        SYSTEM.put("clock_gettime", (p, a) -> storeTime(a[1], clock(p, (int) a[0]), 1));
        SYSTEM.put("clock", (p, _) -> clock(p, 2) / MICROSECOND);
        SYSTEM.put("sleep", (p, a) -> sleep(p, Integer.toUnsignedLong((int) a[0]) * SECOND));
        SYSTEM.put("usleep", (p, a) -> sleep(p, Integer.toUnsignedLong((int) a[0]) * MICROSECOND));
        SYSTEM.put(
                "nanosleep",
                (p, a) -> {
                    var time = at(a[0], 2 * Long.BYTES).toArray(JAVA_LONG_UNALIGNED);
                    return sleep(p, time[0] * SECOND + time[1]);
                });
    }

    /// Reads a clock of linux/time.h, in nanoseconds.
    private static long clock(NativeProcess process, int id) {
        long monotonic = Clocks.readNanoTime(); // Takes time, so that a polling loop ends.
        return switch (id) {
            case 0, 5 -> process.jvm().epochNanos(); // CLOCK_REALTIME, and its coarse form
            case 2, 3 -> process.jvm().age(); // the CPU time of the process or thread
            default -> monotonic;
        };
    }

    private static long storeTime(long address, long nanos, long unit) {
        return store(address, Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND) / unit);
    }

    /// Java's interrupts do not end a sleep in C.
    private static long sleep(NativeProcess process, long nanos) {
        long end = process.jvm().age() + nanos;
        boolean isInterrupted = false;
        for (long left = nanos; left > 0; left = end - process.jvm().age()) {
            isInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(left);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static void addFiles() {
        SYSTEM.put("open", (p, a) -> p.files().open(a[0], (int) a[1]));
        SYSTEM.put("close", (p, a) -> p.files().close((int) a[0]));
        SYSTEM.put("read", (p, a) -> p.files().read((int) a[0], a[1], a[2]));
        SYSTEM.put("pread", (p, a) -> p.files().read((int) a[0], a[1], a[2], a[3]));
        SYSTEM.put("write", (p, a) -> p.files().write((int) a[0], a[1], a[2]));
        SYSTEM.put("pwrite", (p, a) -> p.files().write((int) a[0], a[1], a[2], a[3]));
        SYSTEM.put("lseek", (p, a) -> p.files().seek((int) a[0], a[1], (int) a[2]));
        SYSTEM.put("ftruncate", (p, a) -> p.files().truncate((int) a[0], a[1]));
        SYSTEM.put("fsync", (p, a) -> p.files().sync((int) a[0], true));
        SYSTEM.put("fdatasync", (p, a) -> p.files().sync((int) a[0], false));
        SYSTEM.put("fcntl", (p, a) -> p.files().control((int) a[0], (int) a[1], a[2]));
        SYSTEM.put("stat", (p, a) -> p.files().status(a[0], a[1]));
        SYSTEM.put("lstat", (p, a) -> p.files().status(a[0], a[1], LinkOption.NOFOLLOW_LINKS));
        SYSTEM.put("fstat", (p, a) -> p.files().statusOfOpen((int) a[0], a[1]));
        // Before version 2.33, glibc exported these three with a version as the first argument.
        for (var name : List.of("stat", "lstat", "fstat")) {
            var plain = SYSTEM.get(name);
            SYSTEM.put(name.replace("stat", "xstat"), (p, a) -> plain.call(p, a[1], a[2]));
        }
        SYSTEM.put("access", (p, a) -> p.files().access(a[0], (int) a[1]));
        SYSTEM.put("unlink", (p, a) -> p.files().remove(a[0], false));
        SYSTEM.put("rmdir", (p, a) -> p.files().remove(a[0], true));
        SYSTEM.put("rename", (p, a) -> p.files().rename(a[0], a[1]));
        SYSTEM.put("mkdir", (p, a) -> p.files().makeDirectory(a[0]));
        SYSTEM.put("readlink", (p, a) -> p.files().readLink(a[0], a[1], a[2]));
        SYSTEM.put("getcwd", Libc::workingDirectory);
        SYSTEM.put("mmap", (p, a) -> p.files().map(a[1], (int) a[2], (int) a[3], (int) a[4], a[5]));
        SYSTEM.put("munmap", (p, a) -> p.files().unmap(a[0], a[1]));
        SYSTEM.put("mremap", (p, _) -> p.fail(NativeFiles.ENOMEM));
        // As on a file system without owners and permissions, such as FAT.
        SYSTEM.put("fchmod", (p, _) -> p.fail(Errno.EOPNOTSUPP));
        SYSTEM.put("fchown", (p, _) -> p.fail(Errno.EOPNOTSUPP));
    }

    private static long workingDirectory(NativeProcess process, long... arguments) {
        if (store(System.getProperty("user.dir"), arguments[0], arguments[1])) {
            return arguments[0];
        }
        process.fail(ERANGE);
        return 0;
    }

    /// JNA finds functions through these.
    private static void addLinker() {
        SYSTEM.put(
                "dlopen",
                (p, a) ->
                        a[0] == 0 || isNamedBy(text(a[0])) ? 1 : unlinked(p, unopened(text(a[0]))));
        SYSTEM.put("dlclose", (_, _) -> 0);
        SYSTEM.put(
                "dlsym",
                (p, a) -> {
                    var name = name(text(a[1]));
                    return function(name) == null
                            ? unlinked(p, missing(text(a[1])))
                            : Upcalls.function(name);
                });
        SYSTEM.put(
                "dlerror",
                (p, _) -> {
                    long message = p.constant(p.linkError);
                    p.linkError = null;
                    return message;
                });
    }

    private static long unlinked(NativeProcess process, String why) {
        process.linkError = why;
        return 0;
    }
}
