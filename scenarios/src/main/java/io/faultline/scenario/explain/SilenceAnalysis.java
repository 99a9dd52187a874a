package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Probability;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.cluster.Topology;
import io.faultline.model.detector.FailureDetector;
import io.faultline.model.detector.HeartbeatDetector;
import io.faultline.model.fault.ImpactCategory;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.DropCause;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.Reported;
import io.faultline.model.observation.Observed.RoundBroken;
import io.faultline.model.observation.Observed.RoundOpened;
import io.faultline.model.observation.Observed.RoundWentOn;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Aside;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.explain.CausalChain.Link;
import io.faultline.scenario.explain.FaultOccurrences.Blow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Explains why a node timed out waiting for a shard's heartbeat or response. It examines the
/// messages, outages and faults since the shard was last heard, and ignores anything earlier.
///
/// Of several candidates, it picks the one without which the message would have arrived in time: a
/// lost or delayed message that was sent early enough, or else whatever kept the shard from
/// sending. If messages arrived as usual, it blames the listener, for example its clock.
final class SilenceAnalysis {

    /// A message loss less probable than this is attributed to a fault, if one could cause it.
    private static final double RARE = 0.001;

    private final Trace trace;
    private final Terms terms;
    private final FaultOccurrences strikes;
    private final Map<PartitionId, NodeId> places = new HashMap<>(); // looked up, never iterated
    private final Map<String, NodeId> handlers = new HashMap<>(); // looked up, never iterated

    /// The failure detector's timing and the network's loss rate without faults.
    ///
    /// @param patience the time until a silent shard is declared failed
    /// @param period the heartbeat interval
    /// @param suspicious the time until a silent shard is suspected, if known
    /// @param loss the fraction of messages that the network loses
    record Terms(
            Duration patience, Duration period, Optional<Duration> suspicious, Probability loss) {

        static Terms of(Scenario scenario) {
            var detector = scenario.protocol().detector();
            return new Terms(
                    detector.map(FailureDetector::detection).orElse(Duration.ZERO),
                    detector.map(FailureDetector::heartbeat).orElse(Duration.ZERO),
                    detector.flatMap(kind ->
                            kind instanceof HeartbeatDetector listening
                                    ? Optional.of(listening.suspicion())
                                    : Optional.empty()),
                    scenario.topology().network().loss());
        }
    }

    /// An inferred cause.
    ///
    /// @param entry the causing trace entry; empty if the cause is unknown or a permanent condition
    /// @param why a clause to follow `since`; empty if the trace records the cause
    /// @param ground the permanent condition that is the cause, such as a lossy network
    record Reason(Optional<Trace.Entry> entry, Link link, String why, Optional<String> ground) {

        static final String NOTHING_HEARD = "it is silent";
        static final String THOUGH_UP = NOTHING_HEARD + ", although it is up";

        static Reason of(Trace.Entry entry, Link link, String why) {
            return new Reason(Optional.of(entry), link, why, Optional.empty());
        }

        /// The cause that the trace records, if any.
        static Reason noted(Optional<Trace.Entry> entry) {
            return new Reason(entry, Link.CAUSE, "", Optional.empty());
        }

        boolean isKnown() {
            return entry.isPresent() || ground.isPresent();
        }

        /// A permanent condition as the cause.
        static Reason always(String why, String ground) {
            return new Reason(Optional.empty(), Link.DELAY, why, Optional.of(ground));
        }

        /// A cause that the trace does not reveal.
        static Reason unknown(String why) {
            return new Reason(Optional.empty(), Link.DELAY, why, Optional.empty());
        }
    }

    /// A listener's wait for a message from a shard.
    ///
    /// @param mouth the shard's node
    /// @param ear the listener's node
    /// @param asks the kind of request that the missing message responds to, if any
    /// @param tells the kind of the missing message
    /// @param name the name of the missing message in explanations
    /// @param until when the listener timed out
    private record Wait(
            PartitionId partition,
            NodeId mouth,
            NodeId ear,
            Optional<MessageKind> asks,
            MessageKind tells,
            String name,
            SimTime until) {

        String name(String fate) {
            return name + (tells == MessageKind.HEARTBEAT ? " are " : " is ") + fate;
        }

        String listener() {
            return ear.equals(Topology.COORDINATOR) ? "the coordinator" : "node " + ear;
        }

        boolean isTold(MessageKind kind, NodeId from, NodeId to) {
            return kind == tells && from.equals(mouth) && to.equals(ear);
        }

        boolean isAsked(MessageKind kind, NodeId from, NodeId to) {
            return asks.filter(kind::equals).isPresent() && from.equals(ear) && to.equals(mouth);
        }

        boolean includes(MessageKind kind, NodeId from, NodeId to) {
            return isTold(kind, from, to) || isAsked(kind, from, to);
        }
    }

