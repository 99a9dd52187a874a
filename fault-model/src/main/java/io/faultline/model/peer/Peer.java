package io.faultline.model.peer;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.CorruptibleMonitor;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.membership.LastHeard;
import io.faultline.model.network.Message;
import io.faultline.model.network.NetworkView;
import io.faultline.model.network.PeerMessage;
import io.faultline.model.network.PeerMessage.PeerGossip;
import io.faultline.model.network.PeerMessage.PeerHeartbeat;
import io.faultline.model.network.PeerMessage.PeerProbe;
import io.faultline.model.network.PeerMessage.PeerStrike;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentGivenUp;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.PeerStruck;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.PeerObserved.PeersKnown;
import io.faultline.model.observation.PeerObserved.PeersReadmitted;
import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.RemedyChosen;
import io.faultline.model.observation.PeerObserved.RemedyFailed;
import io.faultline.model.observation.PeerObserved.Trouble;
import io.faultline.model.peer.PeerIncident.Outcome;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The actor that detects and resolves failures on one node in peer-to-peer recovery, without a
/// coordinator.
///
/// It keeps a membership view, and the time at which it last heard from each peer. If it hears from
/// less than a quorum, it opens a [PeerIncident] for the silent peers and escalates through
/// [RemedyEscalation]. A message from any one of those peers readmits their whole group.
@Entity
public final class Peer extends Actor implements CorruptibleMonitor {

    private static final long HOUSEKEEPING = Duration.ofSeconds(30).toNanos();
    private static final long FIRST_WAIT = Duration.ofMillis(100).toNanos();
    private static final int PROBES = 3;

    private final Peers settings;
    private final int index;
    private final LastHeard heard;
    private List<Peer> all = List.of();

    // Durable state: the membership view, and the peers excluded permanently.
    private NetworkView view;
    private final BitSet banished = new BitSet();
    private long said;

    // Volatile state: the groups excluded for now, the groups given up on, and the open incidents.
    private final List<BitSet> apart = new ArrayList<>();
    private final List<BitSet> givenUp = new ArrayList<>();
    private final List<PeerIncident> incidents = new ArrayList<>();
    private final OffenceCounter strikes = new OffenceCounter();
    private final Map<Integer, Long> newest = new HashMap<>(); // never iterated
    private long found;

    private Optional<LogReplica> log = Optional.empty();
    private Set<Integer> covered = Set.of();
    private Runnable coversUp = () -> {};

    Peer(Node host, Peers settings, int peers) {
        super(host + ".peer", host);
        this.settings = settings;
        this.index = host.index();
        this.heard = new LastHeard(peers);
        var known = new BitSet();
        if (settings.introduced()) {
            known.set(0, peers);
        }
        known.set(index);
        this.view = NetworkView.of(known);
    }

    /// Sets all peers, in node order.
    @NonEvent
    public void meet(List<Peer> all) {
        this.all = all;
    }

    /// Attaches this peer's replica of the shared log.
    @NonEvent
    void keep(LogReplica log) {
        this.log = Optional.of(log);
    }

    /// Starts the periodic tasks.
    public void start() {
        if (host().isUp()) {
            begin();
        }
    }

    /// Marks all peers as just heard, so that each gets a full timeout.
    private void begin() {
        heard.all(now());
        if (host().incarnation() == 1) {
            awaitBeat();
        } else {
            beat();
        }
        push();
        detect();
        manage();
        keepHouse();
    }

    private long now() {
        return host().clock().counted();
    }

    private int in(Turn turn) {
        return turn.of(new PartitionId(index));
    }

    /// Schedules a call for the next multiple of the period on the node's clock, so that peers act
    /// together unless their timers are staggered.
    private void every(long period, Turn turn, Runnable call) {
        long late = Math.floorMod(now() - host().phase(Duration.ofNanos(period)), period);
        whileUp(period - late, in(turn), call);
    }

    private void tell(int peer, Message message) {
        send(all.get(peer), message);
    }

    private NodeId name(int peer) {
        return all.get(peer).host().id();
    }

    private List<NodeId> names(BitSet peers) {
        return peers.stream().mapToObj(this::name).toList();
    }

