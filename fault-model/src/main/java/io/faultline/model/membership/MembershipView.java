package io.faultline.model.membership;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A numbered, agreed set of group members, as in virtual synchrony. Each view is derived from its
/// predecessor by a [ViewChange].
///
/// The leader and the committee are functions of the sequence of views, so all members compute the
/// same ones without communication.
public final class MembershipView {

    private final long number;
    private final BitSet members;
    private final ViewChange changeFromPrevious;
    private final Map<LeaderOrder, Lead> leadersByOrder = new EnumMap<>(LeaderOrder.class);
    private List<Integer> committee = List.of();
    private MembershipView successor;

    /// The leader of a view.
    ///
    /// @param sinceViewNumber the first of the consecutive views that this member has led
    public record Lead(int member, long sinceViewNumber) {}

    private MembershipView(long number, BitSet members, ViewChange changeFromPrevious) {
        this.number = number;
        this.members = members;
        this.changeFromPrevious = changeFromPrevious;
    }

    /// Creates view 1, which contains the members 0 to `size - 1`.
    public static MembershipView first(int size) {
        var members = new BitSet(size);
        members.set(0, size);
        var first = new MembershipView(1, members, ViewChange.NONE);
        for (var order : LeaderOrder.values()) {
            first.leadersByOrder.put(order, new Lead(order.first(members, 1), 1));
        }
        return first;
    }

    /// Returns the successor view after a change. Removing a non-member has no effect.
    public MembershipView successor(ViewChange change) {
        if (successor == null || !successor.changeFromPrevious.equals(change)) {
            successor = createSuccessor(change);
        }
        return successor;
    }

    private MembershipView createSuccessor(ViewChange change) {
        var rest = (BitSet) members.clone();
        change.left().forEach(rest::clear);
        change.joined().forEach(joiner -> rest.set(joiner.member()));
        var changed = new MembershipView(number + 1, rest, change);
        leadersByOrder.forEach((order, before) -> {
            int first = order.first(rest, changed.number);
            boolean isNew = change.joined().stream().anyMatch(it -> it.member() == first);
            boolean goesOn = first == before.member() && !isNew;
            changed.leadersByOrder.put(order, goesOn ? before : new Lead(first, changed.number));
        });
        return changed;
    }

    /// The sequence number of this view, from 1.
    public long number() {
        return number;
    }

    /// The difference from the previous view.
    public ViewChange changeFromPrevious() {
        return changeFromPrevious;
    }

    public int size() {
        return members.cardinality();
    }

    public boolean contains(int member) {
        return members.get(member);
    }

    /// The members, in ascending order.
    public IntStream members() {
        return members.stream();
    }

    /// The members that are missing from another view, in ascending order.
    public IntStream membersNotIn(MembershipView other) {
        var rest = (BitSet) members.clone();
        rest.andNot(other.members);
        return rest.stream();
    }

    /// The leader under an order; its member is -1 if the view is empty.
    public Lead leader(LeaderOrder order) {
        return leadersByOrder.get(order);
    }

    /// Returns the voting committee: up to `most` members, those with the smallest hashes of their
    /// index and the view number.
    public List<Integer> committee(int most) {
        if (committee.size() != Math.min(most, size())) {
            var all = new ArrayList<Integer>(size());
            members().forEach(all::add);
            all.sort(
                    Comparator.<Integer>comparingLong(
                                    member -> Hash.of(number, member) ^ Long.MIN_VALUE)
                            .thenComparing(Comparator.naturalOrder()));
            committee =
                    Collections.unmodifiableList(
                            new ArrayList<>(all.subList(0, Math.min(most, all.size()))));
        }
        return committee;
    }

    /// Whether this view supersedes another. The higher number wins; between conflicting views of
    /// one number, the larger wins, and then the one with the lower members.
    public boolean supersedes(MembershipView other) {
        if (number != other.number || members.equals(other.members)) {
            return number > other.number;
        }
        if (size() != other.size()) {
            return size() > other.size();
        }
        var differing = (BitSet) members.clone();
        differing.xor(other.members);
        return members.get(differing.nextSetBit(0));
    }

    @Override
    public String toString() {
        return "view " + number + " " + members;
    }
}
