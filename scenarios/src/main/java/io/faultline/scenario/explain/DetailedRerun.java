package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.report.course.Authority;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.SimulationRunner;
import io.faultline.scenario.explain.Trials.Original;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/// A rerun that records every network message, for explaining a failure whose trace has none.
/// Recording does not change the run, so each original entry has a counterpart in the detailed
/// trace. Causal chains are computed on the detailed trace and mapped back. If the original run
/// already recorded messages, its trace is used directly.
///
/// @param run the original trace
/// @param detailedTrace the trace with all messages
/// @param detailedIndices for each original entry, its index in `detailedTrace`
record DetailedRerun(Trace run, Trace detailedTrace, int[] detailedIndices) {

    /// @param until the time at which the rerun may stop
    static DetailedRerun rerunUntil(Scenario scenario, Original original, SimTime until) {
        if (scenario.observe().messages()) {
            var all = IntStream.range(0, original.trace().size()).toArray();
            return new DetailedRerun(original.trace(), original.trace(), all);
        }
        var closer = rerunWithMessages(scenario, original, until);
        var counterparts =
                IntStream.range(0, closer.size())
                        .filter(i -> !isMessageEvent(closer.get(i).what()))
                        .toArray();
        return new DetailedRerun(original.trace(), closer, counterparts);
    }

    private static Trace rerunWithMessages(Scenario scenario, Original original, SimTime until) {
        var end = original.run().result().outcome().clock();
        return SimulationRunner.of(scenario)
                .traceUntil(
                        withMessageRecording(scenario.drawn()), until.isBefore(end) ? until : end);
    }

    private static boolean isMessageEvent(Object what) {
        return what instanceof MessageDelivered || what instanceof MessageDropped;
    }

    private static Scenario withMessageRecording(Scenario scenario) {
        return RecordCopier.in(
                scenario, "observe", RecordCopier.in(scenario.observe(), "messages", true));
    }

    /// The causal chain that leads to an entry of the original trace.
    CausalChain causalChain(int index, SilenceAnalysis.Terms terms) {
        var told = Authority.behind(detailedTrace.get(detailedIndices[index]), detailedTrace);
        var silence = Optional.of(new SilenceAnalysis(told, terms));
        var chain = CausalChain.to(detailedIndices[index], told, terms.failureTimeout(), silence);
        return new CausalChain(
                chain.steps().stream()
                        .map(step ->
                                new CausalChain.Step(
                                        run.get(originalIndex(step.entry().index())),
                                        step.link(),
                                        step.why()))
                        .toList(),
                chain.ground());
    }

    private int originalIndex(int counterpart) {
        return Arrays.binarySearch(detailedIndices, counterpart);
    }
}
