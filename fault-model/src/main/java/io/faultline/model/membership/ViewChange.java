package io.faultline.model.membership;

import java.util.List;

/// The difference between a membership view and its predecessor.
///
/// @param left the members that were removed, in ascending order
/// @param joined the members that are new or have restarted, in ascending order
public record ViewChange(List<Integer> left, List<MembershipGossip.Join> joined) {

    public static final ViewChange NONE = new ViewChange(List.of(), List.of());

    public ViewChange {
        left = List.copyOf(left);
        joined = List.copyOf(joined);
    }

    public boolean isEmpty() {
        return left.isEmpty() && joined.isEmpty();
    }
}
