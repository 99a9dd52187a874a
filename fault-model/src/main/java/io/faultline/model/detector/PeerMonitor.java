package io.faultline.model.detector;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.watch.Votes;
import io.faultline.model.network.Endpoint;
import io.faultline.model.network.Message;

import java.util.Arrays;
import java.util.Optional;

/// Listens to the heartbeats of other partitions on behalf of one, on its node and sharing its
/// fate, and tells the jury beside the coordinator by messages.
///
/// After a crash it has forgotten whom it suspected and what it was told, and listens to no
/// partition until the jury has it measure silence afresh.
@Entity
public class PeerMonitor extends HeartbeatMonitor {

    private static final int UNTOLD = -1;
    private static final long NEVER = Long.MIN_VALUE;

    private final PartitionId self;
    private final AccusationCollector jury;
    private final Optional<Votes> votes;
    private final Optional<AccusationTally> ballots;
    private final boolean isReplica;
    private final int[] watched;
    private final int[] strikes;
    private final Timer[] again;
    private int said;
    private PeerMonitorDirectory colleagues = PeerMonitorDirectory.NONE;
    private long withdrawsUntil = NEVER; // what its clock will have counted then

    /// @param self the partition on whose behalf it listens
    /// @param watched the ranks of the partitions that it listens to, in ascending order
    public PeerMonitor(
            PartitionId self,
            Node host,
            HeartbeatDetector settings,
            AccusationCollector jury,
            int[] watched) {
        this(self + "/detector", self, host, settings, jury, watched, false);
    }

    private PeerMonitor(
            String name,
            PartitionId self,
            Node host,
            HeartbeatDetector settings,
            AccusationCollector jury,
            int[] watched,
            boolean isReplica) {
        super(name, host, settings, watched);
        this.self = self;
        this.jury = jury;
        this.votes = settings.watch().votes();
        this.isReplica = isReplica;
        this.watched = watched;
        this.strikes = new int[watched.length];
        this.again = new Timer[watched.length];
        this.ballots =
                votes.filter(Votes::areCountedByWatchers)
                        .map(_ ->
                                new AccusationTally(jury.needed() - (isReplica ? 0 : 1), watched));
    }

    /// A watcher for a replica: it has no vote, but can find that most agree.
    static PeerMonitor ofReplica(
            int number,
            PartitionId of,
            Node host,
            HeartbeatDetector settings,
            AccusationCollector jury,
            int[] watched) {
        var name = of + "/replica-" + number + "/detector";
        return new PeerMonitor(name, of, host, settings, jury, watched, true);
    }

    /// On whose behalf it listens.
    @NonEvent
    PartitionId partition() {
        return self;
    }

    @NonEvent
    boolean watches(PartitionId partition) {
        return Arrays.binarySearch(watched, partition.rank()) >= 0;
    }

    /// Whether watchers tell each other whom they accuse.
    @NonEvent
    boolean countsVotes() {
        return ballots.isPresent();
    }

    @Override
    @NonEvent
    void meet(PeerMonitorDirectory colleagues) {
        super.meet(colleagues);
        this.colleagues = colleagues;
    }