    /// The peers in the view that are not excluded, including this one.
    private BitSet participants() {
        var those = view.members();
        those.andNot(banished);
        apart.forEach(those::andNot);
        those.set(index);
        return those;
    }

    /// The size of a quorum among the participants.
    @NonEvent
    int needed() {
        return settings.quorum().needed(participants().cardinality());
    }

    /// The current membership view.
    @NonEvent
    NetworkView view() {
        return view;
    }

    /// Merges another peer's view into this one.
    @NonEvent
    void merge(NetworkView other) {
        learn(view.merge(other, settings.merge()));
    }

    /// The peers in the view that are not permanently excluded.
    @NonEvent
    BitSet group() {
        var those = view.members();
        those.andNot(banished);
        return those;
    }

    /// Whether this peer hears from a quorum, and has the lowest index among the peers it hears.
    @NonEvent
    boolean isFirst() {
        return near().nextSetBit(0) == index && hearsFromQuorum();
    }

    private BitSet near() {
        var near = participants();
        near.stream().filter(peer -> peer != index && isSilent(peer)).forEach(near::clear);
        return near;
    }

    private boolean isSilent(int peer) {
        return now() - heard.of(peer) > settings.silence().toNanos();
    }

    // Periodic tasks.

    /// Sends the periodic heartbeat.
    public void sayHello() {
        beat();
    }

    private void beat() {
        view.members().stream()
                .filter(peer -> peer != index && !banished.get(peer))
                .forEach(peer -> tell(peer, new PeerHeartbeat(index)));
        covered.stream().sorted().filter(other -> other != index).forEach(this::speakFor);
        awaitBeat();
    }

    private void speakFor(int other) {
        coversUp.run();
        view.members().stream()
                .filter(peer -> peer != index && peer != other)
                .forEach(peer -> tell(peer, new PeerHeartbeat(other)));
    }

    private void awaitBeat() {
        every(settings.heartbeat().toNanos(), Turn.DELIVERY, () -> this.sayHello());
    }

    /// Gossips the membership view to the next peer.
    public void passOn() {
        push();
    }

    private void push() {
        settings.gossip()
                .ifPresent(period -> {
                    pushNow();
                    every(period.toNanos(), Turn.DELIVERY, () -> this.passOn());
                });
    }

    private void pushNow() {
        if (all.size() > 1) {
            tell((index + 1) % all.size(), new PeerGossip(index, view));
        }
    }

    /// Checks for silent peers, and opens an incident if the quorum is lost.
    public void lookAround() {
        detect();
    }

    private void detect() {
        var silent = participants();
        silent.clear(index);
        for (int peer = silent.nextSetBit(0); peer >= 0; peer = silent.nextSetBit(peer + 1)) {
            silent.set(peer, isSilent(peer));
        }
        int active = participants().cardinality() - silent.cardinality();
        boolean isKnown =
                incidents.stream().anyMatch(incident -> incident.affected.intersects(silent))
                        || givenUp.stream().anyMatch(silent::intersects);
        if (active < needed() && !silent.isEmpty() && !isKnown) {
            open(Trouble.NETWORK_SPLIT, silent, false);
        }
        every(settings.detect().toNanos(), Turn.TIMER, () -> this.lookAround());
    }

    /// Checks the progress of each incident's remedy.
    public void takeStock() {
        manage();
    }

    private void manage() {
        for (var incident : List.copyOf(incidents)) {
            if (incident.since < now()) {
                judge(incident);
            }
        }
        every(settings.manage().toNanos(), Turn.TIMER, () -> this.takeStock());
    }

    /// Expires old strikes.
    public void tidyUp() {
        keepHouse();
    }

    private void keepHouse() {
        settings.retention().ifPresent(span -> strikes.forget(now() - span.toNanos()));
        every(HOUSEKEEPING, Turn.TIMER, () -> this.tidyUp());
    }

    // Incidents.

    /// Opens an incident that is reported from outside.
    ///
    /// @param isStuck whether every remedy hangs until its timeout
    public void report(Trouble trouble, List<Integer> peers, boolean isStuck) {
        if (host().isUp()) {
            var affected = new BitSet();
            peers.forEach(affected::set);
            open(trouble, affected, isStuck);
        }
    }

