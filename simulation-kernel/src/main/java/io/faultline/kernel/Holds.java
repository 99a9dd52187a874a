package io.faultline.kernel;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The [Hold]s that last, by the owner of the entities that each concerns. So the cost of an event
/// does not grow with the holds of other owners.
final class Holds {
    private final List<Index> indexes = new ArrayList<>();
    private long added;
    private int count;
    private int heldEvents;

    /// @param byOwner is looked up, never iterated
    private record Index(Function<Object, ?> ownerOf, Map<Object, List<Hold>> byOwner) {}

    boolean isEmpty() {
        return count == 0;
    }

    int heldEvents() {
        return heldEvents;
    }

    void add(Hold hold) {
        hold.number = added++;
        count++;
        byOwner(hold).computeIfAbsent(hold.owner, _ -> new ArrayList<>(1)).add(hold);
    }

    /// @return false if it was removed before
    boolean remove(Hold hold) {
        var holds = byOwner(hold).get(hold.owner);
        if (holds == null || !holds.remove(hold)) {
            return false;
        }
        count--;
        heldEvents -= hold.size();
        return true;
    }

    private Map<Object, List<Hold>> byOwner(Hold hold) {
        for (var index : indexes) {
            if (index.ownerOf == hold.ownerOf) {
                return index.byOwner;
            }
        }
        indexes.add(new Index(hold.ownerOf, new IdentityHashMap<>()));
        return indexes.getLast().byOwner;
    }

    /// Gives an event to the oldest hold that concerns it.
    ///
    /// @return false if there is none
    boolean keep(PostedEvent event) {
        var entity = event.entity();
        if (entity == null) {
            return false;
        }
        Hold oldest = null;
        for (var index : indexes) {
            for (var hold : index.byOwner.getOrDefault(index.ownerOf.apply(entity), List.of())) {
                if ((oldest == null || hold.number < oldest.number) && hold.concerns(entity)) {
                    oldest = hold;
                }
            }
        }
        if (oldest != null) {
            oldest.keep(event);
            heldEvents++;
        }
        return oldest != null;
    }
}