    /// @param trace a trace that records messages
    SilenceAnalysis(Trace trace, Terms terms) {
        this.trace = trace;
        this.terms = terms;
        this.strikes = FaultOccurrences.in(trace);
        for (var entry : trace) {
            if (entry.what() instanceof PartitionPlaced placed) {
                places.put(placed.partition(), placed.node());
            } else if (Aside.open(entry.what()) instanceof HandlerPlaced(var handler, var node)) {
                handlers.put(handler, node);
            } else {
                break;
            }
        }
    }

    /// Explains the silence of a shard that led to a trace entry.
    Reason of(PartitionId partition, Trace.Entry effect) {
        var wait = waitFor(partition, effect);
        int since = lastHeard(wait, effect);
        var silent = wait.until().since(trace.get(since).time());
        if (wait.tells() == MessageKind.HEARTBEAT
                && silent.compareTo(terms.suspicious().orElse(terms.period())) <= 0) {
            return misjudged(wait, since, effect);
        }
        var outage = outage(partition, since, effect);
        if (outage.isPresent()
                && outage.get().within(trace.get(since).time()).multipliedBy(2).compareTo(silent)
                        >= 0) {
            return outage.get().reason(Link.SILENCE, "it");
        }
        var later = nextToArrive(wait, since);
        var deafness = deafness(wait, since, effect);
        if (deafness.isPresent() && later.isPresent()) {
            return deafness.get().reason(Link.DELAY, wait.listener());
        }
        var lost = lost(wait, since, effect);
        if (!lost.isEmpty()) {
            return lost(wait, lost, effect);
        }
        if (later.isPresent() && isSlow(wait, since, later.get())) {
            return late(wait, later.get(), since, effect);
        }
        return outage.map(those -> those.reason(Link.SILENCE, "it"))
                .or(() -> held(wait, since, effect))
                .orElseGet(() -> Reason.unknown(Reason.THOUGH_UP));
    }

    // The wait that timed out.

    private Wait waitFor(PartitionId partition, Trace.Entry effect) {
        var mouth = places.get(partition);
        return switch (effect.what()) {
            case RoundBroken _, RoundWentOn _ ->
                    new Wait(
                            partition,
                            mouth,
                            Topology.COORDINATOR,
                            Optional.of(MessageKind.BARRIER_RELEASE),
                            MessageKind.BARRIER_ARRIVE,
                            "its barrier arrival",
                            effect.time());
            case Reported _ -> {
                var complaint = complaint(effect, MessageKind.SYNC_FAILED);
                yield new Wait(
                        partition,
                        mouth,
                        complaint.map(MessageDelivered::from).orElse(Topology.COORDINATOR),
                        Optional.of(MessageKind.GHOST_SYNC),
                        MessageKind.GHOST_ACK,
                        "its response",
                        before(effect, complaint));
            }
            case StatusChanged _ when handlers.containsKey(effect.actor()) ->
                    heartbeats(partition, handlers.get(effect.actor()), effect.time());
            default -> {
                var complaint = complaint(effect, MessageKind.TESTIMONY);
                yield heartbeats(
                        partition,
                        complaint.map(MessageDelivered::from).orElse(Topology.COORDINATOR),
                        before(effect, complaint));
            }
        };
    }

    private Wait heartbeats(PartitionId partition, NodeId ear, SimTime until) {
        return new Wait(
                partition,
                places.get(partition),
                ear,
                Optional.empty(),
                MessageKind.HEARTBEAT,
                "its heartbeats",
                until);
    }

    /// The message with another shard's complaint, if that message caused the entry.
    private Optional<MessageDelivered> complaint(Trace.Entry effect, MessageKind kind) {
        return effect.cause() != Trace.NO_CAUSE
                        && trace.get(effect.cause()).what() instanceof MessageDelivered delivered
                        && delivered.message() == kind
                ? Optional.of(delivered)
                : Optional.empty();
    }

    private static SimTime before(Trace.Entry effect, Optional<MessageDelivered> complaint) {
        long travelled = complaint.map(message -> message.delay().toNanos()).orElse(0L);
        return new SimTime(effect.time().nanos() - travelled);
    }

