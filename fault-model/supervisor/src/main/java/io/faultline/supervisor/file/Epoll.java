package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A simulated `epoll(7)` instance for native guests, with level-triggered, edge-triggered and
/// one-shot interests.
public final class Epoll extends OpenFileDescription {
    private static final int ONE_SHOT = 1 << 30;
    private static final int EDGE_TRIGGERED = 1 << 31;
    private static final long NEVER_REPORTED = -1;

    /// Recently reported entries move to the end, so that none starves.
    private final Map<Key, Interest> interests = new LinkedHashMap<>();

    /// Linux identifies an entry by both.
    private record Key(int descriptor, OpenFileDescription description) {}

    /// As `struct epoll_event`.
    public record Event(int events, long data) {}

    private static final class Interest {
        private final Key key;
        private final Event requestedEvent;
        private long edgeCountAtLastReport = NEVER_REPORTED;

        Interest(Key key, Event requestedEvent) {
            this.key = key;
            this.requestedEvent = requestedEvent;
        }

        int pendingEvents() {
            var description = key.description;
            boolean isSpent =
                    edgeCountAtLastReport != NEVER_REPORTED
                            && (OpenFlags.has(requestedEvent.events, ONE_SHOT)
                                    || OpenFlags.has(requestedEvent.events, EDGE_TRIGGERED)
                                            && edgeCountAtLastReport
                                                    == description.edgeCount(
                                                            requestedEvent.events));
            return isSpent || !description.isOpen() ? 0 : description.poll(requestedEvent.events);
        }
    }

    public Epoll(Runnable listener) {
        super(OpenFlags.O_RDWR, listener);
    }

    public void add(int number, OpenFileDescription description, Event wanted) {
        ErrnoException.failIf(!description.isPollable(), Errno.EPERM);
        ErrnoException.failIf(description == this, Errno.EINVAL);
        ErrnoException.failIf(
                description instanceof Epoll inner && inner.watches(this), Errno.ELOOP);
        var key = new Key(number, description);
        ErrnoException.failIf(
                interests.putIfAbsent(key, new Interest(key, wanted)) != null, Errno.EEXIST);
        signalReadiness();
    }

    private boolean watches(Epoll other) {
        return interests.keySet().stream()
                .anyMatch(it ->
                        it.description instanceof Epoll inner
                                && inner.isOpen()
                                && (inner == other || inner.watches(other)));
    }

    /// An edge of a watched description is an edge of this one, for an outer `epoll`.
    @Override
    long edgeCount(int wanted) {
        long edges = super.edgeCount(wanted);
        for (var interest : interests.values()) {
            edges += interest.key.description.edgeCount(interest.requestedEvent.events);
        }
        return edges;
    }

    public void modify(int number, OpenFileDescription description, Event wanted) {
        var key = new Key(number, description);
        ErrnoException.failIf(
                interests.replace(key, new Interest(key, wanted)) == null, Errno.ENOENT);
        signalReadiness();
    }

    public void remove(int number, OpenFileDescription description) {
        ErrnoException.failIf(interests.remove(new Key(number, description)) == null, Errno.ENOENT);
    }

    @Override
    public int readyEvents() {
        for (var interest : interests.values()) {
            if (interest.pendingEvents() != 0) {
                return POLLIN;
            }
        }
        return 0;
    }

    /// Takes the pending events.
    public List<Event> takeEvents(int limit) {
        interests.keySet().removeIf(key -> !key.description.isOpen());
        var events = new ArrayList<Event>();
        var reported = new ArrayList<Interest>();
        for (var interest : interests.values()) {
            int pending = events.size() < limit ? interest.pendingEvents() : 0;
            if (pending != 0) {
                events.add(new Event(pending, interest.requestedEvent.data));
                interest.edgeCountAtLastReport =
                        interest.key.description.edgeCount(interest.requestedEvent.events);
                reported.add(interest);
            }
        }
        reported.forEach(it -> interests.put(it.key, interests.remove(it.key)));
        return events;
    }
}
