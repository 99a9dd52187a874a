package io.faultline.jdk.natives;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Creates the upcall stubs (C function pointers) through which real native code calls the
/// simulated C library. All simulated processes share them.
///
/// 64-bit Linux passes the first six integers or pointers in registers, also to variadic functions,
/// so one signature serves every function.
final class Upcalls {

    static final int ARGUMENT_COUNT = 6;

    private static final Map<String, Long> STUB_ADDRESSES_BY_FUNCTION = new HashMap<>();

    /// The `errno` of a library that is being unloaded, on a thread of the JVM.
    private static final long FALLBACK_ERRNO_ADDRESS =
            Arena.global().allocate(Integer.BYTES).address();

    private Upcalls() {}

    /// Returns the address of a function of [Libc].
    static long functionAddress(String name) {
        return stubAddress(name, (process, arguments) -> process.call(name, arguments));
    }

    /// Returns the address of a function that ends the run.
    static long abortStubAddress(String name) {
        return stubAddress(
                name,
                (_, _) -> {
                    throw new UnsupportedOperationException(
                            "it is not simulated; configure the library to do without it, or"
                                    + " replace the library with one written in Java");
                });
    }

    /// Returns the address of a function, which is created when its name is first used.
    static long stubAddress(String name, Libc.Function function) {
        return ProgramThreads.outside(() ->
                STUB_ADDRESSES_BY_FUNCTION.computeIfAbsent(name, _ -> createStub(name, function)));
    }

    private static long createStub(String name, Libc.Function function) {
        var arguments = new MemoryLayout[ARGUMENT_COUNT];
        Arrays.fill(arguments, ValueLayout.JAVA_LONG);
        var type =
                MethodType.methodType(long.class, String.class, Libc.Function.class, long[].class);
        try {
            var enter = MethodHandles.lookup().findStatic(Upcalls.class, "enter", type);
            return Linker.nativeLinker()
                    .upcallStub(
                            MethodHandles.insertArguments(enter, 0, name, function)
                                    .asCollector(long[].class, ARGUMENT_COUNT),
                            FunctionDescriptor.of(ValueLayout.JAVA_LONG, arguments),
                            Arena.global())
                    .address();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /// An exception must not reach native code, because the JVM would exit.
    static long enter(String name, Libc.Function function, long... arguments) {
        var process = NativeProcess.here();
        if (process == null) { // The library is being unloaded.
            return name.equals(Libc.ERRNO_LOCATION_FUNCTION) ? FALLBACK_ERRNO_ADDRESS : 0;
        }
        try {
            return function.call(process, arguments);
        } catch (Throwable e) {
            process.refuseCall(name, e.getMessage() == null ? e.toString() : e.getMessage());
            return 0;
        }
    }
}
