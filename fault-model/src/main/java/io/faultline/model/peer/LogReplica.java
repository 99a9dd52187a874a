package io.faultline.model.peer;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Voter;
import io.faultline.model.network.Message;
import io.faultline.model.network.OperationLog;
import io.faultline.model.network.PeerMessage;
import io.faultline.model.network.PeerMessage.PeerLog;
import io.faultline.model.network.PeerMessage.PeerLogRequest;
import io.faultline.model.network.PeerMessage.PeerOperation;
import io.faultline.model.network.PeerMessage.PeerSummary;
import io.faultline.model.observation.PeerObserved.LogCaughtUp;
import io.faultline.model.observation.PeerObserved.LogChosen;
import io.faultline.model.observation.PeerObserved.OperationsDiscarded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The actor that keeps one peer's replica of the [SharedLog]. The first peer of a group appends
/// operations, and the others apply them.
///
/// When separated peers meet again, they exchange summaries of their logs and views, pick one log
/// by the same [ForkChoice], and catch up with it. A peer that claims a longer log than it can
/// deliver is accused of cheating.
@Entity
public final class LogReplica extends Actor implements Voter {

    private static final int REQUESTS = 5;
    private static final long FIRST_WAIT = Duration.ofMillis(100).toNanos();
    private static final int LIE = 1_000_000;

    private final Peer peer;
    private final SharedLog settings;
    private final int index;
    private List<LogReplica> all = List.of();

    // Durable state.
    private OperationLog log = OperationLog.EMPTY;
    private long newest; // the number of the last epoch of which it knows
    private int retreats;

    // Volatile state.
    private Doing doing = Doing.WORK;
    private boolean adds;
    private boolean goesBack;
    private final SortedMap<Integer, PeerSummary> summaries = new TreeMap<>();
    private int source;
    private long since;
    private Optional<Timer> patience = Optional.empty();
    private Optional<Runnable> lie = Optional.empty();

    private enum Doing {
        WORK,
        /// Waiting for summaries.
        COMPARE,
        /// Waiting for another peer's log.
        ASK,
        /// Applying that log.
        CATCH_UP
    }

    LogReplica(Peer peer, SharedLog settings) {
        super(peer.host() + ".log", peer.host());
        this.peer = peer;
        this.settings = settings;
        this.index = peer.host().index();
    }

    @NonEvent
    OperationLog log() {
        return log;
    }

    /// Sets the replicas of all peers, in node order.
    @NonEvent
    void meet(List<LogReplica> all) {
        this.all = all;
    }

    /// Starts the replica. After a crash, it first compares its log with the others.
    public void start() {
        if (host().isUp()) {
            awaitNext();
            if (host().incarnation() > 1) {
                compare();
            }
        }
    }

    private int in(Turn turn) {
        return turn.of(new PartitionId(index));
    }

    private NodeId name(int other) {
        return all.get(other).host().id();
    }

    private void tellOthers(PeerMessage message) {
        peer.group().stream()
                .filter(other -> other != index)
                .forEach(other -> send(all.get(other), message));
    }

    // Appending.

    private void awaitNext() {
        long period = settings.every().toNanos();
        long wait = period - host().clock().counted() % period;
        whileUp(wait, in(Turn.DELIVERY), () -> this.add());
    }

    /// Appends the next operation, if this peer is the first of its group.
    public void add() {
        boolean addsNow = doing == Doing.WORK && peer.isFirst();
        if (addsNow) {
            if (!adds) {
                log = log.begun(++newest, index);
            }
            log = log.longer(1);
            tellOthers(new PeerOperation(index, log));
        }
        adds = addsNow;
        awaitNext();
    }

    private void follow(int other, OperationLog theirs) {
        newest = Math.max(newest, theirs.epoch());
        int common = log.common(theirs);
        if (doing != Doing.WORK || theirs.epoch() < log.epoch() || common == theirs.length()) {
            return;
        }
        adds = false;
        if (common == log.length() && theirs.length() == common + 1) {
            log = theirs;
        } else {
            summaries.clear();
            since = Kronos.currentTime();
            ask(other);
        }
    }

    // Comparing.

    /// Starts to collect summaries, because the other logs may have diverged.
    @NonEvent
    void compare() {
        if (doing != Doing.COMPARE) {
            pause(Doing.COMPARE);
            since = Kronos.currentTime();
            summaries.clear();
            summaries.put(index, new PeerSummary(index, log, retreats, peer.view(), false));
            tellOthers(summary(true));
            patience =
                    Optional.of(
                            timer(
                                    settings.collect().toNanos(),
                                    in(Turn.TIMER),
                                    () -> this.heardEnough()));
        }
    }

    /// Starts a rollback to the last checkpoint that a quorum shares.
    @NonEvent
    void goBack() {
        goesBack = true;
        pause(Doing.WORK);
        compare();
    }

    private void pause(Doing next) {
        patience.ifPresent(Timer::cancel);
        patience = Optional.empty();
        doing = next;
        adds = false;
    }

    private PeerSummary summary(boolean asks) {
        lie.ifPresent(Runnable::run);
        var said = lie.isPresent() ? log.longer(LIE) : log;
        return new PeerSummary(index, said, retreats, peer.view(), asks);
    }

