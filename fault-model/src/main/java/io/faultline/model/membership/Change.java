package io.faultline.model.membership;

import java.util.List;

/// The difference between a membership view and its predecessor.
///
/// @param left the members that were removed, in ascending order
/// @param joined the members that are new or have restarted, in ascending order
public record Change(List<Integer> left, List<News.Join> joined) {

    public static final Change NONE = new Change(List.of(), List.of());

    public Change {
        left = List.copyOf(left);
        joined = List.copyOf(joined);
    }

    public boolean isNone() {
        return left.isEmpty() && joined.isEmpty();
    }
}
