package io.faultline.report.invariant.history;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the clients of a database saw, in a form that shares nothing with the checks.
record TransactionHistory(List<Attempt> attempts) {

    enum Answer {
        COMMITTED,
        REFUSED,
        UNKNOWN
    }

    /// @param item 0 for a read
    /// @param readResult the result of a read
    record Step(int key, int item, List<Integer> readResult) {

        Step(int key, int item) {
            this(key, item, new ArrayList<>());
        }

        boolean isRead() {
            return item == 0;
        }

        @Override
        public String toString() {
            return isRead() ? "read k" + key : "append k" + key + " " + item;
        }
    }

    /// @param begin the time of the invocation, which differs from all other times
    /// @param end the time at which the client got its answer or gave up
    record Attempt(List<Step> steps, Answer answer, int begin, int end) {

        List<Step> reads() {
            return steps.stream().filter(Step::isRead).toList();
        }

        List<Step> appends() {
            return steps.stream().filter(step -> !step.isRead()).toList();
        }
    }

    /// The reads whose results a client received.
    List<Step> reads() {
        return attempts.stream()
                .filter(it -> it.answer == Answer.COMMITTED)
                .flatMap(it -> it.reads().stream())
                .toList();
    }

    /// Whether reads show all appends of each transaction that was acknowledged or partly read.
    boolean isFullyRead() {
        var seen =
                reads().stream().flatMap(it -> it.readResult.stream()).collect(Collectors.toSet());
        return attempts.stream()
                .allMatch(attempt -> {
                    var items = attempt.appends().stream().map(Step::item).toList();
                    return seen.containsAll(items)
                            || attempt.answer != Answer.COMMITTED
                                    && items.stream().noneMatch(seen::contains);
                });
    }

    /// In the notation of [Transcript].
    @Override
    public String toString() {
        var lines = new TreeMap<Integer, String>();
        for (var attempt : attempts) {
            var call = "call " + attempt.begin;
            var steps = attempt.steps.stream().map(Step::toString).toList();
            var results = attempt.reads().stream().map(it -> " " + it.readResult).toList();
            lines.put(attempt.begin, call + ": transaction d " + String.join(", ", steps));
            lines.put(
                    attempt.end,
                    switch (attempt.answer) {
                        case COMMITTED -> call + " returned" + String.join("", results);
                        case REFUSED -> call + " was refused";
                        case UNKNOWN -> call + " has no answer";
                    });
        }
        return String.join("; ", lines.values());
    }
}
