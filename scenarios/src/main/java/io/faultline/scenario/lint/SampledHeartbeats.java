package io.faultline.scenario.lint;

import io.faultline.kernel.random.Constant;
import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Topology;
import io.faultline.model.detector.Tolerance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A fixed-seed Monte Carlo sample of heartbeat arrival times from healthy senders, under the
/// scenario's network latency, jitter and loss. Lint rules use it to estimate the rate of false
/// suspicions without running a simulation.
///
/// @param period the heartbeat interval, in nanoseconds
/// @param senders the heartbeats of each sender, in order of arrival
record SampledHeartbeats(long period, List<List<Beat>> senders) {

    /// Heartbeats per sender: enough in total to see events with a rate of one in several thousand.
    private static final int DRAWN = 1000;

    private static final int SENDERS = 50;

    /// One heartbeat. Heartbeats are sent at multiples of the period from the sender's start, and
    /// the detector's checks may be in phase with them.
    ///
    /// @param number the sequence number, from 0
    /// @param sent the send time, in nanoseconds
    /// @param at the arrival time
    record Beat(int number, long sent, long at) {}

    /// @param from the senders' node
    /// @param to the receiver's node
    static SampledHeartbeats of(Duration period, Topology topology, NodeId from, NodeId to) {
        var network = topology.network();
        var latency = latency(topology, from, to);
        var streams = new RandomStreams(0);
        var begin = streams.stream("begin");
        var onTheWay = streams.stream("latency");
        var later = streams.stream("jitter");
        var fate = streams.stream("loss");
        var senders = new ArrayList<List<Beat>>();
        for (int sender = 0; sender < SENDERS; sender++) {
            double phase = topology.inStep() ? 0 : begin.nextUniform();
            long start =
                    topology.startJitter().sampleNanos(begin) + (long) (phase * period.toNanos());
            var beats = new ArrayList<Beat>();
            for (int i = 0; i < DRAWN; i++) {
                long sent = start + i * period.toNanos();
                long delay = latency.sampleNanos(onTheWay) + network.jitter().sampleNanos(later);
                if (!fate.nextBoolean(network.loss().value())) {
                    beats.add(new Beat(i, sent, sent + delay));
                }
            }
            beats.sort(Comparator.comparingLong(Beat::at));
            senders.add(beats);
        }
        return new SampledHeartbeats(period.toNanos(), senders);
    }

    /// The one-way latency between two nodes, without jitter.
    static Distribution latency(Topology topology, NodeId from, NodeId to) {
        var network = topology.network();
        var here = topology.location(from).region();
        var there = topology.location(to).region();
        var trips = network.roundTrips();
        var measured =
                trips.getOrDefault(here, Map.of())
                        .getOrDefault(there, trips.getOrDefault(there, Map.of()).get(here));
        return measured == null ? network.latency() : new Constant(measured.toNanos() / 2.0);
    }

    /// The fraction of heartbeat periods in which a detector would suspect the sender.
    ///
    /// @param tolerance creates the detector state for each sender
    /// @param check the interval between the detector's checks; 0 for continuous checking
    double suspicious(Supplier<Tolerance> tolerance, Duration check) {
        return senders.stream()
                        .mapToInt(beats -> suspicions(beats, tolerance.get(), check.toNanos()))
                        .sum()
                / (double) (SENDERS * DRAWN);
    }

    private static int suspicions(List<Beat> beats, Tolerance tolerance, long check) {
        int suspicions = 0;
        long last = beats.isEmpty() ? 0 : beats.getFirst().at();
        tolerance.begin(last);
        for (var beat : beats) {
            long suspicious = last + tolerance.suspicion();
            long noticed = check == 0 ? suspicious : Math.ceilDiv(suspicious, check) * check;
            suspicions += noticed < beat.at() ? 1 : 0;
            tolerance.heard(beat.at(), beat.number(), beat.sent());
            last = beat.at();
        }
        return suspicions;
    }

    /// The longest gap between two consecutive arrivals from one sender.
    Duration longest() {
        long longest = 0;
        for (var beats : senders) {
            for (int i = 1; i < beats.size(); i++) {
                longest = Math.max(longest, beats.get(i).at() - beats.get(i - 1).at());
            }
        }
        return Duration.ofNanos(longest);
    }
}
