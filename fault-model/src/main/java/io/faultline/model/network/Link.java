package io.faultline.model.network;

import io.faultline.kernel.random.RandomStream;
import io.faultline.kernel.random.RandomStreams;

/// One direction between two nodes: how long messages take and how many are lost. It has random
/// streams of its own, so traffic elsewhere does not change what happens here.
final class Link {

    private final Host from;
    private final Host to;
    private final Route route;
    private final RandomStream delays;
    private final RandomStream losses;

    Link(Host from, Host to, Route route, RandomStreams streams) {
        this.from = from;
        this.to = to;
        this.route = route;
        this.delays = streams.newStream(this);
        this.losses = route.loss() > 0 ? streams.stream("network.loss/" + from + "->" + to) : null;
    }

    /// The name of its stream of delays.
    @Override
    public String toString() {
        return delayStreamName(from, to);
    }

    static String delayStreamName(Host from, Host to) {
        return "network.delay/" + from + "->" + to;
    }

    long drawDelay() {
        return route.latency().sampleNanos(delays) + route.jitter().sampleNanos(delays);
    }

    boolean drawLoss() {
        return losses != null && losses.nextBoolean(route.loss());
    }
}
