package io.faultline.report.metric;

import io.faultline.model.Door;

/// A metric of your own that measures spans of virtual time, added up with [Samples#of]: the door
/// for kinds that are not part of this program.
@Door
public non-sealed interface OwnLatency extends OwnMetric<Samples> {

    @Override
    default Family family() {
        return Family.LATENCY;
    }
}
