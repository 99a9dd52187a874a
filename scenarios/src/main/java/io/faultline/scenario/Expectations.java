package io.faultline.scenario;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.report.course.Authority;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// What shall hold in a run.
public record Expectations(
        @Setting("invariants that hold at all times") List<String> always,
        @Setting(
                        value = "which promises a run must keep: those that always names, or all",
                        byDefault = "named")
                Promised promises,
        @Setting("promises that the run is there to show broken") List<String> breaks,
        @Setting("promises that may be broken, and diagnoses that may be made")
                List<String> tolerates,
        @Setting("what must not happen") List<String> never,
        @Setting("what must happen at least once; else the run is inconclusive")
                List<String> sometimes,
        @Setting("which goals must be reached, and within which time") List<Eventually> eventually,
        @Setting("what must be observed, when and how often") List<ExpectedObservation> observed,
        @Setting("what must be observed one after the other") List<ExpectedOrder> order,
        @Setting(
                        value =
                                "how long a partition may be out of service before that counts as"
                                        + " damage",
                        byDefault = "1s")
                Duration slo) {

    /// The default of `slo`.
    static final Duration DEFAULT_SLO = Duration.ofSeconds(1);

    /// Which promises a run must keep.
    public enum Promised {
        @Definition("those that the scenario names")
        NAMED,
        @Definition("all but those that it breaks or tolerates")
        ALL
    }

    public Expectations {
        always = List.copyOf(always);
        breaks = List.copyOf(breaks);
        tolerates = List.copyOf(tolerates);
        never = List.copyOf(never);
        sometimes = List.copyOf(sometimes);
        eventually = List.copyOf(eventually);
        observed = List.copyOf(observed);
        order = List.copyOf(order);
    }

    /// Whether nothing is asked of a run. To tolerate something is to ask for nothing.
    public boolean isEmpty() {
        return equals(
                new Expectations(
                        List.of(), promises, List.of(), tolerates, List.of(), List.of(), List.of(),
                        List.of(), List.of(), slo));
    }

    /// What a trace says to `observed` and `order`, in this order. The other expectations are
    /// judged where their names are known.
    ///
    /// @param phases where the times of the file lie in the run
    public List<Finding> judge(Trace whole, Phases phases) {
        var trace = Authority.inCharge(whole);
        return Stream.concat(
                        observed.stream().map(expected -> expected.judge(trace, phases)),
                        order.stream().map(expected -> expected.judge(trace)))
                .toList();
    }
}
