package java.lang;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.Debugging;
import io.faultline.jdk.SimulatedJvm;

/// Shows a debugger which simulated host each thread belongs to. The debugger reads the field
/// `Thread.name`, which is prefixed with the host; the program calls `getName`, and gets the name
/// that it set.
public final class ProgramThreadNames {

    private ProgramThreadNames() {}

    @AddedTo(Thread.class)
    public static String getName(Thread thread) {
        return thread instanceof VirtualThread virtual && virtual.faultlineName != null
                ? virtual.faultlineName
                : thread.name;
    }

    @AddedTo(Thread.class)
    public static void setName(Thread thread, String name) {
        if (name == null) {
            throw new NullPointerException("name cannot be null");
        }
        if (thread instanceof VirtualThread virtual && virtual.faultlineName != null) {
            labelForDebugger(virtual, name);
            return;
        }
        thread.name = name;
        if (!ProgramThreads.looksVirtual(thread) && Thread.currentThread() == thread) {
            thread.setNativeName(name);
        }
    }

    /// Shows a debugger the host of a program's thread, and whether its process has ended.
    public static void labelForDebugger(Thread thread) {
        if (Debugging.IS_ON) {
            labelForDebugger((VirtualThread) thread, thread.getName());
        }
    }

    /// The name of a thread, or its number if it has no name.
    public static String nameOrNumber(Thread thread) {
        var name = thread.getName();
        return name.isEmpty() ? "#" + ProgramThreads.threadId(thread) : name;
    }

    private static void labelForDebugger(VirtualThread thread, String name) {
        var jvm = (SimulatedJvm) thread.scheduler;
        thread.faultlineName = name;
        thread.name = jvm.host() + (jvm.hasTerminated() ? " (ended)/" : "/") + nameOrNumber(thread);
    }
}
