package io.faultline.scenario.execution;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.Parting;
import io.faultline.model.history.Requests;
import io.faultline.model.runtime.disk.DiskLoss;
import io.faultline.report.program.HangDumps;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a simulation leaves behind when it is over: all that judges a run, or compares it with
/// another, is made of this. It may have been made in another JVM.
///
/// @param trace what was observed
/// @param fingerprint the fingerprint of the trace
/// @param eventHash the rolling hash over all events
/// @param drawn how many draws each random stream gave, by name
/// @param outcome how the simulation ended
/// @param failed the thresholds that ended it early, as they are written; none if it ended by
///   itself
/// @param failure the fault of our own that broke it down, if one did
/// @param refusal what a program did that cannot be simulated, with a remedy, if that ended it
/// @param memory how memory was short, if that ended it
/// @param flood who exceeded the output limit, if that ended it
/// @param partings how the network was cut
/// @param diskLosses what each power failure discarded from the disk of a program, in order
/// @param requests the requests behind the calls of declared clients
/// @param dumps the thread dumps of programs that may hang
public record SimulationOutput(
        Trace trace,
        String fingerprint,
        long eventHash,
        SortedMap<String, Long> drawn,
        Outcome outcome,
        List<String> failed,
        Optional<SimulationException> failure,
        Optional<String> refusal,
        Optional<Shortage> memory,
        Optional<String> flood,
        List<Parting> partings,
        List<DiskLoss> diskLosses,
        Requests requests,
        HangDumps dumps) {

    /// Memory was full.
    ///
    /// @param heap how many bytes of it there were
    /// @param cause which program filled it and how, with a remedy; nothing for a model
    public record Shortage(long heap, Optional<String> cause) {}

    /// All that is left of a run that was interrupted and had to be killed.
    static SimulationOutput abandoned() {
        var nothing = new Simulation(0);
        return new SimulationOutput(
                nothing.trace(),
                nothing.fingerprint(),
                0,
                nothing.drawn(),
                new Outcome(Outcome.Ending.INTERRUPTED, nothing.now(), 0),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Requests.NONE,
                HangDumps.NONE);
    }

    /// Whether no thread of a program can still be running, so that the JVM can be used again.
    boolean hasStopped() {
        return failure.isEmpty() && refusal.isEmpty() && memory.isEmpty();
    }

    public SimulationOutput {
        drawn = Collections.unmodifiableSortedMap(new TreeMap<>(drawn));
        failed = List.copyOf(failed);
        partings = List.copyOf(partings);
        diskLosses = List.copyOf(diskLosses);
    }
}
