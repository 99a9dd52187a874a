package io.faultline.linux;

/// The flags of `open(2)` that all architectures share.
public final class OpenFlags {
    public static final int ACCESS_MODE = 3;
    public static final int READ_ONLY = 0;
    public static final int WRITE_ONLY = 1;
    public static final int READ_WRITE = 2;
    public static final int CREATE = 0x40;
    public static final int EXCLUSIVE = 0x80;
    public static final int TRUNCATE = 0x200;
    public static final int APPEND = 0x400;
    public static final int NON_BLOCKING = 0x800;
    public static final int DATA_SYNC = 0x1000;
    public static final int ASYNC = 0x2000;
    public static final int CLOSE_ON_EXEC = 0x8_0000;
    public static final int FULL_SYNC = 0x10_0000;
    public static final int PATH = 0x20_0000;
    public static final int TEMPORARY = 0x40_0000;

    private OpenFlags() {}

    /// The sync that follows each write to a file that was opened with some flags; null for none.
    /// `O_SYNC` includes the bit of `O_DSYNC`.
    public static Disk.SyncMode syncAfterWrite(int flags) {
        if (!has(flags, DATA_SYNC)) {
            return null;
        }
        return has(flags, FULL_SYNC) ? Disk.SyncMode.FULL : Disk.SyncMode.DATA;
    }

    public static boolean has(long flags, long flag) {
        return (flags & flag) != 0;
    }
}
