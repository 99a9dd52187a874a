package io.faultline.model.runtime;

import io.faultline.jdk.NativeCode;
import io.faultline.kernel.entity.Kronos;
import io.faultline.linux.StatLayout;
import io.faultline.model.observation.ProgramObserved.NativeCodeUsed;
import io.faultline.supervisor.arch.Abi;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Records in the trace which native code a program uses.
public record NativeCodeObserver(ProcessSpec program) implements NativeCode {

    /// The number of loaded libraries after which a JVM is replaced.
    private static final int MAX_LOADS = 200;

    private static final AtomicInteger LOADS = new AtomicInteger();

    /// Whether this JVM should make no more runs. A killed process leaves behind the memory that
    /// its JNI libraries allocated, and any thread that was waiting inside one.
    public static boolean shouldReplaceJvm() {
        return LOADS.get() >= MAX_LOADS;
    }

    @Override
    public List<String> allowedLibraries() {
        return program.nativeLibraries();
    }

    @Override
    public StatLayout statLayout() {
        return Abi.ofThisJvm().map(it -> it.conventions().statLayout()).orElse(StatLayout.GENERIC);
    }

    @Override
    public void recordLibraryLoad(String library) {
        LOADS.incrementAndGet();
        Kronos.observe(new NativeCodeUsed(library, false));
    }

    @Override
    public void recordSimulatedCall(String function) {
        Kronos.observe(new NativeCodeUsed(function, true));
    }
}
