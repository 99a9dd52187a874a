package io.faultline.jdk.natives;

import io.faultline.jdk.Refusal;
import io.faultline.jdk.SimulatedJvm;
import io.faultline.linux.Errno;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The per-process state of the simulated C library: heap, open files and `errno`. It also
/// dispatches the process's calls to [Libc].
public final class NativeProcess {

    /// The processes that have used the library. One thread runs at a time.
    private static final List<NativeProcess> ALL_PROCESSES = new ArrayList<>();

    private final SimulatedJvm jvm;
    private final NativeHeap heap = new NativeHeap();
    private final NativeFiles files = new NativeFiles(this);
    private final Set<String> reportedFunctions = new HashSet<>();
    private final Map<String, Long> internedStrings = new HashMap<>();

    /// One cell serves all threads: no other thread runs between a call's return and the next call.
    private final MemorySegment errno =
            NativeHeap.segmentAt(heap.allocate(Integer.BYTES), Integer.BYTES);

    /// The result of the next `dlerror`.
    String pendingDlerror;

    /// Whether a JNI library is being loaded.
    boolean isLoadingLibrary;

    private Runnable pendingRefusal;

    private NativeProcess(SimulatedJvm jvm) {
        this.jvm = jvm;
    }

    /// Returns the process of the calling thread, or null outside programs.
    static NativeProcess here() {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return null;
        }
        for (var process : ALL_PROCESSES) {
            if (process.jvm == jvm) {
                return process;
            }
        }
        ALL_PROCESSES.add(new NativeProcess(jvm));
        return ALL_PROCESSES.getLast();
    }

    /// Frees the memory of the processes that have ended. No thread of a program may be running.
    public static void release() {
        for (int i = ALL_PROCESSES.size(); --i >= 0; ) {
            if (ALL_PROCESSES.get(i).jvm.hasTerminated()) {
                ALL_PROCESSES.remove(i).heap.freeAll();
            }
        }
    }

    /// Calls a function of [Libc]. If it fails, the result is -1 and `errno` is set.
    long call(String function, long... arguments) {
        if (Libc.isReportedAsSimulated(function) && reportedFunctions.add(function)) {
            jvm.outside(() -> {
                jvm.platform().nativeCodePolicy().recordSimulatedCall(function);
                return null;
            });
        }
        try {
            return Libc.function(function).call(this, arguments);
        } catch (IOException e) {
            return fail(NativeFiles.errno(e));
        }
    }

    /// Ends the run because of a call from native code. A library's constructors hold the dynamic
    /// linker's lock, which the JVM needs, so they are allowed to finish first.
    void refuseCall(String function, String why) {
        if (pendingRefusal == null) {
            pendingRefusal = () -> Refusal.refuseNativeCall(function, why);
        }
        raisePendingRefusal();
    }

    void raisePendingRefusal() {
        if (pendingRefusal != null && !isLoadingLibrary) {
            pendingRefusal.run();
        }
    }

    /// Sets `errno` to a number of [Errno], and returns -1.
    long fail(int number) {
        errno.set(ValueLayout.JAVA_INT, 0, number);
        return -1;
    }

    /// Returns the address of a C string that lives as long as the process; 0 for null.
    long internString(String text) {
        if (text == null) {
            return 0;
        }
        return internedStrings.computeIfAbsent(
                text,
                _ -> {
                    int size = text.getBytes(StandardCharsets.UTF_8).length + 1;
                    long address = heap.allocate(size);
                    NativeHeap.segmentAt(address, size).setString(0, text);
                    return address;
                });
    }

    MemorySegment errno() {
        return errno;
    }

    SimulatedJvm jvm() {
        return jvm;
    }

    NativeHeap heap() {
        return heap;
    }

    NativeFiles files() {
        return files;
    }
}
