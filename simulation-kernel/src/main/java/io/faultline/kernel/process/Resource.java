package io.faultline.kernel.process;

import io.faultline.kernel.RunningEvent;
import io.faultline.kernel.SimTime;

/// So many places that events take and give back: tellers, recovery slots, connections of a pool.
///
/// ```java
/// var tellers = new Resource("tellers", 3);
/// tellers.acquire();
/// Kronos.blockingSleep(service);
/// tellers.release();
/// ```
///
/// Served by priority, and in the order of coming among equals, without overtaking: an event that
/// wants many keeps those behind it waiting, and is therefore never passed over for ever.
///
/// The places of a resource made by [#preemptible] can be taken away by [#preempt].
public final class Resource {

    private static final ResourceRequest ONE = new ResourceRequest(1, 0, null);

    private final Place place;
    private final Line<ResourceRequest> line;
    private final TimeAverage busy;
    private final ResourceHolders holders;
    private int capacity;

    private String aPlace;

    /// The greatest capacity so far: what may be asked for.
    private int most;

    /// The capacity over time; null while it has been the same.
    private TimeAverage capacities;

    /// @param name for people, who read `waits for 1 of 3 tellers`
    /// @param capacity how many places there are; 1 or more
    /// @throws IllegalStateException outside a run
    public Resource(String name, int capacity) {
        this(name, capacity, false);
    }

    private Resource(String name, int capacity, boolean preemptible) {
        this.place = new Place("Resource", name);
        if (capacity < 1) {
            throw new IllegalArgumentException(
                    "the capacity of " + name + " must be at least 1; got " + capacity);
        }
        this.line = new Line<>(place);
        this.capacity = capacity;
        this.most = capacity;
        this.busy = new TimeAverage(place.now(), 0);
        this.holders = preemptible ? new ResourceHolders(this) : null;
    }

    /// A resource whose places can be taken away from those that are less urgent. It keeps books of
    /// who has them.
    public static Resource preemptible(String name, int capacity) {
        return new Resource(name, capacity, true);
    }

    /// Takes one place; waits until it is free.
    public void acquire() {
        acquire(1);
    }

    /// Takes `places`; waits until so many are free.
    public void acquire(int places) {
        acquire(places, Place.FOREVER);
    }

    /// Takes `places` if so many are free within a time, and it is this one's turn.
    ///
    /// @param nanos how long to wait at most; zero or more. With 0 it takes them now or not at all
    /// @return whether it has taken them; if not, it has taken none
    public boolean acquire(int places, long nanos) {
        return acquire(places, nanos, 0);
    }

    /// As [#acquire(int, long)], ahead of all that are less urgent.
    ///
    /// @param priority lower goes first, be it negative; 0 is that of those who do not say
    public boolean acquire(int places, long nanos, int priority) {
        check(places);
        place.arrive("Resource.acquire", nanos);
        var claim = claim(places, priority);
        if (takeNow(claim)) {
            return true;
        }
        if (nanos == 0) {
            line.turnAway();
            return false;
        }
        try {
            var what = what(places);
            return line.await(line.enter(what, claim, priority), nanos) != null;
        } finally {
            serve(); // Without this one at the head, the next may fit.
        }
    }

    /// As [#acquire(int, long, int)], and takes the places away from events that are less urgent if
    /// that is what it needs: from the least urgent first, and from the last that came among
    /// equals. An event that loses its places is interrupted where it waits, with a [Preemption] as
    /// the reason. It gives back in vain what it has lost, so it can do so in `finally`.
    ///
    /// If the less urgent have too few, none loses any, and this one waits in line.
    ///
    /// @throws IllegalStateException if the resource is not [#preemptible]
    public boolean preempt(int places, long nanos, int priority) {
        if (holders == null) {
            throw new IllegalStateException(
                    "%s is not preemptible; create it with Resource.preemptible".formatted(place));
        }
        check(places);
        place.arrive("Resource.preempt", nanos);
        if (isNext(priority) && places > free()) {
            occupy(-holders.preempt(places - free(), priority));
        }
        boolean taken = acquire(places, nanos, priority);
        serve(); // Those who lost places may have lost more than it takes.
        return taken;
    }

    /// Places, to wait for together with other things; when they come, they are taken.
    public Awaited<Integer> acquiring(int places) {
        check(places);
        return new QueuedAwaited<>(line, what(places)) {
            @Override
            ResourceRequest item() {
                return claim(places, 0);
            }

            @Override
            boolean comesAtOnce() {
                place.arrive("Resource.acquiring");
                if (takeNow(item())) {
                    complete(places);
                }
                return isHere();
            }

            @Override
            void leave() {
                super.leave();
                serve();
            }

            @Override
            Integer value(ResourceRequest claim) {
                return claim.units();
            }
        };
    }