    @Override
    protected void handle(Message message) {
        switch (message) {
            case Message.Heartbeat _, Message.NumberedHeartbeat _ -> heard(message);
            case Message.Closed(var partition, _) -> closed(partition);
            case Message.SecondOpinion order -> askFor(order);
            case Message.Accused vote -> count(vote);
            case Message.Agreed(var partition) -> testify(partition);
            case Message.MeasureAfresh(var partition, _, var strike) -> {
                if (strike > strikes[place(partition)]) {
                    strikes[place(partition)] = strike;
                    cancel(place(partition));
                    ballots.ifPresent(all -> all.recordFinding(place(partition), Finding.ALIVE));
                    trust(partition);
                }
            }
            case Message.Doubt(var partition, _) -> {
                if (strikes[place(partition)] != UNTOLD) {
                    lookAgain(partition);
                }
            }
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    @Override
    protected void say(PartitionId partition, Finding finding) {
        if (ballots.isPresent()) {
            find(partition, finding);
            return;
        }
        if (votes.isEmpty()) {
            send(jury, testimony(partition, finding));
            return;
        }
        vote(partition, finding, votes.get().waits().sampleNanos(Kronos.random("votes/" + this)));
    }

    @Override
    protected void sayAtOnce(PartitionId partition, Finding finding) {
        if (votes.isEmpty() || ballots.isPresent()) {
            say(partition, finding);
        } else {
            vote(partition, finding, 0);
        }
    }

    private void vote(PartitionId partition, Finding finding, long waits) {
        var vote = new Message.Vote(testimony(partition, finding), host().clock().read());
        if (waits == 0) {
            send(jury, vote);
        } else {
            timer(waits, Turn.TIMER.of(partition), whileUp(() -> send(jury, vote)));
        }
        cancel(place(partition));
        if (finding != Finding.ALIVE) {
            again[place(partition)] =
                    whileUp(
                            votes.orElseThrow().every().toNanos(),
                            Turn.TIMER.of(partition),
                            () -> this.sayAgain(partition, finding));
        }
    }

    private Message.Testimony testimony(PartitionId partition, Finding finding) {
        said++;
        return new Message.Testimony(partition, self, finding, strikes[place(partition)], said);
    }

    /// It is time to vote again, since it still finds the same.
    public void sayAgain(PartitionId partition, Finding finding) {
        say(partition, finding);
    }

    // Where watchers count votes themselves.

    private void find(PartitionId partition, Finding finding) {
        var all = ballots.orElseThrow();
        all.recordFinding(place(partition), finding);
        if (finding == Finding.ALIVE) {
            withdrawsUntil = host().clock().counted() + votes.orElseThrow().valid().toNanos();
            if (!isReplica) {
                send(jury, testimony(partition, finding));
            }
        } else if (all.decidesWithoutQuorum()) {
            testify(partition);
        }
    }

    /// A partition that it no longer accuses is left out, until all votes would be too old.
    @Override
    @NonEvent
    void tellInPassing(Endpoint other) {
        if (isReplica || ballots.isEmpty()) {
            return;
        }
        var accused = ballots.get().accusedShards();
        if (!accused.isEmpty() || host().clock().counted() < withdrawsUntil) {
            host().network().send(host(), other, new Message.Accused(self, accused));
        }
    }

    /// A watcher that finds that most agree tells all.
    private void count(Message.Accused vote) {
        long now = host().clock().counted();
        long until = now + votes.orElseThrow().valid().toNanos();
        for (int at : ballots.orElseThrow().recordAccusations(vote, now, until)) {
            var partition = new PartitionId(watched[at]);
            testify(partition);
            for (var other : colleagues.shardMonitors()) {
                other.filter(watcher -> watcher != this && watcher.self.rank() != partition.rank())
                        .ifPresent(watcher -> send(watcher, new Message.Agreed(partition)));
            }
        }
    }

    /// Most agree on a partition; one that is heard here speaks for itself.
    private void testify(PartitionId partition) {
        var finding = ballots.orElseThrow().markDecided(place(partition));
        if (finding != Finding.ALIVE && !isReplica) {
            send(jury, testimony(partition, finding));
        }
    }

    private void cancel(int at) {
        if (again[at] != null) {
            again[at].cancel();
        }
    }

    /// The coordinator need not follow, so that a heartbeat speaks for a partition as ever.
    @Override
    protected boolean standsByFailures() {
        return false;
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        forget();
        Arrays.fill(strikes, UNTOLD);
        said = 0;
        ballots.ifPresent(AccusationTally::reset);
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        if (isReplica) {
            listenAgain();
        } else {
            send(jury, new Message.Watching(self, host().incarnation()));
        }
    }
}
