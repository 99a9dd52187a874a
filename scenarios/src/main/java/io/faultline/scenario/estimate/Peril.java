package io.faultline.scenario.estimate;

import io.faultline.scenario.Scenario;

import java.util.regex.Pattern;

/// What may happen to a system, in truth, and how many steps lead there: each is one more partition
/// that is unavailable at the same time.
///
/// @param name as on the command line
/// @param steps the number of steps, the last of which is the event itself
/// @param isQuorumLoss whether it has happened only when no majority is left that can exchange
///   messages, and not when so many are unavailable
public record Peril(String name, int steps, boolean isQuorumLoss) {

    private static final String QUORUM_LOSS = "quorum-loss";
    private static final Pattern DOWN = Pattern.compile("([1-9][0-9]{0,6})-down");

    /// What a step towards the event is called, from 1 on.
    public String step(int step) {
        return step == steps ? name : step + " down";
    }

    /// Reads the name of an event.
    ///
    /// @throws IllegalArgumentException if a scenario has no such event
    public static Peril of(String name, Scenario scenario) {
        int partitions = scenario.topology().partitions();
        if (partitions == 0) {
            throw new IllegalArgumentException(
                    "estimate requires shards, but %s defines none".formatted(scenario.name()));
        }
        if (name.equals(QUORUM_LOSS)) {
            return new Peril(name, partitions - partitions / 2, true);
        }
        var down = DOWN.matcher(name);
        if (!down.matches()) {
            throw new IllegalArgumentException(
                    "unknown event '%s'; known: %s, and N-down such as 3-down"
                            .formatted(name, QUORUM_LOSS));
        }
        int steps = Integer.parseInt(down.group(1));
        if (steps > partitions) {
            throw new IllegalArgumentException(
                    "%s cannot happen, because topology.partitions is %s; choose a smaller number"
                            .formatted(name, partitions));
        }
        return new Peril(name, steps, false);
    }
}
