package io.faultline.kernel.process;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/// A buffer with room for so many elements: who puts waits while it is full, who takes waits while
/// it is empty.
///
/// Elements leave in the order in which they came; so do those who wait to put, and those who wait
/// to take. Who takes may say which elements are wanted, and is passed over by the others.
///
/// @param <T> what is kept; never null
public final class Store<T> {

    private final Place place;
    private final Line<T> putters;
    private final Line<T> takers;
    private final String room;
    private final String anElement;
    private final int capacity;
    private final Queue<T> elements = new ArrayDeque<>();
    private final TimeAverage level;

    /// @param name for people, who read `waits for room in store inbox`
    /// @param capacity for how many elements there is room; 1 or more, [Integer#MAX_VALUE] for any
    ///   number
    /// @throws IllegalStateException outside a run
    public Store(String name, int capacity) {
        place = new Place("Store", name);
        if (capacity < 1) {
            throw new IllegalArgumentException(
                    "the capacity of " + name + " must be at least 1; got " + capacity);
        }
        putters = new Line<>(place);
        takers = new Line<>(place);
        room = "room in store " + name;
        anElement = "an element of store " + name;
        this.capacity = capacity;
        level = new TimeAverage(place.now(), 0);
    }

    /// Puts an element in; waits until there is room.
    public void put(T element) {
        put(element, Place.FOREVER);
    }

    /// Puts an element in if there is room within a time.
    ///
    /// @param nanos how long to wait at most; zero or more
    /// @return whether it is in
    public boolean put(T element, long nanos) {
        checkNotNull(element);
        place.arrive("Store.put", nanos);
        if (putNow(element)) {
            return true;
        }
        if (nanos == 0) {
            putters.turnAway();
            return false;
        }
        return putters.await(room, element, nanos) != null;
    }

    /// Puts an element in if there is room now.
    ///
    /// @return whether it is in
    public boolean offer(T element) {
        return put(element, 0);
    }

    /// Takes the oldest element out; waits until there is one.
    public T take() {
        return take(Place.FOREVER).orElseThrow();
    }

    /// Takes the oldest element out if there is one within a time.
    ///
    /// @param nanos how long to wait at most; zero or more
    /// @return empty if there was none
    public Optional<T> take(long nanos) {
        return takeWanted(null, nanos);
    }

    /// Takes the oldest of the elements that are wanted; waits until there is one.
    ///
    /// Who waits for something else does not keep this one waiting, nor the other way round.
    ///
    /// @param wanted asked when the taker comes, and then for elements that come; must change
    ///   nothing and must not wait
    public T take(Predicate<? super T> wanted) {
        return take(wanted, Place.FOREVER).orElseThrow();
    }

    /// Takes the oldest of the elements that are wanted if there is one within a time.
    ///
    /// @param nanos how long to wait at most; zero or more
    /// @return empty if there was none
    public Optional<T> take(Predicate<? super T> wanted, long nanos) {
        return takeWanted(
                Objects.requireNonNull(wanted, "the filter for take must not be null"), nanos);
    }

    private Optional<T> takeWanted(Predicate<? super T> wanted, long nanos) {
        place.arrive("Store.take", nanos);
        var element = takeNow(wanted);
        if (element != null || nanos == 0) {
            if (element == null) {
                takers.turnAway();
            }
            return Optional.ofNullable(element);
        }
        var taker = takers.enter(anElement, null);
        taker.wanted = wanted;
        return Optional.ofNullable(takers.await(taker, nanos)).map(w -> w.item);
    }

    /// An element, to wait for together with other things.
    public Awaited<T> taking() {
        return taking(null);
    }

    /// An element that is wanted, to wait for together with other things.
    public Awaited<T> taking(Predicate<? super T> wanted) {
        return new QueuedAwaited<>(takers, anElement) {
            @Override
            boolean comesAtOnce() {
                place.arrive("Store.taking");
                var element = takeNow(wanted);
                if (element != null) {
                    complete(element);
                }
                return isHere();
            }

            @Override
            Predicate<? super T> wanted() {
                return wanted;
            }

            @Override
            T value(T element) {
                return element;
            }
        };
    }

    /// Room for an element, to wait for together with other things; when it comes, the element is
    /// in.
    public Awaited<T> putting(T element) {
        checkNotNull(element);
        return new QueuedAwaited<>(putters, room) {
            @Override
            T item() {
                return element;
            }

            @Override
            boolean comesAtOnce() {
                place.arrive("Store.putting");
                if (putNow(element)) {
                    complete(element);
                }
                return isHere();
            }

            @Override
            T value(T item) {
                return item;
            }
        };
    }

    /// Takes the oldest element out if there is one now.
    public Optional<T> poll() {
        return take(0);
    }

    /// Ends every wait of an entity's events here with a
    /// [java.util.concurrent.CancellationException]; what they brought stays out.
    ///
    /// @return how many there were
    public int cancel(Object entity) {
        place.arrive("Store.cancel");
        return putters.cancel(entity) + takers.cancel(entity);
    }

    public int capacity() {
        return capacity;
    }

    /// How many elements are in.
    public int size() {
        place.catchUp();
        return elements.size();
    }

    /// The number of elements, averaged over time.
    public double meanLevel() {
        place.catchUp();
        return level.mean(place.now());
    }

    /// The greatest number of elements, be it for an instant. One that goes straight to a waiting
    /// event is never in.
    public int maxLevel() {
        place.catchUp();
        return (int) level.max();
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

    private void checkNotNull(T element) {
        Objects.requireNonNull(element, () -> "an element of store " + place + " must not be null");
    }

    private boolean putNow(T element) {
        if (putters.first() != null || elements.size() >= capacity) {
            return false;
        }
        elements.add(element);
        putters.passAtOnce();
        move();
        return true;
    }

    /// Takes an element that no event waits for; null if there is none. Waiting events want none of
    /// those that are in.
    private T takeNow(Predicate<? super T> wanted) {
        var element = remove(wanted);
        if (element != null) {
            takers.passAtOnce();
            move();
        }
        return element;
    }

    /// Takes out the oldest element that is wanted; null if there is none.
    private T remove(Predicate<? super T> wanted) {
        if (wanted == null) {
            return elements.poll();
        }
        for (var each = elements.iterator(); each.hasNext(); ) {
            var element = each.next();
            if (wanted.test(element)) {
                each.remove();
                return element;
            }
        }
        return null;
    }

    /// Moves elements on for as long as an event can be served.
    private void move() {
        boolean moved = true;
        while (moved) {
            moved = serveTaker();
            var putter = putters.first();
            if (putter != null && elements.size() < capacity) {
                elements.add(putter.item);
                putters.go(putter);
                moved = true;
            }
        }
        level.set(place.now(), elements.size());
    }

    /// Serves the first taker that wants something that is in.
    private boolean serveTaker() {
        var taker = elements.isEmpty() ? null : takers.first();
        for (; taker != null; taker = takers.behind(taker)) {
            var element = remove(taker.wanted);
            if (element != null) {
                taker.item = element;
                takers.go(taker);
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "store " + place + " (" + elements.size() + " of " + capacity + ")";
    }
}