    /// Gives one place back.
    public void release() {
        release(1);
    }

    /// Gives `places` back. Who gives back need not be who took.
    ///
    /// @throws IllegalStateException if fewer are taken
    public void release(int places) {
        if (places < 1) {
            throw new IllegalArgumentException(
                    "cannot release %s of %s: the amount must be at least 1"
                            .formatted(places, place));
        }
        var by = holders == null ? null : place.runningEvent();
        place.act("Resource.release", () -> releaseNow(places, by));
    }

    /// Ends every wait of an entity's events here with a
    /// [java.util.concurrent.CancellationException]. The places that it has taken stay taken.
    ///
    /// @return how many there were
    public int cancel(Object entity) {
        place.arrive("Resource.cancel");
        int ended = line.cancel(entity);
        serve();
        return ended;
    }

    /// How many places there are.
    public int capacity() {
        return capacity;
    }

    /// Changes how many places there are: a shift ends, a machine is added. If more are taken than
    /// are left, none loses any, and none is free until enough have been given back.
    ///
    /// @param capacity 0 or more
    public void setCapacity(int capacity) {
        if (capacity < 0) {
            throw new IllegalArgumentException(
                    "the capacity of %s must not be negative; got %s".formatted(place, capacity));
        }
        place.act("Resource.setCapacity", () -> setCapacityNow(capacity));
    }

    /// How many places are taken.
    public int inUse() {
        place.catchUp();
        return taken();
    }

    /// How many places are free, even if an event waits for more.
    public int available() {
        place.catchUp();
        return free();
    }

    /// How many events wait.
    public int waiting() {
        place.catchUp();
        return line.length();
    }

    /// What fraction of the places was taken, averaged over time: from 0 to 1, and more where
    /// capacity was taken away while it was in use. Not a number if there was none.
    public double utilisation() {
        place.catchUp();
        double places = capacities == null ? capacity : capacities.mean(place.now());
        return busy.mean(place.now()) / places;
    }

    /// How those fared who came for places.
    public QueueStatistics queue() {
        place.catchUp();
        return line.statistics();
    }

    /// Begins all statistics anew, at the end of a warm-up say. A wait that is going on counts
    /// whole when it ends.
    public void resetStatistics() {
        place.catchUp();
        busy.restart(place.now());
        capacities = null;
        line.resetStatistics();
    }

    private void check(int places) {
        if (places < 1 || places > most) {
            throw new IllegalArgumentException(
                    "cannot acquire %s of %s: the amount must be between 1 and %s"
                            .formatted(places, place, most));
        }
    }

    private ResourceRequest claim(int places, int priority) {
        if (holders != null) {
            return new ResourceRequest(places, priority, place.runningEvent());
        }
        return places == 1 && priority == 0 ? ONE : new ResourceRequest(places, priority, null);
    }

    /// What an event waits for; of the commonest case there is one text for all.
    private String what(int places) {
        if (places > 1) {
            return places + " of " + capacity + " " + place;
        }
        if (aPlace == null) {
            aPlace = "1 of " + capacity + " " + place;
        }
        return aPlace;
    }

    private int taken() {
        return (int) busy.value();
    }

    private int free() {
        return capacity - taken();
    }

    /// Whether one that comes now has none ahead of it.
    private boolean isNext(int priority) {
        var first = line.first();
        return first == null || first.priority > priority;
    }

    private boolean takeNow(ResourceRequest claim) {
        if (!isNext(claim.priority()) || claim.units() > free()) {
            return false;
        }
        give(claim);
        line.passAtOnce();
        return true;
    }

    private void releaseNow(int places, RunningEvent by) {
        int back = holders == null ? places : holders.releaseUnits(by, places);
        if (back > taken()) {
            throw new IllegalStateException(
                    "cannot release %s of %s: only %s of %s taken"
                            .formatted(places, place, taken(), capacity));
        }
        occupy(-back);
        serve();
    }

    private void setCapacityNow(int capacity) {
        if (capacities == null) {
            capacities = new TimeAverage(busy.since(), this.capacity);
        }
        capacities.set(place.now(), capacity);
        this.capacity = capacity;
        aPlace = null;
        most = Math.max(most, capacity);
        serve();
    }

    private void give(ResourceRequest claim) {
        occupy(claim.units());
        if (holders != null) {
            holders.addHolder(claim, new SimTime(place.now()));
        }
    }

    private void occupy(int places) {
        busy.set(place.now(), taken() + places);
    }

    private void serve() {
        for (var next = line.first();
                next != null && next.item.units() <= free();
                next = line.first()) {
            give(next.item);
            line.go(next);
        }
    }

    @Override
    public String toString() {
        return place
                + " ("
                + taken()
                + " of "
                + capacity
                + " taken, "
                + line.length()
                + " waiting)";
    }
}
