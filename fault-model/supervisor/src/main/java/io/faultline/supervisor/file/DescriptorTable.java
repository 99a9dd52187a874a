package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.Invariants;
import io.faultline.linux.OpenFlags;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The file descriptor table of a native guest process. The descriptors exist only in the
/// supervisor, not in the real process.
public final class DescriptorTable {
    /// The initial `RLIMIT_NOFILE`.
    public static final int DEFAULT_LIMIT = 65_536;

    private final List<OpenFileDescription> descriptions = new ArrayList<>();
    private final BitSet used = new BitSet();
    private final BitSet closedOnExec = new BitSet();
    private final LongSupplier inodes;
    private final Consumer<OpenFileDescription> closing;
    private int limit = DEFAULT_LIMIT;

    /// @param inodes supplies the inode numbers of the host's sockets and pipes
    /// @param closing notified before any descriptor is closed or replaced
    public DescriptorTable(LongSupplier inodes, Consumer<OpenFileDescription> closing) {
        this.inodes = inodes;
        this.closing = closing;
    }

    /// The table of a child process.
    public DescriptorTable copy(Consumer<OpenFileDescription> childClosing) {
        var copy = new DescriptorTable(inodes, childClosing);
        used.stream().forEach(number -> copy.assign(number, get(number), closedOnExec.get(number)));
        copy.limit = limit;
        return copy;
    }

    /// New descriptors have numbers below it.
    public int limit() {
        return limit;
    }

    public void setLimit(int newLimit) {
        limit = newLimit;
    }

    /// Null if the descriptor is not open.
    public OpenFileDescription find(int number) {
        return number >= 0 && number < descriptions.size() ? descriptions.get(number) : null;
    }

    public OpenFileDescription get(int number) {
        var description = find(number);
        ErrnoException.failIf(description == null, Errno.EBADF);
        return description;
    }

    /// Fails with `EMFILE` unless some numbers are free. Linux checks this before a call has any
    /// effect.
    public void requireFree(int count) {
        int number = -1;
        for (int i = 0; i < count; i++) {
            number = used.nextClearBit(number + 1);
        }
        ErrnoException.failIf(number >= limit, Errno.EMFILE);
    }

    /// Gives a description the lowest free number.
    ///
    /// @param flags of which only `O_CLOEXEC` matters
    public int add(OpenFileDescription description, long flags) {
        return add(description, 0, OpenFlags.has(flags, OpenFlags.CLOSE_ON_EXEC));
    }

    public int add(OpenFileDescription description, int lowest, boolean closesOnExec) {
        int number = used.nextClearBit(lowest);
        if (number >= limit) {
            description.retain();
            description.release();
            throw new ErrnoException(Errno.EMFILE);
        }
        return assign(number, description, closesOnExec);
    }

    /// Assigns a number to a description, closing the descriptor that had the number.
    public int put(int number, OpenFileDescription description, boolean closesOnExec) {
        ErrnoException.failIf(number < 0 || number >= limit, Errno.EBADF);
        return assign(number, description, closesOnExec);
    }

    private int assign(int number, OpenFileDescription description, boolean closesOnExec) {
        while (descriptions.size() <= number) {
            descriptions.add(null);
        }
        description.retain();
        description.number(inodes);
        var replaced = descriptions.set(number, description);
        Invariants.check(
                used.get(number) == (replaced != null),
                "a descriptor is in use exactly if it has a description");
        used.set(number);
        closedOnExec.set(number, closesOnExec);
        if (replaced != null) {
            release(replaced);
        }
        return number;
    }

    public void close(int number) {
        var description = get(number);
        descriptions.set(number, null);
        used.clear(number);
        closedOnExec.clear(number);
        release(description);
    }

    private void release(OpenFileDescription description) {
        closing.accept(description);
        description.release();
    }

    /// The open descriptors, in order.
    public int[] numbers() {
        return used.stream().toArray();
    }

    public boolean closesOnExec(int number) {
        get(number);
        return closedOnExec.get(number);
    }

    public void setCloseOnExec(int number, boolean closes) {
        get(number);
        closedOnExec.set(number, closes);
    }
}
