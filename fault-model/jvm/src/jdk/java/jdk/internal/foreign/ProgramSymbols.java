package jdk.internal.foreign;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Limitations;
import io.faultline.jdk.natives.Downcall;
import io.faultline.jdk.natives.Libc;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiFunction;

/// Replaces native symbol lookup (`SymbolLookup`) so that simulated programs find only the
/// functions of the simulated C library.
public final class ProgramSymbols {

    private ProgramSymbols() {}

    @AddedTo(SystemLookup.class)
    public static Optional<MemorySegment> find(SystemLookup lookup, String name) {
        return ProgramThreads.isHere()
                ? Downcall.findFunctionAddress(name)
                : SystemLookup.SYSTEM_LOOKUP.find(name);
    }

    @AddedTo(SystemLookup.class)
    public static MemorySegment findOrThrow(SystemLookup lookup, String name) {
        var address = find(lookup, name);
        if (address.isEmpty()) {
            var why = ProgramThreads.isHere() ? ": " + Libc.missing(name) : "";
            throw Limitations.recordRefusal(
                    Limitations.Kind.CALL,
                    "calls native code, but " + Libc.missing(name),
                    new NoSuchElementException("Symbol not found: " + name + why));
        }
        return address.get();
    }

    /// @param library its name or path
    @InPlaceOf(value = SymbolLookup.class, forPrograms = true)
    public static SymbolLookup libraryLookup(
            Object library, BiFunction<?, ?, ?> loading, Arena arena) {
        if (!Libc.isLibcName(library.toString())) {
            var reason = Libc.unsupportedLibraryMessage(library.toString());
            throw Limitations.recordRefusal(
                    Limitations.Kind.CALL, reason, new IllegalArgumentException(reason));
        }
        return SystemLookup.getInstance();
    }
}
