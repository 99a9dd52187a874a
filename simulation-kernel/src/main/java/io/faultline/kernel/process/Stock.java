package io.faultline.kernel.process;

/// A quantity that is filled up and drawn from: a tank, an account, parts in a bin, of which one is
/// like the other.
///
/// ```java
/// var petrol = new Stock("petrol", 5_000, 1_000);
/// petrol.take(45);       // waits until there is so much
/// petrol.put(4_000);     // waits until there is room for it
/// ```
///
/// Amounts are whole numbers, so that what is taken and put back leaves nothing over: count in a
/// unit that is small enough, such as millilitres. Served in the order of coming, without
/// overtaking, as [Resource] is. Things that differ are for a [Store].
public final class Stock {

    private final Place place;
    private final Line<Long> putters;
    private final Line<Long> takers;
    private final long capacity;
    private final TimeAverage level;

    /// @param name for people, who read `waits for 45 of stock petrol`
    /// @param capacity how much there is room for; 1 or more, up to 2⁵³
    /// @param level how much is there to begin with
    /// @throws IllegalStateException outside a run
    public Stock(String name, long capacity, long level) {
        place = new Place("Stock", name);
        if (capacity < 1 || capacity > 1L << 53) {
            throw new IllegalArgumentException(
                    "the capacity of " + name + " must be between 1 and 2^53; got " + capacity);
        }
        if (level < 0 || level > capacity) {
            throw new IllegalArgumentException(
                    "the initial level of %s must be between 0 and %s; got %s"
                            .formatted(name, capacity, level));
        }
        putters = new Line<>(place);
        takers = new Line<>(place);
        this.capacity = capacity;
        this.level = new TimeAverage(place.now(), level);
    }

    /// Puts an amount in; waits until there is room for all of it.
    public void put(long amount) {
        put(amount, Place.FOREVER);
    }

    /// Puts an amount in if there is room for all of it within a time.
    ///
    /// @param nanos how long to wait at most; zero or more
    /// @return whether it is in; if not, nothing is
    public boolean put(long amount, long nanos) {
        return move(putters, amount, nanos, "put");
    }

    /// Takes an amount out; waits until there is so much.
    public void take(long amount) {
        take(amount, Place.FOREVER);
    }

    /// Takes an amount out if there is so much within a time.
    ///
    /// @param nanos how long to wait at most; zero or more
    /// @return whether it is out; if not, nothing is
    public boolean take(long amount, long nanos) {
        return move(takers, amount, nanos, "take");
    }

    /// Room for an amount, to wait for together with other things; when it comes, the amount is in.
    public Awaited<Long> putting(long amount) {
        return awaited(putters, amount, "put");
    }

    /// An amount, to wait for together with other things.
    public Awaited<Long> taking(long amount) {
        return awaited(takers, amount, "take");
    }

    /// Ends every wait of an entity's events here with a
    /// [java.util.concurrent.CancellationException].
    ///
    /// @return how many there were
    public int cancel(Object entity) {
        place.arrive("Stock.cancel");
        int ended = putters.cancel(entity) + takers.cancel(entity);
        serve();
        return ended;
    }

    public long capacity() {
        return capacity;
    }

    /// How much is in.
    public long level() {
        place.catchUp();
        return now();
    }

    /// How much was in, averaged over time.
    public double meanLevel() {
        place.catchUp();
        return level.mean(place.now());
    }

    /// How those fared who came to put.
    public QueueStatistics puts() {
        place.catchUp();
        return putters.statistics();
    }

    /// How those fared who came to take.
    public QueueStatistics takes() {
        place.catchUp();
        return takers.statistics();
    }

    /// Begins all statistics anew, at the end of a warm-up say. A wait that is going on counts
    /// whole when it ends.
    public void resetStatistics() {
        place.catchUp();
        level.restart(place.now());
        putters.resetStatistics();
        takers.resetStatistics();
    }

    private boolean move(Line<Long> line, long amount, long nanos, String verb) {
        check(amount, verb);
        place.arrive("Stock." + verb, nanos);
        if (moveNow(line, amount)) {
            return true;
        }
        if (nanos == 0) {
            line.turnAway();
            return false;
        }
        try {
            return line.await(what(line, amount), amount, nanos) != null;
        } finally {
            serve(); // Without this one at the head, the next may fit.
        }
    }

    private Awaited<Long> awaited(Line<Long> line, long amount, String verb) {
        check(amount, verb);
        return new AwaitedInLine<>(line, what(line, amount)) {
            @Override
            Long item() {
                return amount;
            }

            @Override
            boolean comesAtOnce() {
                place.arrive("Stock." + verb);
                if (moveNow(line, amount)) {
                    come(amount);
                }
                return isHere();
            }

            @Override
            void leave() {
                super.leave();
                serve();
            }

            @Override
            Long value(Long item) {
                return item;
            }
        };
    }

    private void check(long amount, String verb) {
        if (amount < 1 || amount > capacity) {
            throw new IllegalArgumentException(
                    "cannot %s %s: the amount for stock %s must be between 1 and %s"
                            .formatted(verb, amount, place, capacity));
        }
    }

    private String what(Line<Long> line, long amount) {
        return (line == putters ? "room for " : "") + amount + " of stock " + place;
    }

    private boolean moveNow(Line<Long> line, long amount) {
        if (line.first() != null || !fits(line, amount)) {
            return false;
        }
        change(line, amount);
        line.passAtOnce();
        serve();
        return true;
    }

    private boolean fits(Line<Long> line, long amount) {
        return amount <= (line == putters ? capacity - now() : now());
    }

    private void change(Line<Long> line, long amount) {
        level.set(place.now(), line == putters ? now() + amount : now() - amount);
    }

    /// Lets waiters go for as long as one of them fits.
    private void serve() {
        boolean served = true;
        while (served) {
            served = serveFirst(takers) || serveFirst(putters);
        }
    }

    private boolean serveFirst(Line<Long> line) {
        var first = line.first();
        if (first == null || !fits(line, first.item)) {
            return false;
        }
        change(line, first.item);
        line.go(first);
        return true;
    }

    private long now() {
        return (long) level.value();
    }

    @Override
    public String toString() {
        return "stock " + place + " (" + now() + " of " + capacity + ")";
    }
}
