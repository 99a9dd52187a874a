package sun.nio.ch;

import io.faultline.jdk.Clocks;
import io.faultline.linux.SocketCalls;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// A simulated file descriptor: a socket, an epoll instance, an eventfd or one end of a pipe.
///
/// Subclasses report readiness as `poll` events. This class parks threads until an event is ready,
/// and notifies the [PollSet]s that contain the descriptor.
abstract class Descriptor {

    /// No timeout.
    static final long NO_TIMEOUT = -1;

    private static final int ALWAYS_REPORTED_EVENTS = SocketCalls.POLLERR | SocketCalls.POLLHUP;

    private final List<Waiter> waiters = new ArrayList<>(2);
    private final List<PollSet.Member> pollSetMemberships = new ArrayList<>(1);

    /// A thread that waits for events.
    private static final class Waiter {
        private final Thread thread = Thread.currentThread();
        private final int events;
        private boolean isStopped;

        Waiter(int events) {
            this.events = events;
        }
    }

    /// Returns the ready events, as in [SocketCalls#readyEvents].
    abstract int readyEvents();

    /// Releases the underlying resource.
    abstract void close();

    /// Blocks the thread that has closed it, where `close` blocks on Linux.
    void awaitCloseCompletion() {
        // Only sockets linger.
    }

    final int readyEvents(int events) {
        return readyEvents() & (events | ALWAYS_REPORTED_EVENTS);
    }

    /// Wakes waiters and poll sets. Must be called whenever [#readyEvents] may have changed.
    final void changed() {
        for (int i = 0; i < waiters.size(); i++) {
            var waiter = waiters.get(i);
            if (readyEvents(waiter.events) != 0) {
                LockSupport.unpark(waiter.thread);
            }
        }
        for (int i = 0; i < pollSetMemberships.size(); i++) {
            pollSetMemberships.get(i).changed();
        }
    }

    /// Blocks uninterruptibly until an event is ready, like a platform thread in `poll`.
    ///
    /// @return the ready events; 0 after `nanos`, or if the wait was stopped
    final int await(int events, long nanos) {
        long end = Clocks.nanoTime() + nanos;
        var waiter = new Waiter(events);
        waiters.add(waiter);
        boolean isInterrupted = false;
        try {
            while (readyEvents(events) == 0 && !waiter.isStopped) {
                if (nanos == NO_TIMEOUT) {
                    LockSupport.park(this);
                } else {
                    long left = end - Clocks.nanoTime();
                    if (left <= 0) {
                        break;
                    }
                    LockSupport.parkNanos(this, left);
                }
                isInterrupted |= Thread.interrupted();
            }
            return readyEvents(events);
        } finally {
            waiters.remove(waiter);
            if (isInterrupted) {
                waiter.thread.interrupt();
            }
        }
    }

    /// Parks once, as a virtual thread does. The caller must check why it woke up.
    ///
    /// @param nanos the timeout; 0 for none
    final void parkOnce(int events, long nanos, BooleanSupplier isOpen) {
        var waiter = new Waiter(events);
        waiters.add(waiter);
        try {
            if (isOpen.getAsBoolean() && readyEvents(events) == 0) {
                if (nanos > 0) {
                    LockSupport.parkNanos(this, nanos);
                } else {
                    LockSupport.park(this);
                }
            }
        } finally {
            waiters.remove(waiter);
        }
    }

    /// Ends the waits for any of these events.
    final void stopWaiting(int events) {
        for (var waiter : waiters) {
            if ((waiter.events & events) != 0) {
                waiter.isStopped = true;
                LockSupport.unpark(waiter.thread);
            }
        }
    }

    final void addMembership(PollSet.Member member) {
        pollSetMemberships.add(member);
    }

    final void removeMembership(PollSet.Member member) {
        pollSetMemberships.remove(member);
    }

    /// Removes this descriptor from every [PollSet].
    final void leaveAllPollSets() {
        List.copyOf(pollSetMemberships).forEach(PollSet.Member::removeFromSet);
    }
}
