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
    private final BitSet usedNumbers = new BitSet();
    private final BitSet closeOnExecFlags = new BitSet();
    private final LongSupplier inodeNumbers;
    private final Consumer<OpenFileDescription> closeListener;
    private int limit = DEFAULT_LIMIT;

    /// @param inodeNumbers supplies the inode numbers of the host's sockets and pipes
    /// @param closeListener notified before any descriptor is closed or replaced
    public DescriptorTable(LongSupplier inodeNumbers, Consumer<OpenFileDescription> closeListener) {
        this.inodeNumbers = inodeNumbers;
        this.closeListener = closeListener;
    }

    /// The table of a child process.
    public DescriptorTable copy(Consumer<OpenFileDescription> childClosing) {
        var copy = new DescriptorTable(inodeNumbers, childClosing);
        usedNumbers.stream()
                .forEach(number ->
                        copy.putUnchecked(number, get(number), closeOnExecFlags.get(number)));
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
    public void requireFreeNumbers(int count) {
        int number = -1;
        for (int i = 0; i < count; i++) {
            number = usedNumbers.nextClearBit(number + 1);
        }
        ErrnoException.failIf(number >= limit, Errno.EMFILE);
    }

    /// Gives a description the lowest free number.
    ///
    /// @param flags of which only `O_CLOEXEC` matters
    public int add(OpenFileDescription description, long flags) {
        return add(description, 0, OpenFlags.has(flags, OpenFlags.O_CLOEXEC));
    }

    public int add(OpenFileDescription description, int lowest, boolean closesOnExec) {
        int number = usedNumbers.nextClearBit(lowest);
        if (number >= limit) {
            description.retain();
            description.release();
            throw new ErrnoException(Errno.EMFILE);
        }
        return putUnchecked(number, description, closesOnExec);
    }

    /// Assigns a number to a description, closing the descriptor that had the number.
    public int put(int number, OpenFileDescription description, boolean closesOnExec) {
        ErrnoException.failIf(number < 0 || number >= limit, Errno.EBADF);
        return putUnchecked(number, description, closesOnExec);
    }

    private int putUnchecked(int number, OpenFileDescription description, boolean closesOnExec) {
        while (descriptions.size() <= number) {
            descriptions.add(null);
        }
        description.retain();
        description.assignInode(inodeNumbers);
        var replaced = descriptions.set(number, description);
        Invariants.check(
                usedNumbers.get(number) == (replaced != null),
                "a descriptor is in use exactly if it has a description");
        usedNumbers.set(number);
        closeOnExecFlags.set(number, closesOnExec);
        if (replaced != null) {
            release(replaced);
        }
        return number;
    }

    public void close(int number) {
        var description = get(number);
        descriptions.set(number, null);
        usedNumbers.clear(number);
        closeOnExecFlags.clear(number);
        release(description);
    }

    private void release(OpenFileDescription description) {
        closeListener.accept(description);
        description.release();
    }

    /// The open descriptors, in order.
    public int[] openNumbers() {
        return usedNumbers.stream().toArray();
    }

    public boolean closesOnExec(int number) {
        get(number);
        return closeOnExecFlags.get(number);
    }

    public void setCloseOnExec(int number, boolean closes) {
        get(number);
        closeOnExecFlags.set(number, closes);
    }
}
