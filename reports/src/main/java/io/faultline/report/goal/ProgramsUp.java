package io.faultline.report.goal;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.report.timeline.ExpectedHosts;
import io.faultline.report.timeline.ExpectedHosts.Missing;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import java.util.List;
import java.util.Optional;

/// A recovery goal for simulated programs: every program that was running before the first fault is
/// running again, and each port has as many listeners as it had then, not necessarily the same
/// programs. A program that exited with code 0 counts as finished.
@Definition(
        "every program that was running before the first fault is running, and every port has as"
                + " many listeners as it had then. A program that exited with code 0 counts as"
                + " finished; a program whose threads can never run again is not up. With `within:"
                + " auto`, a program may take any time, but must not stay down")
public record ProgramsUp() implements Goal {

    @Override
    public Optional<Need> need() {
        return Optional.of(Need.PROGRAMS);
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var timeline = new RunTimeline(trace);
        var expected = new ExpectedHosts(timeline);
        var progress = new Reach.Progress(true);
        timeline.changeTimes()
                .forEach(it -> progress.now(new SimTime(it), expected.missingAt(it).isEmpty()));
        return progress.reach();
    }

    /// Whether the goal holds at the end of a trace.
    public boolean holds(Trace trace) {
        return missingAtEnd(trace).isEmpty();
    }

    private static List<Missing> missingAtEnd(Trace trace) {
        return new ExpectedHosts(new RunTimeline(trace)).missingAt(RunTimeline.NEVER);
    }

    /// Adds the missing programs and listeners to the result.
    @Override
    public Judgement judge(Trace trace, Aftermath aftermath, SimTime due, String why) {
        var judgement = Goal.super.judge(trace, aftermath, due, why);
        var missing = missingAtEnd(trace);
        if (judgement.answer() == Answer.HELD || missing.isEmpty()) {
            return judgement;
        }
        var descriptions = missing.stream().map(Missing::description).toList();
        return judgement
                .withFinding(judgement.finding() + ": " + String.join(", ", descriptions))
                .withSummary(descriptions.getFirst())
                .about(missing.stream().flatMap(it -> it.hosts().stream()).toList());
    }
}
