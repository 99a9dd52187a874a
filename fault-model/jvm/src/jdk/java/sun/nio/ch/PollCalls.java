package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Errno;
import io.faultline.linux.SocketCalls;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Replaces the JDK's `poll` and `epoll` calls, so that the threads of a simulated program wait for
/// sockets and selectors in virtual time.
public final class PollCalls {

    private PollCalls() {}

    /// Makes the threads that a program created as platform threads take the JDK's code paths for
    /// platform threads.
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.nio.ch.SelChImpl")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.nio.ch.NioSocketImpl")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.nio.ch.EPollSelectorImpl")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.nio.ch.DatagramChannelImpl")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.nio.ch.DatagramSocketAdaptor")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "java.net.Socket")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "java.net.ServerSocket")
    public static boolean looksVirtual(Thread thread) {
        return ProgramThreads.looksVirtual(thread);
    }

    @InPlaceOf(Net.class)
    public static int poll(FileDescriptor file, int events, long timeout) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.poll(file, events, timeout);
        }
        var descriptor = Descriptors.find(Descriptors.descriptorNumber(file));
        return descriptor == null ? Net.POLLNVAL : await(descriptor, events, timeout);
    }

    private static int await(Descriptor descriptor, int events, long millis) {
        return millis == 0
                ? EmptyPolls.chargeIfNothingReady(descriptor.readyEvents(events))
                : descriptor.await(
                        events,
                        millis < 0 ? Descriptor.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @InPlaceOf(Poller.class)
    public static void poll(int number, int event, long nanos, BooleanSupplier isOpen)
            throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            Poller.poll(number, event, nanos, isOpen);
        } else if (Descriptors.find(number) instanceof Descriptor descriptor) {
            descriptor.parkOnce(event, nanos, isOpen);
        }
    }

    @InPlaceOf(Poller.class)
    public static void pollSelector(int number, long nanos) throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            Poller.pollSelector(number, nanos);
        } else if (Descriptors.find(number) instanceof Descriptor descriptor) {
            descriptor.parkOnce(SocketCalls.POLLIN, nanos, () -> true);
        }
    }

    @InPlaceOf(Poller.class)
    public static void stopPoll(int number, int event) {
        if (Descriptors.isRealDescriptor(number)) {
            Poller.stopPoll(number, event);
        } else if (Descriptors.find(number) instanceof Descriptor descriptor) {
            descriptor.stopWaiting(event);
        }
    }

    @InPlaceOf(Poller.class)
    public static void stopPoll(int number) {
        if (Descriptors.isRealDescriptor(number)) {
            Poller.stopPoll(number);
        } else {
            stopPoll(number, SocketCalls.POLLIN | SocketCalls.POLLOUT);
        }
    }

    @InPlaceOf(EPoll.class)
    public static int create() throws IOException {
        return Descriptors.isInProgram() ? Descriptors.add(new PollSet()) : EPoll.create();
    }

    @InPlaceOf(EPoll.class)
    public static int ctl(int set, int operation, int number, int events) {
        if (Descriptors.isRealDescriptor(set)) {
            return EPoll.ctl(set, operation, number, events);
        }
        return Descriptors.find(set) instanceof PollSet found
                ? found.epollCtl(operation, number, events)
                : Errno.EBADF;
    }

    @InPlaceOf(EPoll.class)
    public static int wait(int set, long array, int most, int timeout) throws IOException {
        if (Descriptors.isRealDescriptor(set)) {
            return EPoll.wait(set, array, most, timeout);
        }
        if (!(Descriptors.find(set) instanceof PollSet found)) {
            throw new IOException(Errno.message(Errno.EBADF));
        }
        if (timeout == 0) {
            return EmptyPolls.chargeIfNothingReady(found.drainReadyEvents(array, most));
        }
        await(found, SocketCalls.POLLIN, timeout);
        return found.drainReadyEvents(array, most);
    }
}
