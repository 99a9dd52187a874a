package io.faultline.jdk;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// What is known of programs, once there is one.
final class Current {

    /// That of the calling thread.
    static Supplier<? extends GuestJvm> jvm = () -> null;

    /// Ends them all.
    static Runnable end = () -> {};

    /// Finds the one that holds the most memory.
    static Supplier<Optional<GuestJvm.Retained>> dissect = Optional::empty;

    /// Takes a thread dump of them all.
    static Supplier<List<GuestJvm.ThreadStack>> stacks = List::of;

    /// Whether none of them may run before they are ended.
    static boolean isFrozen;

    private Current() {}
}