    /// The index of the entry from which the silence was measured. A message that arrived at the
    /// instant of the timeout came after it, or the timeout would not have fired.
    private int lastHeard(Wait wait, Trace.Entry effect) {
        for (int i = effect.index() - 1; i > 0; i--) {
            if (trace.get(i).time().isBefore(wait.until()) && isHeard(trace.get(i).what(), wait)) {
                return i;
            }
        }
        return 0;
    }

    private static boolean isHeard(Object what, Wait wait) {
        return switch (what) {
            case MessageDelivered told -> wait.isTold(told.message(), told.from(), told.to());
            case RoundOpened _ -> wait.tells() == MessageKind.BARRIER_ARRIVE;
            case NodeRestarted(var node, _) -> node.equals(wait.ear());
            case StatusChanged change ->
                    change.partition().equals(wait.partition())
                            && change.to() == PartitionStatus.HEALTHY
                            && (change.reason() == StatusReason.RECOVERED
                                    || change.reason() == StatusReason.OPERATOR);
            default -> false;
        };
    }

    private Optional<Trace.Entry> last(int before, Predicate<Object> wanted) {
        for (int i = before - 1; i >= 0; i--) {
            if (wanted.test(trace.get(i).what())) {
                return Optional.of(trace.get(i));
            }
        }
        return Optional.empty();
    }

    // Outages during the wait.

    /// A period in which a node was down.
    private record Outage(Trace.Entry from, Trace.Entry to) {
        /// The length of the outage after an instant.
        Duration within(SimTime since) {
            return to.time().since(from.time().isAfter(since) ? from.time() : since);
        }

        Reason reason(Link link, String who) {
            var how =
                    switch (from.what()) {
                        case NodePaused _ -> " was paused until ";
                        case PartitionDown(_, var cause) when cause == DownCause.PAUSED ->
                                " was paused until ";
                        case PartitionDown(_, var cause) when cause == DownCause.CUT_OFF ->
                                " was cut off until ";
                        default -> " was down until ";
                    };
            return Reason.of(from, link, who + how + to.time());
        }
    }

    /// The shard's latest outage that ended after the shard was last heard.
    private Optional<Outage> outage(PartitionId partition, int since, Trace.Entry effect) {
        return outage(
                since,
                effect,
                what -> what instanceof PartitionUp(var up) && up.equals(partition),
                what -> what instanceof PartitionDown(var down, _) && down.equals(partition));
    }

    /// The listener's latest outage that ended after the shard was last heard.
    private Optional<Outage> deafness(Wait wait, int since, Trace.Entry effect) {
        return outage(
                since,
                effect,
                what ->
                        what instanceof NodeResumed(var node) && node.equals(wait.ear())
                                || what instanceof NodeRestarted(var up, _)
                                        && up.equals(wait.ear()),
                what ->
                        what instanceof NodePaused(var node) && node.equals(wait.ear())
                                || what instanceof NodeCrashed(var crashed)
                                        && crashed.equals(wait.ear())
                                || what instanceof NodeStopped(var stopped)
                                        && stopped.equals(wait.ear()));
    }

    private Optional<Outage> outage(
            int since, Trace.Entry effect, Predicate<Object> end, Predicate<Object> begin) {
        return last(effect.index(), end)
                .filter(up -> up.index() >= since)
                .flatMap(up -> last(up.index(), begin).map(down -> new Outage(down, up)));
    }

    // Lost and delayed messages.

    /// The messages that were lost and would have been early enough.
    private List<Trace.Entry> lost(Wait wait, int since, Trace.Entry effect) {
        var lost = new ArrayList<Trace.Entry>();
        for (int i = since + 1; i < effect.index(); i++) {
            var entry = trace.get(i);
            if (entry.what() instanceof MessageDropped dropped
                    && dropped.cause() != DropCause.RECEIVER_DOWN
                    && wait.includes(dropped.message(), dropped.from(), dropped.to())
                    && isEarlyEnough(entry.time(), wait)) {
                lost.add(entry);
            }
        }
        return lost;
    }

    /// Whether a message sent at this time would have prevented the timeout, given no delay.
    private boolean isEarlyEnough(SimTime sent, Wait wait) {
        return !sent.isAfter(wait.until())
                && (wait.tells() != MessageKind.HEARTBEAT
                        || terms.suspicious()
                                .map(most -> wait.until().since(sent).compareTo(most) <= 0)
                                .orElse(true));
    }

