package io.faultline.scenario.search;

import io.faultline.scenario.campaign.Seeds;

/// How a search chooses the faults of its runs.
public enum Strategy {
    /// Each seed draws them.
    RANDOM,
    /// From the coverage of earlier runs.
    COVERAGE,
    /// The same, mixed with runs that try each fault at each kind of call.
    EPISODES;

    /// The comment that identifies it in the stored plan of a search.
    public String header(Seeds seeds) {
        return this == RANDOM
                ? ""
                : "# guided from seed "
                        + seeds.ranges().getFirst().from()
                        + (this == EPISODES ? ", with episodes\n" : "\n");
    }
}
