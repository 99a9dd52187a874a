package io.faultline.linux;

/// The flags of `open(2)` that all architectures share.
public final class OpenFlags {
    public static final int O_ACCMODE = 3;
    public static final int O_RDONLY = 0;
    public static final int O_WRONLY = 1;
    public static final int O_RDWR = 2;
    public static final int O_CREAT = 0x40;
    public static final int O_EXCL = 0x80;
    public static final int O_TRUNC = 0x200;
    public static final int O_APPEND = 0x400;
    public static final int O_NONBLOCK = 0x800;
    public static final int O_DSYNC = 0x1000;
    public static final int O_ASYNC = 0x2000;
    public static final int O_CLOEXEC = 0x8_0000;
    public static final int O_SYNC_BIT = 0x10_0000;
    public static final int O_PATH = 0x20_0000;
    public static final int O_TMPFILE_BIT = 0x40_0000;

    private OpenFlags() {}

    /// The sync that follows each write to a file that was opened with some flags; null for none.
    /// `O_SYNC` includes the bit of `O_DSYNC`.
    public static Disk.SyncMode syncAfterWrite(int flags) {
        if (!has(flags, O_DSYNC)) {
            return null;
        }
        return has(flags, O_SYNC_BIT) ? Disk.SyncMode.FULL : Disk.SyncMode.DATA;
    }

    public static boolean has(long flags, long flag) {
        return (flags & flag) != 0;
    }
}
