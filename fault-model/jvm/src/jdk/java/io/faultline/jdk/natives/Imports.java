package io.faultline.jdk.natives;

import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.regex.Pattern;

/// Decides how each function that a JNI library imports is bound in a simulated process. System
/// calls go to the simulated [Libc], pure computations such as `memcpy` run for real, and any other
/// function aborts the run when it is called.
final class Imports {

    /// The functions that run for real, by the names that [Libc#name] returns. The stream functions
    /// are safe because the only streams are standard output and error.
    private static final Pattern PURE_FUNCTIONS =
            Pattern.compile(
                    String.join(
                            "|",
                            "(m|c|re|v|aligned_)alloc|free|(posix_)?memalign|malloc_usable_size",
                            "w?mem([cp]?cpy|move|set|cmp|r?chr|mem)|bcmp|bcopy|(explicit_)?bzero",
                            "(xpg_|isoc23_)?str.*|stpn?cpy|wcs.*|mb(r|s|len|towc).*|wc(to|rto|type).*|btowc",
                            "ctype_.*|tow?(upper|lower)(_l)?|(new|use|free|dup)locale|nl_langinfo.*",
                            "isw?(al(num|pha)|blank|cntrl|x?digit|graph|lower|print|punct)(_l)?",
                            "isw?(space|upper|ctype)(_l)?|ato(f|i|ll?)|l{0,2}(abs|div)|(hton|ntoh)[ls]",
                            "v?(s|sn|as|sw|f)printf|(isoc\\d\\d_)?v?sscanf|fput[cs]|putc|fwrite|fflush",
                            "(a?(sin|cos|tan)h?|atan2|sincos|exp(2|10|m1)?|log(2|10|1p|b)?)[fl]?(_finite)?",
                            "(pow|sqrt|cbrt|hypot|erfc?|[lt]gamma|fmod|remainder)[fl]?(_finite)?",
                            "(ceil|floor|trunc|l{0,2}(round|rint)|nearbyint|fabs|fma[x]?|fmin)[fl]?",
                            "(frexp|ldexp|modf|scalbn|copysign|nextafter|isnan|isinf|finite)[fl]?",
                            "qsort(_r)?|bsearch|gmtime(_r)?|timegm|difftime|getauxval",
                            "pthread_(mutex|rwlock|spin|key|attr|condattr).*|register_atfork",
                            "pthread_(once|self|equal|[gs]etspecific)",
                            "pthread_cond_(init|destroy|signal|broadcast)|_?(sig)?(set|long)jmp",
                            "cxa_.*|g(xx|cc)_personality_v0|_Unwind_.*|dynamic_cast|once_proxy",
                            "tls_get_addr|stack_chk_fail|dl_iterate_phdr|[a-z]+[dt]i[23]"));

    /// The parts of the C++ standard library that use threads, files, clocks or real randomness.
    private static final Pattern CPP_SYSTEM_SYMBOLS =
            Pattern.compile(
                    "thread|filebuf|basic_file|fstream|filesystem|chrono|random_device|futex"
                            + "|condition_variable.*wait");

    /// The mangled names of `new`, `delete` and the members of the C++ standard library.
    private static final Pattern CPP_SYMBOLS =
            Pattern.compile(
                    "_Z(n[wa]|d[la]|(T[A-Z]|Thn?\\d+_|Tv\\w+?_)?N?K?(S[abdiost]|9__gnu_cxx)).*");

    /// A host's time zone is UTC, and a worker JVM sends its results through standard output.
    private static final Map<String, String> SUBSTITUTE_SYMBOLS =
            Map.of(
                    "localtime", "gmtime",
                    "localtime_r", "gmtime_r",
                    "mktime", "timegm",
                    "stdout", "stderr");

    private Imports() {}

    /// Whether the dynamic linker supports [SharedObject#bindImports]: `fcntl64` came with glibc
    /// 2.28.
    static boolean isRebindingSupported() {
        return realAddress("fcntl64") != 0 && realAddress("gnu_get_libc_version") != 0;
    }

    private static long realAddress(String symbol) {
        return Linker.nativeLinker()
                .defaultLookup()
                .find(symbol)
                .map(MemorySegment::address)
                .orElse(0L);
    }

    /// Returns the address to which an import is bound, or 0 to leave it to the dynamic linker.
    static long boundAddress(SharedObject.Import symbol) {
        var name = Libc.name(symbol.name());
        if (SUBSTITUTE_SYMBOLS.containsKey(name)) {
            return realAddress(SUBSTITUTE_SYMBOLS.get(name));
        }
        // A library tests whether an optional function exists by comparing it with NULL.
        if (symbol.isData() || symbol.isWeak() && realAddress(symbol.name()) == 0) {
            return 0;
        }
        if (Libc.isSystemCall(name)) {
            return Upcalls.functionAddress(name);
        }
        boolean computes =
                isCppSymbol(name)
                        ? !CPP_SYSTEM_SYMBOLS.matcher(name).find()
                        : PURE_FUNCTIONS.matcher(name).matches();
        return computes ? 0 : Upcalls.abortStubAddress(name);
    }

    private static boolean isCppSymbol(String name) {
        return CPP_SYMBOLS.matcher(name).matches();
    }

    /// Binds the imports of JNA's own library, which needs real executable memory for its calls.
    /// The functions that it looks up are simulated.
    static long jnaBinding(SharedObject.Import symbol) {
        var name = Libc.name(symbol.name());
        return name.startsWith("dl") || name.equals(Libc.ERRNO_LOCATION_FUNCTION)
                ? boundAddress(symbol)
                : 0;
    }
}
