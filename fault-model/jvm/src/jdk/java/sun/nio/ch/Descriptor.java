package sun.nio.ch;

import io.faultline.jdk.Clocks;
import io.faultline.jdk.SocketCalls;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Something that a program has open: a socket, a selector, one end of a pipe.
abstract class Descriptor {

    /// For as long as it takes.
    static final long FOREVER = -1;

    private static final int ALWAYS = SocketCalls.ERROR | SocketCalls.HANGUP;

    private final List<Waiter> waiters = new ArrayList<>(2);
    private final List<PollSet.Member> members = new ArrayList<>(1);

    /// A thread that waits for events.
    private static final class Waiter {
        private final Thread thread = Thread.currentThread();
        private final int events;
        private boolean isStopped;

        Waiter(int events) {
            this.events = events;
        }
    }

    /// What can be done without waiting, as in [SocketCalls#ready].
    abstract int ready();

    /// The program needs it no longer.
    abstract void close();

    /// Blocks the thread that has closed it, where `close` blocks on Linux.
    void awaitClosed() {
        // Only sockets linger.
    }

    final int ready(int events) {
        return ready() & (events | ALWAYS);
    }

    /// To be called whenever [#ready] may be different.
    final void changed() {
        for (int i = 0; i < waiters.size(); i++) {
            var waiter = waiters.get(i);
            if (ready(waiter.events) != 0) {
                LockSupport.unpark(waiter.thread);
            }
        }
        for (int i = 0; i < members.size(); i++) {
            members.get(i).changed();
        }
    }

    /// Has the calling thread wait as one of the operating system does, which an interrupt does not
    /// wake up.
    ///
    /// @return those of the events that there are; 0 after `nanos`, or if it was stopped
    final int await(int events, long nanos) {
        long end = Clocks.nanoTime() + nanos;
        var waiter = new Waiter(events);
        waiters.add(waiter);
        boolean isInterrupted = false;
        try {
            while (ready(events) == 0 && !waiter.isStopped) {
                if (nanos == FOREVER) {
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
            return ready(events);
        } finally {
            waiters.remove(waiter);
            if (isInterrupted) {
                waiter.thread.interrupt();
            }
        }
    }

    /// Has the calling thread wait once, as virtual threads do. It has to look why it goes on.
    ///
    /// @param nanos 0 for as long as it takes
    final void awaitOnce(int events, long nanos, BooleanSupplier isOpen) {
        var waiter = new Waiter(events);
        waiters.add(waiter);
        try {
            if (isOpen.getAsBoolean() && ready(events) == 0) {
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

    /// Has threads that wait for some events do so no longer.
    final void stopWaiting(int events) {
        for (var waiter : waiters) {
            if ((waiter.events & events) != 0) {
                waiter.isStopped = true;
                LockSupport.unpark(waiter.thread);
            }
        }
    }

    final void joined(PollSet.Member member) {
        members.add(member);
    }

    final void left(PollSet.Member member) {
        members.remove(member);
    }

    /// It is in no [PollSet] any more.
    final void leaveAll() {
        List.copyOf(members).forEach(PollSet.Member::leave);
    }
}
