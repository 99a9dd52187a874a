package io.faultline.report.metric;

import io.faultline.model.Door;

/// A metric of your own that counts: the door for kinds that are not part of this program.
@Door
public non-sealed interface OwnCount extends OwnMetric<Tally> {

    @Override
    default Family family() {
        return Family.COUNT;
    }
}
