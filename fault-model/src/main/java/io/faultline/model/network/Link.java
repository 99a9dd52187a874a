package io.faultline.model.network;

import io.faultline.kernel.random.RandomStream;
import io.faultline.kernel.random.RandomStreams;

/// One direction between two nodes: how long messages take and how many are lost. It has random
/// streams of its own, so traffic elsewhere does not change what happens here.
final class Link {

    final Host from;
    final Host to;

    /// Whether it exists only for one message.
    final boolean isTransient;

    private final Route route;
    private final RandomStream delays;
    private final RandomStream losses;

    /// @param drawn how many values its stream of delays has given before
    Link(Host from, Host to, Route route, RandomStreams streams, long drawn, boolean isTransient) {
        this.from = from;
        this.to = to;
        this.route = route;
        this.isTransient = isTransient;
        delays =
                isTransient ? streams.transientStream(this, drawn) : streams.newStream(this, drawn);
        losses = route.loss() > 0 ? streams.stream("network.loss/" + from + "->" + to) : null;
    }

    /// The name of its stream of delays.
    @Override
    public String toString() {
        return "network.delay/" + from + "->" + to;
    }

    long drawn() {
        return delays.drawn();
    }

    long drawDelay() {
        return route.latency().sampleNanos(delays) + route.jitter().sampleNanos(delays);
    }

    boolean drawLoss() {
        return losses != null && losses.nextBoolean(route.loss());
    }
}
