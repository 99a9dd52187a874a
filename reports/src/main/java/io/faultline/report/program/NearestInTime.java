package io.faultline.report.program;

import io.faultline.kernel.SimTime;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;

/// A bounded top-k collection that keeps the items closest in time to a given instant. Reports use
/// it to trim long lists to the entries around a failure.
final class NearestInTime<T> {

    private record Item<T>(long distanceNanos, int position, T value) {}

    private final Comparator<Item<T>> byDistance =
            Comparator.<Item<T>>comparingLong(Item::distanceNanos).thenComparingInt(Item::position);
    private final Queue<Item<T>> nearestItems = new PriorityQueue<>(byDistance.reversed());
    private final SimTime focusTime;
    private final int capacity;
    private int addedCount;

    NearestInTime(SimTime focusTime, int capacity) {
        this.focusTime = focusTime;
        this.capacity = capacity;
    }

    void add(SimTime time, T value) {
        addLazily(time, () -> value);
    }

    /// Computes the item only if it is kept.
    void addLazily(SimTime time, Supplier<T> value) {
        long distance = Math.abs(time.nanos() - focusTime.nanos());
        addedCount++;
        if (nearestItems.size() == capacity) {
            if (distance >= nearestItems.element().distanceNanos()) {
                return;
            }
            nearestItems.remove();
        }
        nearestItems.add(new Item<>(distance, addedCount, value.get()));
    }

    List<T> nearestFirst() {
        return nearestItems.stream().sorted(byDistance).map(Item::value).toList();
    }

    /// In the order in which they were added.
    List<T> inInsertionOrder() {
        return nearestItems.stream()
                .sorted(Comparator.comparingInt(Item::position))
                .map(Item::value)
                .toList();
    }

    int omittedCount() {
        return addedCount - nearestItems.size();
    }
}
