package io.faultline.kernel.process;

/// A bounded quantity of a uniform good in a simulation, such as the contents of a tank, like
/// SimPy's `Container`. Taking blocks until enough is available, and putting blocks until there is
/// room.
///
/// ```java
/// var petrol = new Stock("petrol", 5_000, 1_000);
/// petrol.take(45);       // waits until 45 are available
/// petrol.put(4_000);     // waits until there is room for 4,000
/// ```
///
/// Amounts are integers, so there are no rounding errors; choose a small enough unit, such as
/// millilitres. Waiters are served in strict FIFO order, as by [Resource]. For distinguishable
/// items, use a [Store].
public final class Stock {

    private final Place place;
    private final Line<Long> waitingPuts;
    private final Line<Long> waitingTakes;
    private final long capacity;
    private final TimeAverage level;

    /// @param name appears in messages, as in `waits for 45 of stock petrol`
    /// @param capacity the maximum level; from 1 to 2⁵³
    /// @param level the initial level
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
        waitingPuts = new Line<>(place);
        waitingTakes = new Line<>(place);
        this.capacity = capacity;
        this.level = new TimeAverage(place.now(), level);
    }

    /// Puts an amount in; waits until there is room for all of it.
    public void put(long amount) {
        put(amount, Place.FOREVER);
    }

    /// Puts an amount in if there is room for all of it within a timeout.
    ///
    /// @param nanos the timeout; zero or more
    /// @return whether the amount was added; if not, the stock is unchanged
    public boolean put(long amount, long nanos) {
        return transfer(waitingPuts, amount, nanos, "put");
    }

    /// Takes an amount out; waits until all of it is available.
    public void take(long amount) {
        take(amount, Place.FOREVER);
    }

    /// Takes an amount out if all of it is available within a timeout.
    ///
    /// @param nanos the timeout; zero or more
    /// @return whether the amount was taken; if not, the stock is unchanged
    public boolean take(long amount, long nanos) {
        return transfer(waitingTakes, amount, nanos, "take");
    }

    /// A put as one alternative of a composite wait.
    public Awaited<Long> putting(long amount) {
        return createAwaited(waitingPuts, amount, "put");
    }

    /// A take as one alternative of a composite wait.
    public Awaited<Long> taking(long amount) {
        return createAwaited(waitingTakes, amount, "take");
    }

    /// Cancels all waits of an entity's events on this stock with a
    /// [java.util.concurrent.CancellationException].
    ///
    /// @return the number of cancelled waits
    public int cancel(Object entity) {
        place.arrive("Stock.cancel");
        int ended = waitingPuts.cancel(entity) + waitingTakes.cancel(entity);
        serveWaiters();
        return ended;
    }

    public long capacity() {
        return capacity;
    }

    /// The current level.
    public long level() {
        place.catchUp();
        return currentLevel();
    }

    /// The time-weighted mean level.
    public double meanLevel() {
        place.catchUp();
        return level.mean(place.now());
    }

    /// The queueing statistics of puts.
    public QueueStatistics puts() {
        place.catchUp();
        return waitingPuts.statistics();
    }

    /// The queueing statistics of takes.
    public QueueStatistics takes() {
        place.catchUp();
        return waitingTakes.statistics();
    }

    /// Resets all statistics, for example after a warm-up. A wait in progress counts in full when
    /// it ends.
    public void resetStatistics() {
        place.catchUp();
        level.restart(place.now());
        waitingPuts.resetStatistics();
        waitingTakes.resetStatistics();
    }

    private boolean transfer(Line<Long> line, long amount, long nanos, String verb) {
        checkAmount(amount, verb);
        place.arrive("Stock." + verb, nanos);
        if (tryTransferNow(line, amount)) {
            return true;
        }
        if (nanos == 0) {
            line.turnAway();
            return false;
        }
        try {
            return line.await(describeWait(line, amount), amount, nanos) != null;
        } finally {
            serveWaiters(); // Without this one at the head, the next may fit.
        }
    }

    private Awaited<Long> createAwaited(Line<Long> line, long amount, String verb) {
        checkAmount(amount, verb);
        return new QueuedAwaited<>(line, describeWait(line, amount)) {
            @Override
            Long item() {
                return amount;
            }

            @Override
            boolean comesAtOnce() {
                place.arrive("Stock." + verb);
                if (tryTransferNow(line, amount)) {
                    complete(amount);
                }
                return isHere();
            }

            @Override
            void leave() {
                super.leave();
                serveWaiters();
            }

            @Override
            Long value(Long item) {
                return item;
            }
        };
    }

    private void checkAmount(long amount, String verb) {
        if (amount < 1 || amount > capacity) {
            throw new IllegalArgumentException(
                    "cannot %s %s: the amount for stock %s must be between 1 and %s"
                            .formatted(verb, amount, place, capacity));
        }
    }

    private String describeWait(Line<Long> line, long amount) {
        return (line == waitingPuts ? "room for " : "") + amount + " of stock " + place;
    }

    private boolean tryTransferNow(Line<Long> line, long amount) {
        if (line.first() != null || !canServeNow(line, amount)) {
            return false;
        }
        adjustLevel(line, amount);
        line.passAtOnce();
        serveWaiters();
        return true;
    }

    private boolean canServeNow(Line<Long> line, long amount) {
        return amount <= (line == waitingPuts ? capacity - currentLevel() : currentLevel());
    }

    private void adjustLevel(Line<Long> line, long amount) {
        level.set(
                place.now(),
                line == waitingPuts ? currentLevel() + amount : currentLevel() - amount);
    }

    /// Serves the waiters at the heads of both queues for as long as one of them fits.
    private void serveWaiters() {
        boolean served = true;
        while (served) {
            served = tryServeFirstWaiter(waitingTakes) || tryServeFirstWaiter(waitingPuts);
        }
    }

    private boolean tryServeFirstWaiter(Line<Long> line) {
        var first = line.first();
        if (first == null || !canServeNow(line, first.item)) {
            return false;
        }
        adjustLevel(line, first.item);
        line.go(first);
        return true;
    }

    private long currentLevel() {
        return (long) level.value();
    }

    @Override
    public String toString() {
        return "stock " + place + " (" + currentLevel() + " of " + capacity + ")";
    }
}
