import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandleProxies;
import java.util.function.IntUnaryOperator;

/// The scheduling priority of a build step. At a low one, a step that no module waits for uses the
/// processor time that compilation and tests leave idle.
final class Priority {

    private static final int NICE_INCREMENT = 15;

    private Priority() {}

    /// Lowers the priority of this thread and of those that it starts. Does nothing on systems
    /// without `nice(2)`. [Thread#setPriority] has no effect on Linux by default.
    @SuppressWarnings("restricted")
    static void lower() {
        var linker = Linker.nativeLinker();
        linker.defaultLookup()
                .find("nice")
                .map(nice -> linker.downcallHandle(nice, FunctionDescriptor.of(JAVA_INT, JAVA_INT)))
                .map(nice -> MethodHandleProxies.asInterfaceInstance(IntUnaryOperator.class, nice))
                .ifPresent(nice -> nice.applyAsInt(NICE_INCREMENT));
    }
}
