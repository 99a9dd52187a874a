package io.faultline.model.entity;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/// A map from the [positions][EntityHost#position] of entities. A controller reads one for each
/// heartbeat, so it has no object for an entry that would have to be fetched from memory too.
final class PeerMap<V> {
    private static final int FIRST_CAPACITY = 8;
    private static final int FREE = -1;

    // Open addressing: at most half of the slots are taken, and their number is a power of two.
    private int[] positions = freeSlots(FIRST_CAPACITY);
    private Object[] values = new Object[FIRST_CAPACITY];
    private int taken;

    /// Null if it has no value.
    V get(int position) {
        return cast(values[slotOf(position)]);
    }

    /// @param value null removes the present one
    void put(int position, V value) {
        int slot = slotOf(position);
        values[slot] = value;
        if (positions[slot] == FREE) {
            positions[slot] = position;
            taken++;
            if (2 * taken > positions.length) {
                grow();
            }
        }
    }

    /// In no particular order.
    Stream<V> values() {
        return Arrays.stream(values).filter(Objects::nonNull).map(this::cast);
    }

    /// Neighbours in the scenario get neighbouring slots. The steps after a collision grow, so that
    /// they soon leave such a run of taken slots.
    private int slotOf(int position) {
        int mask = positions.length - 1;
        int slot = position & mask;
        for (int step = 1; positions[slot] != position && positions[slot] != FREE; step++) {
            slot = slot + step & mask;
        }
        return slot;
    }

    private void grow() {
        var oldPositions = positions;
        var oldValues = values;
        positions = freeSlots(2 * oldPositions.length);
        values = new Object[positions.length];
        taken = 0;
        for (int i = 0; i < oldValues.length; i++) {
            if (oldValues[i] != null) {
                put(oldPositions[i], cast(oldValues[i]));
            }
        }
    }

    private static int[] freeSlots(int count) {
        var slots = new int[count];
        Arrays.fill(slots, FREE);
        return slots;
    }

    @SuppressWarnings("unchecked") // Only put stores values.
    private V cast(Object value) {
        return (V) value;
    }
}
