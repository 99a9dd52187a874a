package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;

import java.io.ByteArrayOutputStream;
import java.util.List;

/// The base class of a guest's open files and directories that have a file offset. It implements
/// `read`, `lseek` and directory listing on top of positional reads.
public abstract class SeekableFile extends OpenFileDescription {
    private static final int SEEK_SET = 0;
    private static final int SEEK_CUR = 1;
    private static final int SEEK_END = 2;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;

    private long position;

    SeekableFile(int flags) {
        super(flags);
    }

    public abstract long size();

    /// As `pread(2)`.
    public abstract byte[] readAt(long from, int limit);

    @Override
    public final byte[] read(int limit) {
        var bytes = readAt(position, limit);
        position += bytes.length;
        return bytes;
    }

    @Override
    final boolean isPollable() {
        return false;
    }

    @Override
    public final int available() {
        return Math.clamp(size() - position, 0, Integer.MAX_VALUE);
    }

    /// Holes are reported as data, as Linux allows.
    @Override
    public final long seek(long offset, int whence) {
        ErrnoException.failIf(
                (whence == SEEK_DATA || whence == SEEK_HOLE) && (offset < 0 || offset >= size()),
                Errno.ENXIO);
        long target =
                switch (whence) {
                    case SEEK_SET, SEEK_DATA -> offset;
                    case SEEK_CUR -> position + offset;
                    case SEEK_END -> size() + offset;
                    case SEEK_HOLE -> size();
                    default -> -1;
                };
        ErrnoException.failIf(target < 0, Errno.EINVAL);
        position = target;
        return position;
    }

    /// The next entries of a directory. The position counts them.
    final byte[] readEntries(List<DirectoryEntry> entries, int limit) {
        var bytes = new ByteArrayOutputStream();
        while (position < entries.size()) {
            var entry = entries.get((int) position).encode(position + 1);
            if (bytes.size() + entry.length > limit) {
                ErrnoException.failIf(bytes.size() == 0, Errno.EINVAL);
                break;
            }
            bytes.writeBytes(entry);
            position++;
        }
        return bytes.toByteArray();
    }

    public final long position() {
        return position;
    }

    public final void setPosition(long target) {
        position = target;
    }
}
