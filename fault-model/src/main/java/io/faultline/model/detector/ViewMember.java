package io.faultline.model.detector;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.CorruptibleMonitor;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Voter;
import io.faultline.model.membership.AccusationTable;
import io.faultline.model.membership.GossipBuffer;
import io.faultline.model.membership.MembershipGossip;
import io.faultline.model.membership.MembershipGossip.Accusation;
import io.faultline.model.membership.MembershipGossip.Join;
import io.faultline.model.membership.MembershipGossip.Note;
import io.faultline.model.membership.MembershipGossip.Vote;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.membership.MonitoringRings;
import io.faultline.model.membership.ViewChange;
import io.faultline.model.network.Message;
import io.faultline.model.network.ViewMessage.Answer;
import io.faultline.model.network.ViewMessage.Question;
import io.faultline.model.observation.ViewObserved.AccusationRebutted;
import io.faultline.model.observation.ViewObserved.MemberAccused;
import io.faultline.model.observation.ViewObserved.ViewInstalled;
import io.faultline.model.observation.ViewObserved.ViewStable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The actor for one node in the view-based membership protocol ([Views]). In each round it probes
/// the members that it watches on the rings, gossips accusations and rebuttals, and, if it is on
/// the committee, votes on the next view.
///
/// Members are numbered like their nodes. The one on the coordinator's node comes last; it only
/// observes, and belongs to no view.
///
/// The view survives a crash. A restarted member must rejoin, but still votes on the next view:
/// otherwise no vote could succeed after many simultaneous restarts.
@Entity
public class ViewMember extends Actor implements Voter, CorruptibleMonitor {

    private static final int[] NONE = {};

    private final Views settings;
    private final List<ViewMember> all;
    private final int self;
    private final boolean isObserver;
    private final MonitoringRings rings;
    private final AccusationTable hearsay;
    private final GossipBuffer gossip;
    private final List<Hearer> hearers = new ArrayList<>();

    private MembershipView view;
    private boolean isJoining;
    private boolean isCutOff;
    private long note;
    private long disabled;
    private int[] watched = NONE;
    private int[] missed = NONE;
    private boolean[] answered = {};
    private long current;
    private boolean hasAsked;
    private Optional<Runnable> lie = Optional.empty();
    private Set<Integer> covered = Set.of();
    private Runnable coversUp = () -> {};
    private Optional<Timer> stable = Optional.empty();

    /// A listener on the member's node for changes in its view of the group.
    public interface Hearer {

        /// Called when the member installs a new view.
        ///
        /// @param isMember whether it belongs to that view itself
        void installed(MembershipView before, MembershipView view, boolean isMember);

        /// Called when a member of the view is accused or cleared.
        default void accused(int member, boolean isAccused) {}

        /// Called when this member loses or regains contact with a majority of the view.
        default void cutOff(boolean isCutOff) {}
    }

    private ViewMember(
            Views settings,
            Node host,
            int self,
            MonitoringRings rings,
            MembershipView first,
            List<ViewMember> all) {
        super("view of " + host, host);
        this.settings = settings;
        this.all = all;
        this.self = self;
        this.isObserver = !first.contains(self);
        this.rings = rings;
        this.view = first;
        this.hearsay = new AccusationTable(rings, settings.committee(), settings.cut(), first);
        this.gossip = new GossipBuffer(first.size());
    }

    /// Creates a member on each node, and an observer on the coordinator's node.
    static List<ViewMember> settle(Views settings, List<Node> nodes, Node coordinator) {
        var first = MembershipView.first(nodes.size());
        long seed = Kronos.random("views/rings").nextLong();
        var rings = new MonitoringRings(nodes.size() + 1, settings.rings(), seed);
        var members = new ArrayList<ViewMember>();
        var all = Collections.unmodifiableList(members);
        for (int i = 0; i <= nodes.size(); i++) {
            var host = i < nodes.size() ? nodes.get(i) : coordinator;
            var member = new ViewMember(settings, host, i, rings, first, all);
            members.add(member);
            host.house(member);
        }
        return all;
    }

    /// The member on a node.
    public static ViewMember on(Node host) {
        return host.resident(ViewMember.class, _ -> true);
    }

    // Queries and subscriptions.

    /// Subscribes a listener on this node.
    @NonEvent
    public void tell(Hearer hearer) {
        hearers.add(hearer);
    }

