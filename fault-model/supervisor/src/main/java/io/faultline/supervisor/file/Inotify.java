package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestText;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A simulated `inotify(7)` instance: a native guest's watches, and its queue of events.
public final class Inotify extends OpenFileDescription {
    static final int IN_ACCESS = 0x1;
    static final int IN_MODIFY = 0x2;
    static final int IN_ATTRIB = 0x4;
    static final int IN_CLOSE_WRITE = 0x8;
    static final int IN_CLOSE_NOWRITE = 0x10;
    static final int IN_OPEN = 0x20;
    static final int IN_MOVED_FROM = 0x40;
    static final int IN_MOVED_TO = 0x80;
    static final int IN_CREATE = 0x100;
    static final int IN_DELETE = 0x200;
    static final int IN_DELETE_SELF = 0x400;
    static final int IN_MOVE_SELF = 0x800;
    static final int IN_ISDIR = 0x4000_0000;
    public static final int IN_ONLYDIR = 0x100_0000;
    public static final int IN_DONT_FOLLOW = 0x200_0000;

    /// `/proc/sys/fs/inotify/max_queued_events`.
    public static final int MAX_QUEUED_EVENTS = 16_384;

    private static final int IN_ALL_EVENTS = 0xFFF;
    private static final int IN_Q_OVERFLOW = 0x4000;
    private static final int IN_IGNORED = 0x8000;
    private static final int IN_MASK_CREATE = 0x1000_0000;
    private static final int IN_MASK_ADD = 0x2000_0000;
    private static final int IN_ONESHOT = 0x8000_0000;
    private static final int EVENT_HEADER_SIZE = 16;

    private final List<Inotify> hostInstances;
    private final Map<FileNode, Watch> watches =
            new HashMap<>(); // searched only for unique numbers
    private final Deque<Event> queuedEvents = new ArrayDeque<>();
    private int lastWatchDescriptor;

    private record Watch(int descriptor, int mask) {}

    private record Event(int watchDescriptor, int mask, int cookie, String name) {
        /// As `struct inotify_event`.
        byte[] encode() {
            var text = GuestText.encode(name);
            int length =
                    name.isEmpty()
                            ? 0
                            : Math.ceilDiv(text.length + 1, EVENT_HEADER_SIZE) * EVENT_HEADER_SIZE;
            return Abi.structBuffer(EVENT_HEADER_SIZE + length)
                    .putInt(watchDescriptor)
                    .putInt(mask)
                    .putInt(cookie)
                    .putInt(length)
                    .put(text)
                    .array();
        }
    }

    /// @param hostInstances those of the host, which this one joins until it is closed
    Inotify(List<Inotify> hostInstances, int flags, Runnable listener) {
        super(flags, listener);
        this.hostInstances = hostInstances;
        hostInstances.add(this);
    }

    /// As `inotify_add_watch(2)`.
    public int addWatch(FileNode file, int mask) {
        ErrnoException.failIf(mask == 0, Errno.EINVAL);
        var old = watches.get(file);
        ErrnoException.failIf(old != null && OpenFlags.has(mask, IN_MASK_CREATE), Errno.EEXIST);
        var watch =
                old == null
                        ? new Watch(++lastWatchDescriptor, mask)
                        : new Watch(
                                old.descriptor,
                                OpenFlags.has(mask, IN_MASK_ADD) ? old.mask | mask : mask);
        watches.put(file, watch);
        return watch.descriptor;
    }

    public void removeWatch(int number) {
        ErrnoException.failIf(
                !watches.values().removeIf(it -> it.descriptor == number), Errno.EINVAL);
        enqueue(new Event(number, IN_IGNORED, 0, ""));
    }

    /// @param name of an entry of the watched directory; empty for the watched file itself
    void emit(FileNode file, int mask, int cookie, String name) {
        var watch = watches.get(file);
        if (watch == null) {
            return;
        }
        boolean isWanted = OpenFlags.has(watch.mask & IN_ALL_EVENTS, mask);
        if (isWanted) {
            enqueue(new Event(watch.descriptor, mask, cookie, name));
        }
        if (mask == IN_DELETE_SELF || isWanted && OpenFlags.has(watch.mask, IN_ONESHOT)) {
            removeWatch(watch.descriptor);
        }
    }

    /// Linux merges an event with an equal one before it.
    private void enqueue(Event event) {
        var queued =
                queuedEvents.size() < MAX_QUEUED_EVENTS
                        ? event
                        : new Event(-1, IN_Q_OVERFLOW, 0, "");
        if (!queued.equals(queuedEvents.peekLast())) {
            queuedEvents.add(queued);
            signalReadiness(POLLIN);
        }
    }

    @Override
    public int readyEvents() {
        return queuedEvents.isEmpty() ? 0 : POLLIN;
    }

    @Override
    public int available() {
        return queuedEvents.stream().mapToInt(it -> it.encode().length).sum();
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(queuedEvents.isEmpty(), Errno.EAGAIN);
        var bytes = new ByteArrayOutputStream();
        while (!queuedEvents.isEmpty()
                && bytes.size() + queuedEvents.getFirst().encode().length <= limit) {
            bytes.writeBytes(queuedEvents.remove().encode());
        }
        ErrnoException.failIf(bytes.size() == 0, Errno.EINVAL);
        return bytes.toByteArray();
    }

    @Override
    protected void onLastClose() {
        hostInstances.remove(this);
    }
}