    private void compareWith(PeerSummary said) {
        newest = Math.max(newest, said.log().epoch());
        peer.merge(said.view());
        if (said.asks()) {
            send(all.get(said.peer()), summary(false));
            int common = log.common(said.log());
            if (common < log.length() && common < said.log().length()) {
                compare();
            }
        }
        if (doing == Doing.COMPARE) {
            summaries.put(said.peer(), said);
        }
    }

    /// Ends the collection of summaries, and rolls back or chooses a log.
    public void heardEnough() {
        if (goesBack) {
            goesBack = false;
            retreat();
        } else {
            choose();
        }
    }

    private void choose() {
        var logs = new TreeMap<Integer, OperationLog>();
        summaries.forEach((other, said) -> logs.put(other, said.log()));
        int chosen = settings.choice().choose(logs);
        var theirs = logs.get(chosen);
        Kronos.observe(new LogChosen(host().id(), name(chosen), theirs.length(), logs.size()));
        if (log.common(theirs) == theirs.length()) {
            pause(Doing.WORK);
        } else {
            ask(chosen);
        }
    }

    private void retreat() {
        var reached = new ArrayList<Integer>();
        summaries.values().forEach(said -> reached.add(log.common(said.log())));
        reached.sort(null);
        boolean isPossible = reached.size() >= peer.needed();
        pause(Doing.WORK);
        if (isPossible) {
            int agreed = reached.get(reached.size() - peer.needed());
            goOnWith(log.first(agreed - agreed % settings.checkpoint()));
            retreats++;
            compare();
        }
        peer.wentBack(isPossible);
    }

    // Catching up.

    private void ask(int other) {
        pause(Doing.ASK);
        source = other;
        request(1);
    }

    /// Retries a log request that timed out.
    public void askAgain(int attempt) {
        request(attempt);
    }

    private void request(int attempt) {
        if (attempt > REQUESTS) {
            pause(Doing.WORK);
            return;
        }
        send(all.get(source), new PeerLogRequest(index));
        patience =
                Optional.of(
                        timer(
                                FIRST_WAIT << attempt - 1,
                                in(Turn.TIMER),
                                () -> this.askAgain(attempt + 1)));
    }

    private void take(PeerLog sent) {
        if (doing != Doing.ASK || sent.peer() != source) {
            return;
        }
        var said = summaries.remove(source);
        boolean isLie =
                said != null
                        && said.retreats() == sent.retreats()
                        && said.log().epoch() == sent.log().epoch()
                        && said.log().length() > sent.log().length();
        if (isLie) {
            peer.accuse(source);
            choose();
            return;
        }
        if (log.common(sent.log()) == sent.log().length()) {
            pause(Doing.WORK);
            return;
        }
        pause(Doing.CATCH_UP);
        var way = CatchUp.between(log, sent.log(), settings);
        patience =
                Optional.of(
                        host().work(
                                        way.sent() * settings.apply().toNanos(),
                                        in(Turn.DELIVERY),
                                        whileUp(() -> caughtUp(sent, way))));
    }

    /// Adopts the received log, after the time needed to apply it.
    private void caughtUp(PeerLog sent, CatchUp way) {
        if (doing != Doing.CATCH_UP) {
            return;
        }
        pause(Doing.WORK);
        goOnWith(sent.log());
        Kronos.observe(
                new LogCaughtUp(
                        host().id(),
                        name(sent.peer()),
                        way.by(),
                        way.missed(),
                        way.sent(),
                        Duration.ofNanos(Kronos.currentTime() - since)));
    }

    private void goOnWith(OperationLog next) {
        int common = log.common(next);
        for (int i = 0; i < log.epochs().size(); i++) {
            var epoch = log.epochs().get(i);
            int first = Math.max(common, epoch.from());
            if (first < log.end(i)) {
                Kronos.observe(
                        new OperationsDiscarded(
                                host().id(),
                                name(epoch.by()),
                                epoch.number(),
                                first + 1,
                                log.end(i)));
            }
        }
        log = next;
        newest = Math.max(newest, next.epoch());
    }

    // Incoming messages.

    @Override
    protected void handle(Message message) {
        if (!(message instanceof PeerMessage said)) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        if (!peer.hears(said.peer())) {
            return;
        }
        switch (said) {
            case PeerOperation(var other, var theirs) -> follow(other, theirs);
            case PeerSummary summary -> compareWith(summary);
            case PeerLogRequest(var other) ->
                    send(all.get(other), new PeerLog(index, log, retreats));
            case PeerLog sent -> take(sent);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    /// Makes the summaries overstate the length of the log.
    @Override
    @NonEvent
    public Runnable lie(int times, Runnable takesEffect) {
        lie = Optional.of(takesEffect);
        return this::tellTheTruth;
    }

    private void tellTheTruth() {
        lie = Optional.empty();
    }

    // Node lifecycle.

    @Override
    @NonEvent
    public void nodeCrashed() {
        pause(Doing.WORK);
        goesBack = false;
        summaries.clear();
    }

    /// Keeps the epoch counter, so that the number of a lost epoch is never reused.
    @Override
    @NonEvent
    public void nodeWiped() {
        log = OperationLog.EMPTY;
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        Kronos.after(0, in(Turn.DELIVERY), () -> this.start());
    }
}
