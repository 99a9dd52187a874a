package io.faultline.supervisor;

import java.util.LinkedHashMap;
import java.util.Map;

/// The simulated kernel's `futex(2)` wait queues: guest threads blocked on a word of memory, woken
/// in FIFO order.
final class Futexes {
    /// `FUTEX_BITSET_MATCH_ANY`.
    static final int BITSET_MATCH_ANY = -1;

    private final GuestScheduler scheduler;

    /// In the order in which they began to wait.
    private final Map<InterceptedCall, Waiter> waiters = new LinkedHashMap<>();

    private long unlockCount;

    private record Waiter(AddressSpace.Word word, int bitset) {}

    Futexes(GuestScheduler scheduler) {
        this.scheduler = scheduler;
    }

    void enqueue(InterceptedCall call, AddressSpace.Word word, int bits) {
        waiters.put(call, new Waiter(word, bits));
    }

    /// Counts the releases of priority-inheriting futexes. Their waiters try again after each.
    long unlockCount() {
        return unlockCount;
    }

    void recordUnlock() {
        unlockCount++;
        scheduler.recheckBlockedCalls();
    }

    void cancel(InterceptedCall call) {
        waiters.remove(call);
    }

    /// @return how many threads it has woken
    int wake(AddressSpace.Word word, long limit, int bits) {
        int woken = 0;
        for (var each = waiters.entrySet().iterator(); woken < limit && each.hasNext(); ) {
            var entry = each.next();
            var waiter = entry.getValue();
            if (waiter.word.offset() == word.offset()
                    && waiter.word.mappedObject() == word.mappedObject()
                    && (waiter.bitset & bits) != 0) {
                each.remove();
                scheduler.completeBlockedCall(entry.getKey(), 0);
                woken++;
            }
        }
        return woken;
    }
}
