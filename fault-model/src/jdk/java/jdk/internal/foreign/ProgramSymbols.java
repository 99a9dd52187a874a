package jdk.internal.foreign;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.natives.Downcall;
import io.faultline.jdk.natives.Libc;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiFunction;

/// Lets programs find the functions of the simulated C library, and no others.
public final class ProgramSymbols {

    private ProgramSymbols() {}

    @AddedTo(SystemLookup.class)
    public static Optional<MemorySegment> find(SystemLookup lookup, String name) {
        return ProgramThreads.isHere()
                ? Downcall.find(name)
                : SystemLookup.SYSTEM_LOOKUP.find(name);
    }

    @AddedTo(SystemLookup.class)
    public static MemorySegment findOrThrow(SystemLookup lookup, String name) {
        var address = find(lookup, name);
        if (address.isEmpty()) {
            var why = ProgramThreads.isHere() ? ": " + Libc.missing(name) : "";
            throw new NoSuchElementException("Symbol not found: " + name + why);
        }
        return address.get();
    }

    /// @param library its name or path
    @InPlaceOf(value = SymbolLookup.class, forPrograms = true)
    public static SymbolLookup libraryLookup(
            Object library, BiFunction<?, ?, ?> loading, Arena arena) {
        if (!Libc.isNamedBy(library.toString())) {
            throw new IllegalArgumentException(Libc.unopened(library.toString()));
        }
        return SystemLookup.getInstance();
    }
}
