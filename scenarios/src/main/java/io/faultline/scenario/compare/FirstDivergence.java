package io.faultline.scenario.compare;

import io.faultline.scenario.compare.StoredTimeline.Event;

import java.util.List;

/// The first point at which two compared runs diverge, found by walking the event lists of their
/// HTML reports in step.
///
/// @param commonPrefixLength the number of identical events before the divergence
/// @param baseEvents the next few events of the base run; empty if it has ended
/// @param newEvents the next few events of the new run
record FirstDivergence(int commonPrefixLength, List<Event> baseEvents, List<Event> newEvents) {

    private static final int MAX_EVENTS = 4;

    /// Ignores the kinds of event that either report has truncated, since they prove no difference.
    static FirstDivergence of(StoredTimeline before, StoredTimeline after) {
        var one = comparableEvents(before, after);
        var other = comparableEvents(after, before);
        int alike = 0;
        while (alike < Math.min(one.size(), other.size())
                && one.get(alike).matches(other.get(alike))) {
            alike++;
        }
        return new FirstDivergence(alike, nextEvents(one, alike), nextEvents(other, alike));
    }

    private static List<Event> comparableEvents(StoredTimeline page, StoredTimeline other) {
        return page.events().stream()
                .filter(event ->
                        !page.truncatedPatterns().contains(event.textWithoutNumbers())
                                && !other.truncatedPatterns().contains(event.textWithoutNumbers()))
                .toList();
    }

    private static List<Event> nextEvents(List<Event> events, int from) {
        return events.subList(from, Math.min(from + MAX_EVENTS, events.size()));
    }

    /// Whether the runs never diverge.
    boolean isIdentical() {
        return baseEvents.isEmpty() && newEvents.isEmpty();
    }
}
