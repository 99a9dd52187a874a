package io.faultline.scenario.guidance;

import java.util.List;
import java.util.stream.Stream;

/// One fault at one kind of call, or the restart of one service.
public record Trial(Action action, Route route) {
    static Trial restartOf(String host) {
        return new Trial(Action.RESTART, Route.of(host));
    }

    Trial inChaos() {
        return new Trial(action.inChaos(), route);
    }

    /// In the order in which a search tries them.
    public enum Action {
        RESTART,
        /// Kills the caller at the first reply of the run, in a run of such trials only.
        KILL_AT_FIRST_START,
        // The other faults at the first occurrence of a call, each kind in separate runs.
        LOSE_REQUEST_AT_FIRST_START,
        LOSE_REPLY_AT_FIRST_START,
        CRASH_AT_FIRST_START,
        DELAY_AT_FIRST_START,
        ERROR_BEFORE_AT_FIRST_START,
        ERROR_AFTER_AT_FIRST_START,
        /// Kills a consumer once the broker regards a message as done: just after its
        /// acknowledgement, or its delivery. It shares the cell of another action.
        KILL_CONSUMER,
        /// [#ERROR_BEFORE] for long enough to exhaust a pool or a budget of retries. It follows
        /// once that has held, and shares its cell.
        LONG_ERRORS,
        LOSE_REPLY,
        LOSE_REQUEST,
        KILL_CALLER,
        /// Errors in a row, for calls that the callee never gets.
        ERROR_BEFORE,
        /// One error, for a write that the callee has served.
        ERROR_AFTER,
        DELAY_CALL,
        CRASH_CALLEE;

        /// Those that strike a call during chaos, and have a column in the table.
        public static List<Action> atCalls() {
            return List.of(values()).subList(LOSE_REPLY.ordinal(), values().length);
        }

        static List<Action> atFirstStart() {
            return Stream.of(values()).filter(Action::isAtFirstStart).toList();
        }

        /// The same fault during chaos, which names its column.
        Action inChaos() {
            return switch (this) {
                case KILL_AT_FIRST_START -> KILL_CALLER;
                case LOSE_REQUEST_AT_FIRST_START -> LOSE_REQUEST;
                case LOSE_REPLY_AT_FIRST_START -> LOSE_REPLY;
                case CRASH_AT_FIRST_START -> CRASH_CALLEE;
                case DELAY_AT_FIRST_START -> DELAY_CALL;
                case ERROR_BEFORE_AT_FIRST_START -> ERROR_BEFORE;
                case ERROR_AFTER_AT_FIRST_START -> ERROR_AFTER;
                default -> this;
            };
        }

        boolean isAtFirstStart() {
            return inChaos() != this;
        }

        boolean losesCall() {
            return this == LOSE_REPLY || this == LOSE_REQUEST;
        }

        boolean restarts() {
            return this == RESTART
                    || this == KILL_CONSUMER
                    || this == KILL_CALLER
                    || this == CRASH_CALLEE;
        }
    }
}