    /// The message that was in flight or queued at the timeout.
    private Optional<Trace.Entry> nextToArrive(Wait wait, int since) {
        for (int i = since + 1; i < trace.size(); i++) {
            var entry = trace.get(i);
            if (!entry.time().isBefore(wait.until())
                    && entry.what() instanceof MessageDelivered told
                    && wait.includes(told.message(), told.from(), told.to())) {
                return Optional.of(entry).filter(late -> !sent(late).isAfter(wait.until()));
            }
        }
        return Optional.empty();
    }

    private static SimTime sent(Trace.Entry entry) {
        var delay = ((MessageDelivered) entry.what()).delay();
        return new SimTime(entry.time().nanos() - delay.toNanos());
    }

    /// Whether transit, as opposed to late sending, accounts for at least half of the delay.
    private boolean isSlow(Wait wait, int since, Trace.Entry later) {
        long begun = due(wait, since, later);
        long travelled = wait.until().nanos() - Math.max(begun, sent(later).nanos());
        var told = (MessageDelivered) later.what();
        if (wait.isTold(told.message(), told.from(), told.to())) {
            travelled +=
                    last(later.index(), what -> isQuestion(what, wait))
                            .filter(entry -> entry.index() > since)
                            .map(entry -> ((MessageDelivered) entry.what()).delay().toNanos())
                            .orElse(0L);
        }
        return 2 * travelled >= wait.until().nanos() - begun;
    }

    private static boolean isQuestion(Object what, Wait wait) {
        return what instanceof MessageDelivered asked
                && wait.isAsked(asked.message(), asked.from(), asked.to());
    }

    /// The time at which a message became due, or was requested.
    private long due(Wait wait, int since, Trace.Entry later) {
        var last = trace.get(since);
        if (wait.tells() != MessageKind.HEARTBEAT) {
            return last(later.index() + 1, what -> isQuestion(what, wait))
                    .map(entry -> sent(entry).nanos())
                    .filter(asked -> asked >= last.time().nanos())
                    .orElse(last.time().nanos());
        }
        long sent = last.what() instanceof MessageDelivered ? sent(last).nanos() : 0;
        return Math.max(sent, last.time().nanos() - terms.period().toNanos())
                + terms.period().toNanos();
    }

    // Attribution to faults.

    private Reason lost(Wait wait, List<Trace.Entry> lost, Trace.Entry effect) {
        double share = terms.loss().value();
        boolean isByNetwork =
                share > 0
                        && lost.stream()
                                .map(entry -> ((MessageDropped) entry.what()).cause())
                                .allMatch(DropCause.LOSS::equals);
        boolean isChance = isByNetwork && Math.pow(share, lost.size()) >= RARE;
        var on = on(lost.getFirst().index(), effect);
        return sure(on, ImpactCategory.LOSS, wait)
                .or(() -> unsure(on, ImpactCategory.LOSS, wait).filter(_ -> !isChance))
                .or(() ->
                        on.stream()
                                .filter(strike -> strike.mayDo(ImpactCategory.LOSS))
                                .findFirst()
                                .filter(_ -> !isByNetwork))
                .map(strike -> Reason.of(strike.begin(), Link.SILENCE, wait.name("lost")))
                .orElseGet(() ->
                        isByNetwork
                                ? Reason.always(
                                        wait.name("lost"),
                                        "the network loses %s of all messages"
                                                .formatted(Quantity.share(share)))
                                : Reason.unknown(wait.name("lost")));
    }

    private Reason late(Wait wait, Trace.Entry later, int since, Trace.Entry effect) {
        var took = ((MessageDelivered) later.what()).delay();
        var on = on(since, effect);
        return sure(on, ImpactCategory.DELAY, wait)
                .or(() ->
                        unsure(on, ImpactCategory.DELAY, wait)
                                .filter(strike -> !wasSlowBefore(strike, took)))
                .map(strike -> Reason.of(strike.begin(), Link.SILENCE, wait.name("late")))
                .orElseGet(() ->
                        Reason.always(
                                wait.name("late"),
                                "the network is slow: a message took "
                                        + Quantity.time(took.toNanos())));
    }

    /// Whether some message took about as long before a fault began.
    private boolean wasSlowBefore(Blow strike, Duration took) {
        return last(
                        strike.begin().index(),
                        what ->
                                what instanceof MessageDelivered before
                                        && before.delay().multipliedBy(2).compareTo(took) >= 0)
                .isPresent();
    }

