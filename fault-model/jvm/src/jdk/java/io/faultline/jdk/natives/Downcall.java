package io.faultline.jdk.natives;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/// A simulated program's call of a C function through `java.lang.foreign.Linker`. The call is
/// dispatched to the simulated [Libc] without running any native code.
///
/// @param capturesErrno whether a segment for `errno` precedes the function's arguments
public record Downcall(FunctionDescriptor function, boolean capturesErrno) {

    /// Functions have made-up addresses, which are the same in every JVM.
    private static final long FIRST_FUNCTION_ADDRESS = 0x1000;

    /// Returns the address of a function, if it is simulated.
    public static Optional<MemorySegment> findFunctionAddress(String symbol) {
        int index = Libc.names().indexOf(Libc.name(symbol));
        return index < 0
                ? Optional.empty()
                : Optional.of(MemorySegment.ofAddress(FIRST_FUNCTION_ADDRESS + index));
    }

    /// Returns a handle whose first parameter is the address of the function.
    public MethodHandle handle() {
        if (!Stream.concat(function.returnLayout().stream(), function.argumentLayouts().stream())
                .allMatch(Downcall::isInteger)) {
            throw new UnsupportedOperationException(Libc.missing("of type " + function));
        }
        var type = function.toMethodType().insertParameterTypes(0, MemorySegment.class);
        if (capturesErrno) {
            type = type.insertParameterTypes(0, MemorySegment.class);
        }
        try {
            return MethodHandles.lookup()
                    .bind(this, "call", MethodType.methodType(Object.class, Object[].class))
                    .asCollector(Object[].class, type.parameterCount())
                    .asType(type);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isInteger(MemoryLayout layout) {
        return layout instanceof ValueLayout value
                && value.carrier() != float.class
                && value.carrier() != double.class;
    }

    Object call(Object... values) {
        long index = toLong(values[0]) - FIRST_FUNCTION_ADDRESS;
        var process = NativeProcess.here();
        if (process == null || index < 0 || index >= Libc.names().size()) {
            throw new UnsupportedOperationException(
                    Libc.unsupportedLibraryMessage("this function's library"));
        }
        var given =
                Arrays.stream(values, capturesErrno ? 2 : 1, values.length)
                        .mapToLong(Downcall::toLong)
                        .toArray();
        var name = Libc.names().get((int) index);
        long found = process.call(name, Arrays.copyOf(given, Upcalls.ARGUMENT_COUNT));
        long result = "dlsym".equals(name) && found != 0 ? javaCallableAddress(given[1]) : found;
        if (capturesErrno) {
            MemorySegment.copy(process.errno(), 0, (MemorySegment) values[1], 0, Integer.BYTES);
        }
        return function.returnLayout().map(layout -> toJavaValue(layout, result)).orElse(null);
    }

    /// `dlsym` returns a stub for native callers; a Java caller needs the made-up address.
    private static long javaCallableAddress(long symbol) {
        return findFunctionAddress(NativeHeap.segmentAt(symbol, Integer.MAX_VALUE).getString(0))
                .map(MemorySegment::address)
                .orElse(0L);
    }

    private static long toLong(Object value) {
        return switch (value) {
            case MemorySegment segment when !segment.isNative() ->
                    throw new UnsupportedOperationException(
                            "a simulated C function cannot access the Java heap; pass a segment"
                                    + " from an Arena");
            case MemorySegment segment when !segment.scope().isAlive() ->
                    throw new IllegalStateException("Already closed");
            case MemorySegment segment -> segment.address();
            case Boolean truth -> truth ? 1 : 0;
            case Character character -> character;
            default -> ((Number) value).longValue();
        };
    }

    private static Object toJavaValue(MemoryLayout layout, long number) {
        return switch (layout) {
            case AddressLayout address ->
                    MemorySegment.ofAddress(number)
                            .reinterpret(
                                    address.targetLayout().map(MemoryLayout::byteSize).orElse(0L));
            case ValueLayout.OfBoolean _ -> number != 0;
            case ValueLayout.OfByte _ -> (byte) number;
            case ValueLayout.OfChar _ -> (char) number;
            case ValueLayout.OfShort _ -> (short) number;
            case ValueLayout.OfInt _ -> (int) number;
            default -> number;
        };
    }
}
