package io.faultline.scenario.compare;

import io.faultline.scenario.compare.StoredTimeline.Event;

import java.util.List;

/// The first point at which two compared runs diverge, found by walking the event lists of their
/// HTML reports in step.
///
/// @param alike the number of identical events before the divergence
/// @param before the next few events of the base run; empty if it has ended
/// @param after the next few events of the new run
record FirstDivergence(int alike, List<Event> before, List<Event> after) {

    private static final int MOST = 4;

    /// Ignores the kinds of event that either report has truncated, since they prove no difference.
    static FirstDivergence of(StoredTimeline before, StoredTimeline after) {
        var one = common(before, after);
        var other = common(after, before);
        int alike = 0;
        while (alike < Math.min(one.size(), other.size())
                && one.get(alike).isLike(other.get(alike))) {
            alike++;
        }
        return new FirstDivergence(alike, next(one, alike), next(other, alike));
    }

    private static List<Event> common(StoredTimeline page, StoredTimeline other) {
        return page.events().stream()
                .filter(event ->
                        !page.leftOut().contains(event.pattern())
                                && !other.leftOut().contains(event.pattern()))
                .toList();
    }

    private static List<Event> next(List<Event> events, int from) {
        return events.subList(from, Math.min(from + MOST, events.size()));
    }

    /// Whether the runs never diverge.
    boolean isNone() {
        return before.isEmpty() && after.isEmpty();
    }
}
