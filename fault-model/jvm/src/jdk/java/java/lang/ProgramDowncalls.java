package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.natives.Downcall;

import jdk.internal.foreign.abi.AbstractLinker;
import jdk.internal.foreign.abi.LinkerOptions;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// Redirects a program's foreign function calls (`java.lang.foreign`) to the simulated C library.
/// The calls are replaced inside the JDK, because some libraries, such as Netty 4.2, reach the
/// `Linker` through method handles.
public final class ProgramDowncalls {

    private ProgramDowncalls() {}

    @InPlaceOf(value = AbstractLinker.class, forPrograms = true)
    public static MethodHandle downcallHandle0(
            AbstractLinker linker, FunctionDescriptor function, Linker.Option... options) {
        boolean capturesErrno = LinkerOptions.forDowncall(function, options).hasCapturedCallState();
        return ProgramThreads.outside(new Downcall(function, capturesErrno)::handle);
    }

    @InPlaceOf(value = AbstractLinker.UpcallStubFactory.class, forPrograms = true)
    public static MemorySegment makeStub(
            AbstractLinker.UpcallStubFactory factory, MethodHandle target, Arena arena) {
        throw new UnsupportedOperationException(
                "no simulated C function takes a callback; configure the program to do without"
                        + " upcalls (see docs/guide/applications.md#native-code)");
    }
}
