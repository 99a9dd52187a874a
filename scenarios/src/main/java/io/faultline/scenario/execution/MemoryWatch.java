package io.faultline.scenario.execution;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;
import io.faultline.scenario.Scenario;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.function.Consumer;

/// Ends a run while there is memory left to judge it and to write what it observed.
///
/// It looks at the part of the heap where the collector keeps what lives long, after every few
/// thousand observations. What is garbage there does not count, so a run that fits is never ended.
public final class MemoryWatch implements Consumer<Trace.Entry> {

    private static final int PERIOD = 1 << 12;
    private static final double GIGABYTE = 1 << 30;

    /// From which share on it is worth a collection to know what is garbage.
    private static final double SUSPICIOUS = 0.8;

    /// The share that may be in use after a collection.
    private static final double ALLOWED = 0.7;

    /// Where long-lived objects are, if the collector says how much there is of them.
    private static final Optional<MemoryPoolMXBean> OLD =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                    .filter(pool -> pool.getUsage().getMax() > 0)
                    .findFirst();

    private final Simulation simulation;
    private boolean isShort;

    public MemoryWatch(Simulation simulation) {
        this.simulation = simulation;
        simulation.listen(this);
    }

    @Override
    public void accept(Trace.Entry entry) {
        if (entry.index() % PERIOD == 0 && isFull()) {
            isShort = true;
            simulation.stop();
        }
    }

    /// Whether a run broke down because an event asked for more memory than there was.
    public boolean explains(SimulationException broken) {
        boolean explained = broken.getCause() instanceof OutOfMemoryError;
        isShort |= explained;
        return explained;
    }

    /// How many bytes of memory there are, if they were full.
    public Optional<SimulationOutput.Shortage> exhausted() {
        return isShort
                ? Optional.of(
                        new SimulationOutput.Shortage(
                                Runtime.getRuntime().maxMemory(), Optional.empty()))
                : Optional.empty();
    }

    /// Why memory ended a run, and the remedy.
    public static String remedy(
            Outcome outcome, Scenario scenario, SimulationOutput.Shortage shortage) {
        long memory = shortage.heap();
        double done =
                Math.max(
                        (double) outcome.clock().nanos() / scenario.phases().end().nanos(),
                        (double) outcome.events() / scenario.limits().events());
        long needed = (long) Math.ceil(memory / done / GIGABYTE);
        return shortage.cause()
                .map(cause ->
                        "%s, or allow more memory with FAULTLINE_JAVA_OPTS=-Xmx%sg"
                                .formatted(cause, (long) Math.ceil(2 * memory / GIGABYTE)))
                .orElse(
                        ("out of memory at %s: allow the %s GB that the full run needs with"
                             + " FAULTLINE_JAVA_OPTS=-Xmx%sg, or record less, with shorter phases"
                             + " or observe: { messages: false }")
                                .formatted(outcome.clock(), needed, needed));
    }

    /// Whether too little of the heap is left for a run to go on.
    static boolean isFull() {
        return OLD.filter(MemoryWatch::isFull).isPresent();
    }

    /// One at a time: where several runs find the heap full, one collection does for all.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly") // else garbage would end a run
    private static synchronized boolean isFull(MemoryPoolMXBean old) {
        if (share(old) < SUSPICIOUS) {
            return false;
        }
        System.gc();
        return share(old) > ALLOWED;
    }

    private static double share(MemoryPoolMXBean old) {
        var usage = old.getUsage();
        return (double) usage.getUsed() / usage.getMax();
    }
}
