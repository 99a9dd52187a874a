package io.faultline.model.detector.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// One SWIM member's membership list: the latest known status and incarnation number of each
/// member.
///
/// An update with a higher incarnation number overrides an older one; at equal numbers, the worse
/// status wins. Source: Das, Gupta & Motivala, _SWIM: scalable weakly-consistent infection-style
/// process group membership protocol_, DSN 2002, section 4.2.
public final class MemberStatusTable {

    private final SwimStatus[] statuses;
    private final int[] incarnations;

    /// @param members the size of the group
    public MemberStatusTable(int members) {
        this.statuses = new SwimStatus[members];
        this.incarnations = new int[members];
        reset();
    }

    /// Resets every member to alive, at incarnation 0.
    public void reset() {
        Arrays.fill(statuses, SwimStatus.ALIVE);
        Arrays.fill(incarnations, 0);
    }

    public SwimStatus status(int member) {
        return statuses[member];
    }

    public int incarnation(int member) {
        return incarnations[member];
    }

    /// Applies a membership update.
    ///
    /// @return whether the update changed the list
    public boolean applyUpdate(MembershipUpdate word) {
        int member = word.member();
        var before = statuses[member];
        int newer = word.incarnation() - incarnations[member];
        boolean isNew =
                switch (word.standing()) {
                    case ALIVE -> newer > 0;
                    case SUSPECTED ->
                            before != SwimStatus.DEAD
                                    && (newer > 0 || newer == 0 && before == SwimStatus.ALIVE);
                    case DEAD -> before != SwimStatus.DEAD && newer >= 0;
                };
        if (isNew) {
            statuses[member] = word.standing();
            incarnations[member] = word.incarnation();
        }
        return isNew;
    }

    /// Returns an update for each entry that differs from the initial state.
    public List<MembershipUpdate> toUpdates(int by) {
        var words = new ArrayList<MembershipUpdate>();
        for (int member = 0; member < statuses.length; member++) {
            if (statuses[member] != SwimStatus.ALIVE || incarnations[member] > 0) {
                words.add(new MembershipUpdate(member, statuses[member], incarnations[member], by));
            }
        }
        return words;
    }

    /// Returns the other members that are not considered dead, in ascending order.
    public int[] otherLiveMembers(int self) {
        var others = new int[statuses.length];
        int count = 0;
        for (int member = 0; member < statuses.length; member++) {
            if (member != self && statuses[member] != SwimStatus.DEAD) {
                others[count++] = member;
            }
        }
        return Arrays.copyOf(others, count);
    }
}