    /// Explains a silence with no visible message: messages are delayed beyond the end of the
    /// trace, or the shard or its clock is slow. The slowing fault may have healed, since its
    /// backlog keeps the shard late until it is heard on time again.
    private Optional<Reason> held(Wait wait, int since, Trace.Entry effect) {
        return sure(on(since, effect), ImpactCategory.DELAY, wait)
                .map(strike -> Reason.of(strike.begin(), Link.SILENCE, wait.name("late")))
                .or(() ->
                        on(lastInTime(wait, since), effect).stream()
                                .filter(strike -> strike.concerns(List.of(wait.partition())))
                                .filter(strike ->
                                        strike.mayDo(ImpactCategory.SLOWNESS)
                                                || strike.does(ImpactCategory.CLOCK_RATE))
                                .findFirst()
                                .map(strike ->
                                        Reason.of(strike.begin(), Link.DELAY, slowness(strike))));
    }

    private static String slowness(Blow strike) {
        if (strike.does(ImpactCategory.CLOCK_RATE)) {
            return "its clock runs slow";
        }
        return strike.does(ImpactCategory.SLOWNESS) ? "it is slow" : Reason.THOUGH_UP;
    }

    /// The index of the last entry, up to `since`, in which the shard was heard on time.
    private int lastInTime(Wait wait, int since) {
        int later = since;
        for (int i = since - 1; i > 0 && wait.tells() == MessageKind.HEARTBEAT; i--) {
            if (isHeard(trace.get(i).what(), wait)) {
                var apart = trace.get(later).time().since(trace.get(i).time());
                if (isAboutAPeriod(apart)) {
                    return later;
                }
                later = i;
            }
        }
        return later;
    }

    /// Delayed heartbeats arrive in a batch, much less than a period apart.
    private boolean isAboutAPeriod(Duration apart) {
        var twice = apart.multipliedBy(2);
        return twice.compareTo(terms.period()) >= 0
                && twice.compareTo(terms.period().multipliedBy(3)) <= 0;
    }

    /// Explains a timeout although messages arrived as usual: the listener measured time wrongly.
    private Reason misjudged(Wait wait, int since, Trace.Entry effect) {
        var though = ", although heartbeats from " + wait.partition() + " arrive";
        var clock = "the clock of " + wait.listener();
        for (var strike : strikes.latestFirst()) {
            var jump =
                    Stream.concat(strike.end().stream(), Stream.of(strike.begin()))
                            .filter(entry -> entry.index() > since)
                            .filter(entry -> entry.index() < effect.index())
                            .findFirst();
            if (strike.does(ImpactCategory.CLOCK_STEP) && jump.isPresent()) {
                return Reason.of(jump.get(), Link.DELAY, clock + " jumped" + though);
            }
        }
        var on = on(since, effect);
        var wrong = wait.listener() + " measures the silence incorrectly" + though;
        return on.stream()
                .filter(strike -> strike.does(ImpactCategory.CLOCK_RATE))
                .findFirst()
                .map(strike -> Reason.of(strike.begin(), Link.DELAY, clock + " runs fast" + though))
                .or(() ->
                        unsure(on, ImpactCategory.CLOCK_STEP, wait)
                                .map(strike -> Reason.of(strike.begin(), Link.DELAY, wrong)))
                .orElse(Reason.unknown(wrong));
    }

    /// The faults in effect at some point between two entries, the latest first.
    private List<Blow> on(int since, Trace.Entry effect) {
        return strikes.latestFirst().stream()
                .filter(strike -> strike.isOnBetween(since, effect.index()))
                .toList();
    }

    /// The first fault that is known to have the impact, and that targets the shard or listener.
    private Optional<Blow> sure(List<Blow> on, ImpactCategory impact, Wait wait) {
        return on.stream()
                .filter(strike -> strike.does(impact) && strike.concerns(bothEnds(wait)))
                .findFirst();
    }

    /// The first fault with an unknown impact that targets the shard or listener.
    private Optional<Blow> unsure(List<Blow> on, ImpactCategory impact, Wait wait) {
        return on.stream()
                .filter(strike -> strike.mayDo(impact) && !strike.does(impact))
                .filter(strike -> strike.concerns(bothEnds(wait)))
                .findFirst();
    }

    private List<PartitionId> bothEnds(Wait wait) {
        return Stream.concat(
                        Stream.of(wait.partition()),
                        places.keySet().stream()
                                .filter(partition -> places.get(partition).equals(wait.ear())))
                .toList();
    }
}
