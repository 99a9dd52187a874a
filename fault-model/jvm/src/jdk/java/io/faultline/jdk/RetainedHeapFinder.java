package io.faultline.jdk;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds the simulated program that retains the most memory when the heap is full. It clears each
/// program's threads and static fields in turn, and measures how much a garbage collection frees.
final class RetainedHeapFinder {

    private static final Runtime RUNTIME = Runtime.getRuntime();

    private RetainedHeapFinder() {}

    /// Stops as soon as no other program can hold more, since each collection takes seconds.
    ///
    /// @param suspect the name of the host to measure first
    static Optional<GuestJvm.Retained> findLargestRetainer(
            List<SimulatedJvm> programs, String suspect) {
        var largest = new GuestJvm.Retained("", 0);
        long used = collectGarbage();
        var order =
                Comparator.comparing(
                        (SimulatedJvm it) -> !it.platform().hostName().equals(suspect));
        for (var program : programs.stream().sorted(order).toList()) {
            if (largest.bytes() >= used) {
                break;
            }
            AbandonedThreads.clearThreadsAndStatics(
                    program.waitGraph().threads(), program.loader());
            Arrays.fill(program.staticFieldCopies(), null);
            long freed = used - collectGarbage();
            used -= freed;
            if (freed > largest.bytes()) {
                largest = new GuestJvm.Retained(program.platform().hostName(), freed);
            }
        }
        return Optional.of(largest).filter(it -> it.bytes() > RUNTIME.maxMemory() / 10);
    }

    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly") // It is the measurement.
    private static long collectGarbage() {
        RUNTIME.gc();
        return RUNTIME.totalMemory() - RUNTIME.freeMemory();
    }
}
