package io.faultline.model.entity;

import java.util.Optional;

/// Counts the messages, timers and log lines of entities. It ends a run in which they keep virtual
/// time from passing or multiply, and knows who was active when memory ran out.
final class ActionCounter {
    /// Of one entity at one instant, and of all entities in flight.
    private static final int MAX_ACTIONS = 1_000_000;

    /// In addition, each entity may address each other one several times.
    private static final int MAX_ACTIONS_PER_PEER = 20;

    /// Reading the stack costs about as much as twenty messages. A prime sees each action of a
    /// cycle.
    private static final int SAMPLING_INTERVAL = 16_381;

    /// An action of Faultline's own, such as the timeout of an RPC, has no line of the user. The
    /// error then waits for this many further actions at most.
    private static final int MAX_ACTIONS_WITHOUT_LINE = 100;

    /// In addition, a collection may grow once at each entity.
    private static final int MAX_GROWING_MESSAGES = 10_000;

    private final long[] instants;
    private final int[] counts;
    private final int maxAtOneInstant;
    private final long maxInFlight;

    /// The first sample comes early, so that a run with a low limit of events has one.
    private int untilSample = SAMPLING_INTERVAL / 4;

    private Runnable onSample = () -> {};
    private boolean isStorm;
    private int lastItems;
    private int growingMessages;
    private int actionsWithoutLine;
    private EntityHost sampledHost;
    private Throwable sampledStack;

    ActionCounter(int hosts) {
        instants = new long[hosts];
        counts = new int[hosts];
        maxAtOneInstant = MAX_ACTIONS + MAX_ACTIONS_PER_PEER * hosts;
        maxInFlight = MAX_ACTIONS + (long) MAX_ACTIONS_PER_PEER * hosts * hosts;
    }

    void onSample(Runnable check) {
        onSample = check;
    }

    void count(EntityHost host) {
        int position = host.position();
        long now = host.deployment().now();
        if (instants[position] != now) {
            instants[position] = now;
            counts[position] = 0;
        }
        if (--untilSample == 0) {
            untilSample = SAMPLING_INTERVAL;
            var stack = new Throwable();
            if (sampledHost == null || UserException.lineIn(stack.getStackTrace()).isPresent()) {
                noteActivity(host, stack);
            }
            isStorm = host.deployment().simulation().pending() > maxInFlight;
            onSample.run();
        }
        if (++counts[position] > maxAtOneInstant) {
            refuse(
                    "%s has sent, scheduled, worked or logged %s times while no time passed, last"
                            + " in %s; end the loop, or give it a delay",
                    host, maxAtOneInstant);
        } else if (isStorm) {
            refuse(
                    "%s adds to a storm of more than %s pending messages and timers in %s; let each"
                            + " cause at most one more on average",
                    host, maxInFlight);
        }
    }

    /// Counts the consecutive messages that each carry more items than the previous one.
    void countItems(EntityHost host, int items) {
        growingMessages = items > lastItems ? growingMessages + 1 : 0;
        lastItems = items;
        if (growingMessages > MAX_GROWING_MESSAGES + counts.length) {
            refuse(
                    "%s sends a collection that has grown in each of the last %s messages, in %s;"
                            + " send only what is new",
                    host, growingMessages);
        }
    }

    private void refuse(String format, EntityHost host, long limit) {
        var line = UserException.lineIn(new Throwable().getStackTrace());
        if (line.isPresent() || ++actionsWithoutLine > MAX_ACTIONS_WITHOUT_LINE) {
            throw new EntityRuleError(
                    format.formatted(host, limit, line.orElse(UserException.UNKNOWN_LINE)));
        }
    }

    /// @param stack has the line of the entity
    void noteActivity(EntityHost host, Throwable stack) {
        sampledHost = host;
        sampledStack = stack;
    }

    /// An entity and a line that were recently active, as in `node1 in Node.java:12`.
    Optional<String> recentActivity() {
        if (sampledHost == null) {
            return Optional.empty();
        }
        return Optional.of(
                sampledHost
                        + " in "
                        + UserException.lineIn(sampledStack.getStackTrace())
                                .orElse(UserException.UNKNOWN_LINE));
    }
}