    private void open(Trouble trouble, BitSet affected, boolean isStuck) {
        int total = participants().cardinality();
        var remedy =
                RemedyEscalation.against(
                        trouble, affected.cardinality(), total, settings.strictMajority());
        var incident = new PeerIncident(++found, trouble, affected, remedy, isStuck, now());
        incidents.add(incident);
        Kronos.observe(
                new IncidentFound(
                        host().id(),
                        found,
                        trouble,
                        names(affected),
                        total - affected.cardinality(),
                        needed()));
        begin(incident);
    }

    private void begin(PeerIncident incident) {
        var remedy = incident.remedy;
        incident.since = now();
        incident.isExhausted = false;
        incident.outcome = Outcome.OPEN;
        Kronos.observe(
                new RemedyChosen(host().id(), incident.number, remedy, incident.failures + 1));
        if (incident.isStuck) {
            return;
        }
        switch (remedy) {
            case WAIT_FOR_HEAL, SPLIT_BRAIN_RESOLUTION -> {}
            case ACTIVE_RECONNECTION -> awaitProbe(incident, incident.affected.nextSetBit(0), 1);
            case MAJORITY_RULE, EXCLUSION -> {
                exclude(incident.affected, remedy);
                incident.outcome = Outcome.SUCCEEDED;
            }
            case EMERGENCY_ROLLBACK ->
                    log.ifPresentOrElse(LogReplica::goBack, () -> wentBack(hearsFromQuorum()));
        }
    }

    /// Records the outcome of an emergency rollback.
    @NonEvent
    void wentBack(boolean successfully) {
        for (var incident : incidents) {
            if (incident.remedy == Remedy.EMERGENCY_ROLLBACK && !incident.isStuck) {
                incident.outcome = successfully ? Outcome.SUCCEEDED : Outcome.FAILED;
            }
        }
    }

    private boolean hearsFromQuorum() {
        return near().cardinality() >= needed();
    }

    private void exclude(BitSet peers, Remedy remedy) {
        if (remedy == Remedy.EXCLUSION) {
            banished.or(peers);
        } else {
            apart.add(peers);
        }
        Kronos.observe(
                new PeersExcluded(
                        host().id(), names(peers), remedy, participants().cardinality(), needed()));
    }

    /// Schedules a probe. Each affected peer in turn gets three, with increasing backoff.
    private void awaitProbe(PeerIncident incident, int peer, int attempt) {
        whileUp(attempt * FIRST_WAIT, in(Turn.TIMER), () -> this.probe(incident, peer, attempt));
    }

    /// Probes a peer, and schedules the next probe.
    public void probe(PeerIncident incident, int peer, int attempt) {
        if (incident.remedy != Remedy.ACTIVE_RECONNECTION || incident.outcome != Outcome.OPEN) {
            return;
        }
        tell(peer, new PeerProbe(index));
        int next = incident.affected.nextSetBit(peer + 1);
        if (attempt < PROBES) {
            awaitProbe(incident, peer, attempt + 1);
        } else if (next >= 0) {
            awaitProbe(incident, next, 1);
        } else {
            incident.isExhausted = true;
        }
    }

    private void judge(PeerIncident incident) {
        boolean isOver =
                incident.outcome == Outcome.FAILED
                        || incident.isExhausted
                        || now() - incident.since > settings.limit().toNanos();
        if (incident.outcome == Outcome.SUCCEEDED) {
            incidents.remove(incident);
            Kronos.observe(
                    new IncidentSolved(
                            host().id(),
                            incident.number,
                            incident.remedy,
                            Duration.ofNanos(now() - incident.found)));
        } else if (isOver) {
            Kronos.observe(new RemedyFailed(host().id(), incident.number, incident.remedy));
            if (++incident.failures < settings.attempts()) {
                incident.remedy = RemedyEscalation.after(incident.remedy);
                begin(incident);
            } else {
                incidents.remove(incident);
                givenUp.add(incident.affected);
                Kronos.observe(new IncidentGivenUp(host().id(), incident.number));
            }
        }
    }

    // Incoming messages.

