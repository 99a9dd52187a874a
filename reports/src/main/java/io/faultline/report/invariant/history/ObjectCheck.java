package io.faultline.report.invariant.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides whether the client history of one object is linearizable. It tries the fast checks first
/// ([Zones] for registers, [ItemCounts] for collections), and then [searches][LinearizationSearch]
/// with a growing number of states until it has an answer or its step budget is spent.
final class ObjectCheck {

    private static final int FIRST_WIDTH = 16;
    private static final int GROWTH = 4;
    private static final long STEPS = 20_000_000;
    private static final long STEPS_PER_CALL = 2_000;

    /// A step on a collection takes about this many times as long as one on a register.
    private static final int COLLECTION_STEP = 4;

    private final int firstWidth;
    private final LinearizationSearch.Budget budget;
    private final Optional<Anomaly> anomaly;
    private boolean isDecided = true;

    ObjectCheck(ObjectHistory history) {
        this(
                history,
                FIRST_WIDTH,
                (STEPS + STEPS_PER_CALL * history.calls().size())
                        / (history.isCollection() ? COLLECTION_STEP : 1));
    }

    ObjectCheck(ObjectHistory history, int firstWidth, long steps) {
        this.firstWidth = firstWidth;
        budget = new LinearizationSearch.Budget(steps);
        anomaly =
                switch (history.type()) {
                    case REGISTER -> register(history);
                    case LOCK ->
                            sweep(
                                    history.calls(),
                                    history.calls(),
                                    () -> new LockModel(history.calls()));
                    case SET, QUEUE -> collection(history);
                    case LIST ->
                            sweep(
                                    history.calls(),
                                    history.calls(),
                                    () -> new ListModel(history.calls()));
                    case COPY, BANK, DATABASE ->
                            throw new IllegalArgumentException(
                                    "there is no model of a " + history.type());
                };
    }

    Optional<Anomaly> anomaly() {
        return anomaly;
    }

    boolean isDecided() {
        return isDecided || anomaly.isPresent();
    }

    private Optional<Anomaly> register(ObjectHistory history) {
        var zones = new Zones(history);
        var conflict = zones.firstConflict();
        if (conflict.isPresent() || zones.isComplete()) {
            return conflict;
        }
        var calls = RegisterModel.simplify(history.calls());
        return sweep(calls, history.calls(), () -> new RegisterModel(calls));
    }

    private Optional<Anomaly> collection(ObjectHistory history) {
        var counted = miscount(new ItemCounts(history));
        // Counting explains an anomaly best, but a sweep may find an earlier one.
        var calls = history.before(counted.map(Anomaly::entry).orElse(Call.NEVER)).calls();
        boolean isQueue = history.type() == ObjectHistory.Type.QUEUE;
        boolean isWhole = isQueue || calls.stream().anyMatch(Call::isSnapshot);
        var parts = new LinkedHashMap<String, List<Call>>();
        for (var call : calls) {
            parts.computeIfAbsent(isWhole ? "" : call.item(), _ -> new ArrayList<>()).add(call);
        }
        return parts.values().stream()
                .flatMap(part ->
                        sweep(part, part, () -> new CollectionModel(part, isQueue)).stream())
                .min(Comparator.comparingInt(Anomaly::entry))
                .or(() -> counted);
    }

    private static Optional<Anomaly> miscount(ItemCounts inventory) {
        var lost =
                inventory.losses().stream()
                        .limit(1)
                        .map(loss ->
                                explained(
                                        loss.read(),
                                        loss.first(),
                                        loss.count() == 1
                                                ? "the item is missing"
                                                : "%s items are missing%s"
                                                        .formatted(
                                                                loss.count(),
                                                                loss.openTakes() == 0
                                                                        ? ""
                                                                        : ", and takes without a"
                                                                              + " response explain"
                                                                              + " at most "
                                                                                + loss
                                                                                        .openTakes())));
        var duplicated =
                inventory.duplicates().stream()
                        .limit(1)
                        .map(it -> explained(it.read(), it.write(), it.describe()));
        return Stream.concat(lost, duplicated).min(Comparator.comparingInt(Anomaly::entry));
    }

    private static Anomaly explained(Call read, Call write, String reason) {
        return Anomaly.of(
                read,
                List.of(write),
                Anomaly.unordered(read, List.of(write)).sentence() + ": " + reason);
    }

    /// @param reported the same calls as the clients reported them
    private <S> Optional<Anomaly> sweep(
            List<Call> calls, List<Call> reported, Supplier<Model<S>> model) {
        for (int width = firstWidth; !budget.isSpent(); width *= GROWTH) {
            var restricted = new LinearizationSearch<>(model.get(), false, width, budget);
            var stuck = restricted.run(calls);
            if (stuck.isEmpty()) {
                return Optional.empty();
            }
            if (restricted.hasDropped()) {
                stuck =
                        new LinearizationSearch<>(
                                        model.get(), true, Math.max(1, width / FIRST_WIDTH), budget)
                                .run(calls);
            }
            if (stuck.isPresent() && !budget.isSpent()) {
                return stuck.map(call -> AnomalyExplainer.of(call, reported));
            }
        }
        isDecided = false;
        return Optional.empty();
    }
}