    /// The current view.
    @NonEvent
    public MembershipView view() {
        return view;
    }

    /// This member's successor on the first ring; itself if there is no other.
    @NonEvent
    public int next() {
        int next = rings.watched(0, self, view);
        return next < 0 ? self : next;
    }

    /// Whether this member belongs to its current view.
    @NonEvent
    public boolean isMember() {
        return view.contains(self) && !isJoining;
    }

    /// Whether a member is in the view and not accused.
    @NonEvent
    public boolean isThere(int member) {
        return view.contains(member) && !hearsay.isAccused(member);
    }

    /// Whether a member that is not in the view is about to be in the next one.
    @NonEvent
    public boolean isReturning(int member) {
        return hearsay.isJoining(member);
    }

    private NodeId name(int member) {
        return all.get(member).host().id();
    }

    private List<NodeId> names(IntStream members) {
        return members.mapToObj(this::name).toList();
    }

    // Protocol rounds.

    /// Starts the protocol.
    @NonEvent
    public void begin() {
        watch();
        if (host().isUp() && settings.round().isPositive()) {
            awaitRound(Math.ceilDiv(host().clock().counted(), settings.round().toNanos()));
        }
    }

    private Timer after(long nanos, Runnable call) {
        return whileUp(nanos, Turn.TIMER.of(new PartitionId(self)), call);
    }

    private void awaitRound(long round) {
        long wait = round * settings.round().toNanos() - host().clock().counted();
        after(Math.max(0, wait), () -> this.round(round));
    }

    /// Runs one round: accuses silent members, installs a decided view, votes, and probes again.
    public void round(long round) {
        long now = Math.max(round, host().clock().counted() / settings.round().toNanos());
        current = now;
        awaitRound(now + 1);
        gossip.turn(now);
        judge(now);
        hearsay.decided(now, settings.finalise()).ifPresent(change -> install(view.next(change)));
        look(now);
        ask(now);
    }

    private void judge(long round) {
        for (int i = 0; i < watched.length && hasAsked; i++) {
            missed[i] = answered[i] ? 0 : missed[i] + 1;
            if (missed[i] >= settings.misses() && view.contains(self) && !coversUp(watched[i])) {
                accuse(watched[i], round);
            }
        }
    }

    private boolean coversUp(int member) {
        boolean covers = covered.contains(member);
        if (covers) {
            coversUp.run();
        }
        return covers;
    }

    private void accuse(int member, long round) {
        boolean isFirst = true;
        for (int ring = 0; ring < rings.count(); ring++) {
            if (rings.watched(ring, self, view) != member || hearsay.isDisabled(member, ring)) {
                continue;
            }
            var standing = hearsay.accusation(member, ring);
            if (standing.isPresent()) {
                gossip.add(standing.get(), round);
            } else {
                if (isFirst) {
                    Kronos.observe(new MemberAccused(host().id(), name(member)));
                }
                isFirst = false;
                hear(new Accusation(member, self, ring, hearsay.note(member), round), round);
            }
            if (settings.cut().isEmpty()) {
                return;
            }
        }
    }

    private void look(long round) {
        int gone = hearsay.lost(round, settings.rebuttal()).size();
        boolean isAlone = isMember() && 2 * (view.size() - gone) <= view.size();
        if (isAlone != isCutOff) {
            isCutOff = isAlone;
            hearers.forEach(hearer -> hearer.cutOff(isAlone));
        }
        if (round % settings.check() == 0
                && view.contains(self)
                && view.committee(settings.committee()).contains(self)) {
            var wanted = lie.map(this::lie).orElse(hearsay.wanted(round, settings.rebuttal()));
            if (!wanted.isNone()) {
                hear(new Vote(self, view.number(), round, wanted), round);
            }
        }
    }

    /// Returns a dishonest proposal, which removes the first healthy other member.
    private ViewChange lie(Runnable takesEffect) {
        takesEffect.run();
        return new ViewChange(
                view.members().filter(it -> it != self && isThere(it)).limit(1).boxed().toList(),
                List.of());
    }

    private void ask(long round) {
        if (!isObserver && !isMember()) {
            gossip.add(new Join(self, note), round);
        }
        hasAsked = true;
        Arrays.fill(answered, false);
        var question = new Question(self, round, view, gossip.told());
        for (int member : watched) {
            send(all.get(member), question);
        }
    }

