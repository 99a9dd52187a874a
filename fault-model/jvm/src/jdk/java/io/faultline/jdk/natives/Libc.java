package io.faultline.jdk.natives;

import static io.faultline.jdk.natives.NativeHeap.readString;
import static io.faultline.jdk.natives.NativeHeap.segmentAt;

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

    static final String ERRNO_LOCATION_FUNCTION = "errno_location";

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final int ERANGE = 34;
    private static final int ENAMETOOLONG = 36;

    /// What glibc adds to a function's name for large files and `_FORTIFY_SOURCE`.
    private static final Pattern SYMBOL_VARIANT = Pattern.compile("^__|(64)?(_chk|_2)?$");

    private static final Pattern LIBC_FILE_NAME_PATTERN =
            Pattern.compile("(.*/)?(c|libc\\.so(\\.6)?)");

    /// A function. Only the low half of an `int` argument is defined.
    interface Function {
        long call(NativeProcess process, long... arguments) throws IOException;
    }

    /// Functions that only touch memory. JNI libraries use the real ones.
    private static final Map<String, Function> MEMORY_FUNCTIONS = new TreeMap<>();

    /// Functions that would reveal or change the real machine.
    private static final Map<String, Function> SYSTEM_FUNCTIONS = new TreeMap<>();

    static {
        addMemoryFunctions();
        addProcessFunctions();
        addTimeFunctions();
        addFileFunctions();
        addLinkerFunctions();
    }

    private static final List<String> FUNCTION_NAMES =
            Stream.concat(MEMORY_FUNCTIONS.keySet().stream(), SYSTEM_FUNCTIONS.keySet().stream())
                    .toList();

    private Libc() {}

    /// Returns the function that a symbol stands for, such as `open` for `__open64_2`.
    static String name(String symbol) {
        return SYMBOL_VARIANT.matcher(symbol).replaceAll("");
    }

    /// The names of all functions.
    static List<String> names() {
        return FUNCTION_NAMES;
    }

    static Function function(String name) {
        return MEMORY_FUNCTIONS.getOrDefault(name, SYSTEM_FUNCTIONS.get(name));
    }

    static boolean isSystemCall(String name) {
        return SYSTEM_FUNCTIONS.containsKey(name);
    }

    /// Whether a report names the function as simulated.
    static boolean isReportedAsSimulated(String name) {
        return isSystemCall(name) && !name.equals(ERRNO_LOCATION_FUNCTION);
    }

    /// Whether a library name or path refers to the C library.
    public static boolean isLibcName(String library) {
        return LIBC_FILE_NAME_PATTERN.matcher(library).matches();
    }

    /// Returns the error message and workaround for a function that is not simulated.
    public static String missing(String symbol) {
        return "the C function "
                + symbol
                + " is not simulated; configure the program to do without it (see"
                + " docs/guide/applications.md#native-code)";
    }

    /// Returns the error message and workaround for a library other than the C library.
    public static String unsupportedLibraryMessage(String library) {
        return "cannot open "
                + library
                + " in virtual time, where only the C library can be called without JNI; configure"
                + " the program to do without it (see docs/guide/applications.md#native-code)";
    }

    private static void addMemoryFunctions() {
        MEMORY_FUNCTIONS.put("malloc", (p, a) -> checkAllocation(p, p.heap().allocate(a[0])));
        MEMORY_FUNCTIONS.put(
                "calloc",
                (p, a) ->
                        checkAllocation(
                                p,
                                Math.unsignedMultiplyHigh(a[0], a[1]) == 0
                                        ? p.heap().allocate(a[0] * a[1])
                                        : 0));
        MEMORY_FUNCTIONS.put(
                "realloc", (p, a) -> checkAllocation(p, p.heap().reallocate(a[0], a[1])));
        MEMORY_FUNCTIONS.put("posix_memalign", Libc::allocateAligned);
        MEMORY_FUNCTIONS.put(
                "free",
                (p, a) -> {
                    p.heap().free(a[0]);
                    return 0;
                });
        MEMORY_FUNCTIONS.put("memset", (_, a) -> segmentAt(a[0], a[2]).fill((byte) a[1]).address());
        for (var name : List.of("memcpy", "memmove")) {
            MEMORY_FUNCTIONS.put(
                    name,
                    (_, a) -> segmentAt(a[0], a[2]).copyFrom(segmentAt(a[1], a[2])).address());
        }
        MEMORY_FUNCTIONS.put("strlen", (_, a) -> NativeHeap.stringLength(a[0]));
        MEMORY_FUNCTIONS.put("strerror", (p, a) -> p.internString(Errno.message((int) a[0])));
    }

    private static long checkAllocation(NativeProcess process, long address) {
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
        return address == 0 ? NativeFiles.ENOMEM : writeToMemory(arguments[0], address);
    }

    /// Writes numbers to an address unless that is NULL, and returns 0.
    private static long writeToMemory(long address, long... numbers) {
        if (address != 0) {
            var to = segmentAt(address, (long) numbers.length * Long.BYTES);
            MemorySegment.copy(numbers, 0, to, JAVA_LONG_UNALIGNED, 0, numbers.length);
        }
        return 0;
    }

    /// Writes a C string to a buffer, if it fits.
    private static boolean writeToMemory(String text, long buffer, long size) {
        boolean fits = text.getBytes(StandardCharsets.UTF_8).length < size;
        if (fits) {
            segmentAt(buffer, size).setString(0, text);
        }
        return fits;
    }

    private static void addProcessFunctions() {
        SYSTEM_FUNCTIONS.put(ERRNO_LOCATION_FUNCTION, (p, _) -> p.errno().address());
        SYSTEM_FUNCTIONS.put("getpagesize", (_, _) -> NativeHeap.PAGE_SIZE);
        SYSTEM_FUNCTIONS.put("getpid", (p, _) -> p.jvm().pid());
        for (var name : List.of("getuid", "geteuid", "getgid", "getegid")) {
            SYSTEM_FUNCTIONS.put(name, (_, _) -> NativeFiles.USER_ID);
        }
        SYSTEM_FUNCTIONS.put("getenv", (p, a) -> p.internString(System.getenv(readString(a[0]))));
        SYSTEM_FUNCTIONS.put(
                "gethostname",
                (p, a) -> writeToMemory(p.jvm().host(), a[0], a[1]) ? 0 : p.fail(ENAMETOOLONG));
        SYSTEM_FUNCTIONS.put("getrandom", (p, a) -> fillRandom(p, segmentAt(a[0], a[1])));
        SYSTEM_FUNCTIONS.put("sysconf", (p, a) -> sysconf(p, (int) a[0]));
        // Advice about paging has no effect where memory is never paged out.
        for (var name : List.of("madvise", "posix_madvise", "mlock", "munlock")) {
            SYSTEM_FUNCTIONS.put(name, (_, _) -> 0);
        }
        for (var name : List.of("mlockall", "munlockall", "posix_fadvise")) {
            SYSTEM_FUNCTIONS.put(name, (_, _) -> 0);
        }
    }

    private static long fillRandom(NativeProcess process, MemorySegment to) {
        for (long i = 0; i < to.byteSize(); i++) {
            to.set(JAVA_BYTE, i, (byte) process.jvm().randomLong());
        }
        return to.byteSize();
    }

    private static long sysconf(NativeProcess process, int name) {
        return switch (name) {
            case 2 -> 100; // _SC_CLK_TCK
            case 30 -> NativeHeap.PAGE_SIZE; // _SC_PAGESIZE
            case 83, 84 -> ProgramRuntime.availableProcessors(null); // _SC_NPROCESSORS_*
            default -> process.fail(Errno.EINVAL);
        };
    }

    private static void addTimeFunctions() {
        SYSTEM_FUNCTIONS.put(
                "time",
                (p, a) -> {
                    long seconds = clock(p, 0) / NANOS_PER_SECOND;
                    writeToMemory(a[0], seconds);
                    return seconds;
                });
        SYSTEM_FUNCTIONS.put(
                "gettimeofday", (p, a) -> writeTimeStruct(a[0], clock(p, 0), NANOS_PER_MICRO));
        SYSTEM_FUNCTIONS.put(
                "clock_gettime", (p, a) -> writeTimeStruct(a[1], clock(p, (int) a[0]), 1));
        SYSTEM_FUNCTIONS.put("clock", (p, _) -> clock(p, 2) / NANOS_PER_MICRO);
        SYSTEM_FUNCTIONS.put(
                "sleep", (p, a) -> sleep(p, Integer.toUnsignedLong((int) a[0]) * NANOS_PER_SECOND));
        SYSTEM_FUNCTIONS.put(
                "usleep", (p, a) -> sleep(p, Integer.toUnsignedLong((int) a[0]) * NANOS_PER_MICRO));
        SYSTEM_FUNCTIONS.put(
                "nanosleep",
                (p, a) -> {
                    var time = segmentAt(a[0], 2 * Long.BYTES).toArray(JAVA_LONG_UNALIGNED);
                    return sleep(p, time[0] * NANOS_PER_SECOND + time[1]);
                });
    }

    /// Reads a clock of linux/time.h, in nanoseconds.
    private static long clock(NativeProcess process, int id) {
        long monotonic = Clocks.readNanoTime(); // Takes time, so that a polling loop ends.
        return switch (id) {
            case 0, 5 -> process.jvm().epochNanos(); // CLOCK_REALTIME, and its coarse form
            case 2, 3 -> process.jvm().uptimeNanos(); // the CPU time of the process or thread
            default -> monotonic;
        };
    }

    private static long writeTimeStruct(long address, long nanos, long unit) {
        return writeToMemory(
                address,
                Math.floorDiv(nanos, NANOS_PER_SECOND),
                Math.floorMod(nanos, NANOS_PER_SECOND) / unit);
    }

    /// Java's interrupts do not end a sleep in C.
    private static long sleep(NativeProcess process, long nanos) {
        long end = process.jvm().uptimeNanos() + nanos;
        boolean isInterrupted = false;
        for (long left = nanos; left > 0; left = end - process.jvm().uptimeNanos()) {
            isInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(left);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static void addFileFunctions() {
        SYSTEM_FUNCTIONS.put("open", (p, a) -> p.files().open(a[0], (int) a[1]));
        SYSTEM_FUNCTIONS.put("close", (p, a) -> p.files().close((int) a[0]));
        SYSTEM_FUNCTIONS.put("read", (p, a) -> p.files().read((int) a[0], a[1], a[2]));
        SYSTEM_FUNCTIONS.put("pread", (p, a) -> p.files().read((int) a[0], a[1], a[2], a[3]));
        SYSTEM_FUNCTIONS.put("write", (p, a) -> p.files().write((int) a[0], a[1], a[2]));
        SYSTEM_FUNCTIONS.put("pwrite", (p, a) -> p.files().write((int) a[0], a[1], a[2], a[3]));
        SYSTEM_FUNCTIONS.put("lseek", (p, a) -> p.files().seek((int) a[0], a[1], (int) a[2]));
        SYSTEM_FUNCTIONS.put("ftruncate", (p, a) -> p.files().truncate((int) a[0], a[1]));
        SYSTEM_FUNCTIONS.put("fsync", (p, a) -> p.files().sync((int) a[0], true));
        SYSTEM_FUNCTIONS.put("fdatasync", (p, a) -> p.files().sync((int) a[0], false));
        SYSTEM_FUNCTIONS.put("fcntl", (p, a) -> p.files().fcntl((int) a[0], (int) a[1], a[2]));
        SYSTEM_FUNCTIONS.put("stat", (p, a) -> p.files().stat(a[0], a[1]));
        SYSTEM_FUNCTIONS.put(
                "lstat", (p, a) -> p.files().stat(a[0], a[1], LinkOption.NOFOLLOW_LINKS));
        SYSTEM_FUNCTIONS.put("fstat", (p, a) -> p.files().fstat((int) a[0], a[1]));
        // Before version 2.33, glibc exported these three with a version as the first argument.
        for (var name : List.of("stat", "lstat", "fstat")) {
            var plain = SYSTEM_FUNCTIONS.get(name);
            SYSTEM_FUNCTIONS.put(
                    name.replace("stat", "xstat"), (p, a) -> plain.call(p, a[1], a[2]));
        }
        SYSTEM_FUNCTIONS.put("access", (p, a) -> p.files().access(a[0], (int) a[1]));
        SYSTEM_FUNCTIONS.put("unlink", (p, a) -> p.files().remove(a[0], false));
        SYSTEM_FUNCTIONS.put("rmdir", (p, a) -> p.files().remove(a[0], true));
        SYSTEM_FUNCTIONS.put("rename", (p, a) -> p.files().rename(a[0], a[1]));
        SYSTEM_FUNCTIONS.put("mkdir", (p, a) -> p.files().makeDirectory(a[0]));
        SYSTEM_FUNCTIONS.put("readlink", (p, a) -> p.files().readLink(a[0], a[1], a[2]));
        SYSTEM_FUNCTIONS.put("getcwd", Libc::getcwd);
        SYSTEM_FUNCTIONS.put(
                "mmap", (p, a) -> p.files().map(a[1], (int) a[2], (int) a[3], (int) a[4], a[5]));
        SYSTEM_FUNCTIONS.put("munmap", (p, a) -> p.files().munmap(a[0], a[1]));
        SYSTEM_FUNCTIONS.put("mremap", (p, _) -> p.fail(NativeFiles.ENOMEM));
        // As on a file system without owners and permissions, such as FAT.
        SYSTEM_FUNCTIONS.put("fchmod", (p, _) -> p.fail(Errno.EOPNOTSUPP));
        SYSTEM_FUNCTIONS.put("fchown", (p, _) -> p.fail(Errno.EOPNOTSUPP));
    }

    private static long getcwd(NativeProcess process, long... arguments) {
        if (writeToMemory(System.getProperty("user.dir"), arguments[0], arguments[1])) {
            return arguments[0];
        }
        process.fail(ERANGE);
        return 0;
    }

    /// JNA finds functions through these.
    private static void addLinkerFunctions() {
        SYSTEM_FUNCTIONS.put(
                "dlopen",
                (p, a) ->
                        a[0] == 0 || isLibcName(readString(a[0]))
                                ? 1
                                : failWithLinkError(
                                        p, unsupportedLibraryMessage(readString(a[0]))));
        SYSTEM_FUNCTIONS.put("dlclose", (_, _) -> 0);
        SYSTEM_FUNCTIONS.put(
                "dlsym",
                (p, a) -> {
                    var name = name(readString(a[1]));
                    return function(name) == null
                            ? failWithLinkError(p, missing(readString(a[1])))
                            : Upcalls.functionAddress(name);
                });
        SYSTEM_FUNCTIONS.put(
                "dlerror",
                (p, _) -> {
                    long message = p.internString(p.pendingDlerror);
                    p.pendingDlerror = null;
                    return message;
                });
    }

    private static long failWithLinkError(NativeProcess process, String why) {
        process.pendingDlerror = why;
        return 0;
    }
}
