package io.faultline.model.program;

import io.faultline.jdk.GuestJvm;
import io.faultline.kernel.Observation;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.runtime.NodePlatform;

/// What [Kronos] is to the threads of a [Program], whose classes call this in its place.
public final class Here {

    private Here() {}

    private static Process process() {
        return (Process) ((NodePlatform) GuestJvm.here().platform()).guest();
    }

    /// Writes an observation into the trace.
    public static void observe(Observation what) {
        var process = process();
        var copy = (Observation) process.forAll(what);
        process.outside(() -> Kronos.observe(copy));
    }

    /// It is.
    public static boolean isInRun() {
        return true;
    }

    /// The time of the run, which the clock of the node need not show.
    public static long currentTime() {
        return GuestJvm.here().outside(Kronos::currentTime);
    }

    /// The random stream of one purpose.
    public static RandomStream random(String name) {
        return GuestJvm.here().outside(() -> Kronos.random(name));
    }

    /// Ends the run.
    public static void stop() {
        process().outside(Kronos::stop);
    }
}