    // Message handling.

    @Override
    protected void handle(Message message) {
        switch (message) {
            case Question(var from, var round, var theirs, var news) -> {
                hear(theirs, news);
                send(all.get(from), new Answer(self, round, view, gossip.told()));
            }
            case Answer(var from, var round, var theirs, var news) -> {
                for (int i = 0; i < watched.length; i++) {
                    answered[i] |= watched[i] == from && round == current;
                }
                hear(theirs, news);
            }
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void hear(MembershipView theirs, List<MembershipGossip> news) {
        if (theirs != view && theirs.isAfter(view)) {
            install(theirs);
        }
        for (var item : news) {
            hear(item, current);
        }
    }

    private void hear(MembershipGossip news, long round) {
        int member = news.member();
        if (news instanceof Accusation accusation && member == self) {
            contradict(accusation, round);
            return;
        }
        if (news instanceof Accusation && coversUp(member)) {
            return;
        }
        boolean wasThere = isThere(member);
        if (hearsay.hear(news)) {
            gossip.add(news, round);
            boolean isThere = isThere(member);
            if (isThere != wasThere) {
                hearers.forEach(hearer -> hearer.accused(member, !isThere));
            }
        }
    }

    /// Rebuts an accusation against this member. That also disables the accuser's ring for it until
    /// the next view, up to `tolerance` rings.
    private void contradict(Accusation said, long round) {
        if (!isMember()) {
            return;
        }
        if (said.note() < note) {
            gossip.add(new Note(self, note, disabled), round);
            return;
        }
        note = said.note() + 1;
        if (Long.bitCount(disabled) < settings.tolerance()) {
            disabled |= 1L << said.ring();
        }
        Kronos.observe(new AccusationRebutted(host().id(), name(said.by())));
        hear(new Note(self, note, disabled), round);
    }

    // View changes.

    /// Installs a new view.
    @NonEvent
    public void install(MembershipView next) {
        var before = view;
        view = next;
        disabled = 0;
        if (!isJoining && before.contains(self) && !next.contains(self)) {
            note++;
        }
        isJoining &=
                next.change().joined().stream().noneMatch(it -> it.equals(new Join(self, note)));
        hearsay.follow(next);
        watch();
        Kronos.observe(
                new ViewInstalled(
                        host().id(),
                        next.number(),
                        next.size(),
                        names(next.change().left().stream().mapToInt(it -> it)),
                        names(next.change().joined().stream().mapToInt(Join::member))));
        stable.ifPresent(Timer::cancel);
        stable =
                Optional.of(
                        after(settings.stability().toNanos(), () -> this.settled(next.number())));
        hearers.forEach(hearer -> hearer.installed(before, next, isMember()));
    }

    /// Records that the view has become stable.
    public void settled(long number) {
        Kronos.observe(new ViewStable(host().id(), number));
    }

    /// Applies a scripted membership change.
    ///
    /// @param left the members to remove; non-members are ignored
    public void change(List<Integer> left, List<Integer> joined) {
        var wanted =
                new ViewChange(
                        left.stream().filter(view::contains).toList(),
                        joined.stream()
                                .filter(member -> !view.contains(member))
                                .map(member -> new Join(member, all.get(member).note))
                                .toList());
        if (!wanted.isNone()) {
            install(view.next(wanted));
        }
    }

    private void watch() {
        watched =
                IntStream.range(0, rings.count())
                        .map(ring -> rings.watched(ring, self, view))
                        .filter(member -> member >= 0)
                        .distinct()
                        .toArray();
        missed = new int[watched.length];
        answered = new boolean[watched.length];
        hasAsked = false;
    }

    // Byzantine faults.

    @Override
    @NonEvent
    public Runnable lie(int times, Runnable takesEffect) {
        lie = Optional.of(takesEffect);
        return this::voteRightly;
    }

    private void voteRightly() {
        lie = Optional.empty();
    }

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
        hearsay.forget();
        gossip.forget();
    }

    /// A restarted member rejoins with a higher note number than it has ever used.
    @Override
    @NonEvent
    public void nodeRestarted() {
        note = (long) host().incarnation() << Integer.SIZE;
        isJoining = !isObserver;
        begin();
    }
}
