package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Refusal;

import jdk.internal.foreign.abi.ABIDescriptor;
import jdk.internal.foreign.abi.VMStorage;

import java.lang.invoke.MethodType;

/// Refuses native functions to a program that obtains the `Linker` through a method handle, as
/// Netty 4.2 does. It gets the same exception as from a direct call, and can fall back to Java.
public final class ProgramDowncalls {

    private ProgramDowncalls() {}

    @InPlaceOf(type = "jdk.internal.foreign.abi.NativeEntryPoint", forPrograms = true)
    public static long makeDowncallStub(
            MethodType type,
            ABIDescriptor abi,
            VMStorage[] arguments,
            VMStorage[] results,
            boolean needsReturnBuffer,
            int capturedState,
            boolean needsTransition) {
        throw new UnsupportedOperationException(Refusal.NATIVE + "functions of libraries");
    }
}
