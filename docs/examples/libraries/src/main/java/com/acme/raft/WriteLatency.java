package com.acme.raft;

import io.faultline.kernel.Trace;
import io.faultline.report.metric.OwnLatency;
import io.faultline.report.metric.Samples;

/// How long writes take.
public record WriteLatency() implements OwnLatency {

    @Override
    public String description() {
        return "from the request of a client to the answer of the group";
    }

    @Override
    public Samples of(Trace trace) {
        return Samples.of(
                trace.all(Client.Wrote.class).mapToLong(it -> it.took().toNanos()).toArray());
    }
}
