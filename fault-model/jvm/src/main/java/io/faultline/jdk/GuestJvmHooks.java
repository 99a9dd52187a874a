package io.faultline.jdk;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Static hooks through which [GuestJvm] reaches the simulated processes in this JVM. They do
/// nothing until the patched JDK installs them, when the first program starts.
final class GuestJvmHooks {

    /// Returns the process of the calling thread.
    static Supplier<? extends GuestJvm> jvm = () -> null;

    /// Ends all processes.
    static Runnable end = () -> {};

    /// Finds the process that retains the most memory.
    static Supplier<Optional<GuestJvm.Retained>> findLargestRetainer = Optional::empty;

    /// Takes a thread dump of all processes.
    static Supplier<List<GuestJvm.ThreadStack>> threadStacks = List::of;

    /// Whether all processes are suspended until they are ended.
    static boolean isFrozen;

    private GuestJvmHooks() {}
}
