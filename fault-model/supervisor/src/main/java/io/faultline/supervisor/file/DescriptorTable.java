package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// The file descriptor table of a native guest process. The descriptors exist only in the
/// supervisor, not in the real process.
public final class DescriptorTable {
    /// `RLIMIT_NOFILE`.
    public static final int LIMIT = 65_536;

    private final List<OpenFileDescription> descriptions = new ArrayList<>();
    private final BitSet used = new BitSet();
    private final BitSet closedOnExec = new BitSet();

    /// The table of a child process.
    public DescriptorTable copy() {
        var copy = new DescriptorTable();
        used.stream().forEach(number -> copy.put(number, get(number), closedOnExec.get(number)));
        return copy;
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

    /// Gives a description the lowest free number.
    ///
    /// @param flags of which only `O_CLOEXEC` matters
    public int add(OpenFileDescription description, long flags) {
        return add(description, 0, OpenFlags.has(flags, OpenFlags.CLOSE_ON_EXEC));
    }

    public int add(OpenFileDescription description, int lowest, boolean closesOnExec) {
        ErrnoException.failIf(lowest < 0 || lowest >= LIMIT, Errno.EINVAL);
        int number = used.nextClearBit(lowest);
        if (number >= LIMIT) {
            description.retain();
            description.release();
            throw new ErrnoException(Errno.EMFILE);
        }
        return put(number, description, closesOnExec);
    }

    /// Assigns a number to a description, closing the descriptor that had the number.
    public int put(int number, OpenFileDescription description, boolean closesOnExec) {
        ErrnoException.failIf(number < 0 || number >= LIMIT, Errno.EBADF);
        while (descriptions.size() <= number) {
            descriptions.add(null);
        }
        description.retain();
        var replaced = descriptions.set(number, description);
        used.set(number);
        closedOnExec.set(number, closesOnExec);
        if (replaced != null) {
            replaced.release();
        }
        return number;
    }

    public void close(int number) {
        var description = get(number);
        descriptions.set(number, null);
        used.clear(number);
        closedOnExec.clear(number);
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
