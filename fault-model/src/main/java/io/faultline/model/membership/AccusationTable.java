package io.faultline.model.membership;

import io.faultline.model.membership.MembershipGossip.Accusation;
import io.faultline.model.membership.MembershipGossip.Join;
import io.faultline.model.membership.MembershipGossip.Note;
import io.faultline.model.membership.MembershipGossip.Vote;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One member's state in the Fireflies-style membership protocol: the accusations, rebuttals, join
/// requests and votes that it has heard. From these it derives the next view change.
///
/// An accusation counts only if the accuser monitors the accused in the current view, on a ring
/// that is not disabled. A rebuttal cancels the accusation, unless the next view is already
/// installed.
public final class AccusationTable {

    private final MonitoringRings rings;
    private final int committeeSize;
    private final Optional<Cut> removalThresholds;
    private final Map<Integer, Long> noteNumbers = new HashMap<>(); // looked up, never iterated
    private final Map<Integer, Long> disabledRingMasks =
            new HashMap<>(); // looked up, never iterated
    private final TreeMap<Integer, TreeMap<Integer, Accusation>> accusationsByMemberAndRing =
            new TreeMap<>();
    private final TreeMap<Integer, Join> joinRequests = new TreeMap<>();
    private final TreeMap<Long, Map<Integer, ViewChange>> votes = new TreeMap<>();
    private MembershipView view;

    /// @param committeeSize how many members vote on the next view
    /// @param removalThresholds how many accusations remove a member; one if empty
    public AccusationTable(
            MonitoringRings rings,
            int committeeSize,
            Optional<Cut> removalThresholds,
            MembershipView view) {
        this.rings = rings;
        this.committeeSize = committeeSize;
        this.removalThresholds = removalThresholds;
        this.view = view;
    }

    /// Applies a gossiped event.
    ///
    /// @return whether the event was new and should be forwarded
    public boolean apply(MembershipGossip news) {
        return switch (news) {
            case Accusation accusation -> recordAccusation(accusation);
            case Note(var member, var number, var rings) -> {
                if (!isNewerNote(member, number)) {
                    yield false;
                }
                noteNumbers.put(member, number);
                disabledRingMasks.put(member, rings);
                accusationsByMemberAndRing.remove(member);
                yield true;
            }
            case Join join -> {
                if (!isNewerNote(join.member(), join.note())) {
                    yield false;
                }
                noteNumbers.put(join.member(), join.note());
                accusationsByMemberAndRing.remove(join.member());
                joinRequests.put(join.member(), join);
                yield true;
            }
            case Vote(var member, var number, var round, var change) ->
                    number == view.number()
                            && view.committee(committeeSize).contains(member)
                            && votes.computeIfAbsent(round, _ -> new HashMap<>())
                                            .putIfAbsent(member, change)
                                    == null;
        };
    }

    private boolean isNewerNote(int member, long note) {
        return note > latestNoteNumber(member);
    }

    private boolean recordAccusation(Accusation said) {
        int member = said.member();
        boolean counts =
                view.contains(member)
                        && said.note() == latestNoteNumber(member)
                        && !isRingDisabledFor(member, said.ring())
                        && rings.monitoredMember(said.ring(), said.by(), view) == member
                        && view.contains(said.by());
        boolean isKnown =
                openAccusation(member, said.ring())
                        .filter(before -> before.round() <= said.round())
                        .isPresent();
        if (!counts || isKnown) {
            return false;
        }
        var all = accusationsByMemberAndRing.computeIfAbsent(member, _ -> new TreeMap<>());
        if (removalThresholds.isEmpty()) {
            all.clear();
        }
        all.put(said.ring(), said);
        return true;
    }

    /// The sequence number of a member's latest note or join request.
    public long latestNoteNumber(int member) {
        return noteNumbers.getOrDefault(member, 0L);
    }

    /// Whether a member cannot be accused on a ring.
    public boolean isRingDisabledFor(int member, int ring) {
        return (disabledRingMasks.getOrDefault(member, 0L) >> ring & 1) != 0;
    }

    /// Whether a member has an accusation that it has not rebutted.
    public boolean isAccused(int member) {
        return accusationsByMemberAndRing.containsKey(member);
    }

    /// Whether a member has asked to join the next view.
    public boolean isJoining(int member) {
        return joinRequests.containsKey(member);
    }

    /// The open accusation against a member on a ring; on any ring if one accusation suffices.
    public Optional<Accusation> openAccusation(int member, int ring) {
        var all = accusationsByMemberAndRing.get(member);
        if (all == null) {
            return Optional.empty();
        }
        return removalThresholds.isPresent()
                ? Optional.ofNullable(all.get(ring))
                : Optional.of(all.firstEntry().getValue());
    }

    /// The members whose accusations have gone unrebutted for `rebuttal` rounds.
    public List<Integer> unrebuttedMembers(long round, int rebuttal) {
        if (accusationsByMemberAndRing.isEmpty()) {
            return List.of();
        }
        var lost = new TreeMap<Integer, Integer>();
        accusationsByMemberAndRing.forEach((member, all) -> {
            boolean isOver =
                    all.values().stream().anyMatch(said -> said.round() + rebuttal <= round);
            if (isOver) {
                lost.put(member, all.size());
            }
        });
        return removalThresholds
                .map(it -> it.membersToRemove(lost))
                .orElse(List.copyOf(lost.keySet()));
    }

    /// The view change that this member proposes: remove the members with expired accusations, and
    /// add those that asked to join.
    public ViewChange proposedChange(long round, int rebuttal) {
        if (accusationsByMemberAndRing.isEmpty() && joinRequests.isEmpty()) {
            return ViewChange.NONE;
        }
        return new ViewChange(
                unrebuttedMembers(round, rebuttal), List.copyOf(joinRequests.values()));
    }

    /// The change for which a committee majority voted in one round, at least `finalise` rounds
    /// ago.
    public Optional<ViewChange> decidedChange(long round, int finalise) {
        int needed = view.committee(committeeSize).size() / 2 + 1;
        for (var ballot : votes.headMap(round - finalise, true).values()) {
            var counts = new HashMap<ViewChange, Integer>(); // looked up, never iterated
            for (var change : ballot.values()) {
                if (counts.merge(change, 1, Integer::sum) >= needed) {
                    return Optional.of(change);
                }
            }
        }
        return Optional.empty();
    }

    /// Moves to a new view, and drops the state that the view makes obsolete.
    public void installView(MembershipView next) {
        view = next;
        votes.clear();
        disabledRingMasks.clear();
        accusationsByMemberAndRing.keySet().removeIf(member -> !next.contains(member));
        for (var joiner : next.changeFromPrevious().joined()) {
            noteNumbers.merge(joiner.member(), joiner.note(), Math::max);
        }
        joinRequests
                .values()
                .removeIf(join ->
                        next.contains(join.member())
                                && next.changeFromPrevious().joined().contains(join));
    }

    /// Clears everything but the view, after a crash.
    public void clear() {
        noteNumbers.clear();
        accusationsByMemberAndRing.clear();
        joinRequests.clear();
        votes.clear();
        disabledRingMasks.clear();
    }
}
