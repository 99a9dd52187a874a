package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.arch.Abi;

import java.util.List;
import java.util.stream.Stream;

/// An open read-only directory whose entries the supervisor generates for a guest, such as `/proc`.
public final class GeneratedDirectory extends SeekableFile implements Directory {

    private static final int PERMISSIONS = 0x16D;

    private final String guestPath;
    private final List<DirectoryEntry> entries;

    public GeneratedDirectory(String guestPath, List<String> names) {
        super(OpenFlags.O_RDONLY);
        this.guestPath = guestPath;
        entries =
                Stream.concat(Stream.of(".", ".."), names.stream())
                        .map(it -> new DirectoryEntry(it, 1, FileType.ANONYMOUS.code()))
                        .toList();
    }

    @Override
    public String guestPath() {
        return guestPath;
    }

    @Override
    public byte[] readEntries(int limit) {
        return readEntries(entries, limit);
    }

    @Override
    public long size() {
        return 0;
    }

    @Override
    public byte[] readAt(long from, int limit) {
        throw new ErrnoException(Errno.EISDIR);
    }

    @Override
    public Abi.Stat stat() {
        return FileType.DIRECTORY.syntheticStat(PERMISSIONS);
    }
}
