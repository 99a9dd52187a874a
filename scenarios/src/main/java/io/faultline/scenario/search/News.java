package io.faultline.scenario.search;

import io.faultline.scenario.campaign.RunRecord;

import java.util.List;

/// What a seed has brought that none before it had.
///
/// @param runs how many runs were counted by then, this one among them
/// @param seed the seed
/// @param signature what went wrong, if nothing had gone wrong in this way before; otherwise empty
/// @param meetings kinds of faults and phases of a recovery that were hit together for the first
///   time, such as `crash and rebalancing`
public record News(long runs, long seed, String signature, List<String> meetings) {

    public News {
        meetings = List.copyOf(meetings);
    }

    /// What is new in a run.
    ///
    /// @param before all that was counted before it
    static News of(RunRecord run, Summary before) {
        var signature = run.signature();
        boolean isNew = !signature.isClean() && !before.groups().containsKey(signature.text());
        return new News(
                before.runs() + 1,
                run.seed(),
                isNew ? signature.text() : "",
                run.coverage().newTo(before.coverage()));
    }

    boolean isNothing() {
        return signature.isEmpty() && meetings.isEmpty();
    }
}