    @Override
    protected void handle(Message message) {
        if (!(message instanceof PeerMessage said)) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        int peer = said.peer();
        if (banished.get(peer)) {
            return;
        }
        hearFrom(peer, !(said instanceof PeerGossip));
        switch (said) {
            case PeerHeartbeat _ -> {}
            case PeerProbe _ -> tell(peer, new PeerHeartbeat(index));
            case PeerGossip(_, var other) -> merge(other);
            case PeerStrike(_, var accused, var number) -> {
                if (newest.getOrDefault(peer, 0L) < number) {
                    newest.put(peer, number);
                    note(accused);
                }
            }
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    /// Records that a log message has arrived from a peer.
    ///
    /// @return false if the peer is permanently excluded
    @NonEvent
    boolean hears(int peer) {
        if (!banished.get(peer)) {
            hearFrom(peer, true);
        }
        return !banished.get(peer);
    }

    /// @param takesPart whether to add an unknown sender to the view; false for gossip, which
    ///   carries its own view
    private void hearFrom(int peer, boolean takesPart) {
        boolean wasApart = givenUp.removeIf(group -> group.get(peer)) | isSilent(peer);
        heard.from(peer, now());
        if (takesPart && !view.entries().containsKey(peer)) {
            learn(view.with(peer, new NetworkView.Entry(1, false)));
        }
        for (var incident : incidents) {
            if (incident.affected.get(peer)
                    && !incident.isStuck
                    && RemedyEscalation.awaitsContact(incident.remedy)) {
                wasApart |=
                        incident.outcome != Outcome.SUCCEEDED
                                && incident.remedy == Remedy.SPLIT_BRAIN_RESOLUTION;
                incident.outcome = Outcome.SUCCEEDED;
                hearFromAll(incident.affected);
            }
        }
        for (var group : List.copyOf(apart)) {
            if (group.get(peer)) {
                apart.remove(group);
                hearFromAll(group);
                wasApart = true;
                Kronos.observe(new PeersReadmitted(host().id(), names(group)));
            }
        }
        if (wasApart) {
            log.ifPresent(LogReplica::compare);
        }
    }

    /// Marks a whole group as heard, since the network partition that separated it has healed.
    private void hearFromAll(BitSet group) {
        group.stream().forEach(peer -> heard.from(peer, now()));
    }

    private void learn(NetworkView newer) {
        var before = view.members();
        view = newer;
        var members = view.members();
        if (!members.equals(before)) {
            Kronos.observe(new PeersKnown(host().id(), members.cardinality(), names(members)));
        }
        // New peers get time to be heard from.
        members.andNot(before);
        hearFromAll(members);
    }

    /// Records a strike against a cheating peer, and broadcasts the accusation.
    public void accuse(int accused) {
        if (host().isUp()) {
            said++;
            for (int peer = 0; peer < all.size(); peer++) {
                if (peer != index && peer != accused) {
                    tell(peer, new PeerStrike(index, accused, said));
                }
            }
            note(accused);
        }
    }

    private void note(int accused) {
        if (banished.get(accused) || accused == index) {
            return;
        }
        int count = strikes.add(accused, now());
        Kronos.observe(new PeerStruck(host().id(), name(accused), count));
        if (count >= settings.strikes()) {
            var alone = new BitSet();
            alone.set(accused);
            open(Trouble.CHEATING, alone, false);
        }
    }

    /// Starts to forge heartbeats for the given nodes.
    @Override
    @NonEvent
    public Runnable coverUp(Set<Integer> nodes, Runnable takesEffect) {
        covered = nodes;
        coversUp = takesEffect;
        return this::coverNobody;
    }

    private void coverNobody() {
        covered = Set.of();
    }

    // Node lifecycle.

    @Override
    @NonEvent
    public void nodeCrashed() {
        apart.clear();
        givenUp.clear();
        incidents.clear();
        strikes.clear();
    }

    /// Marks this peer as gone in its view, and gossips that once.
    @Override
    @NonEvent
    public void nodeLeaves() {
        view = view.with(index, new NetworkView.Entry(version(), true));
        if (settings.gossip().isPresent()) {
            pushNow();
        }
    }

    private long version() {
        return view.entries().get(index).version();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        view = view.with(index, new NetworkView.Entry(version() + 1, false));
        Kronos.after(0, in(Turn.DELIVERY), () -> this.start());
    }
}
