package io.faultline.supervisor.file;

import io.faultline.linux.HostFileSystem;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestLauncher;

/// The type bits of a file's mode (`inode(7)`).
public enum FileType {
    ANONYMOUS(0),
    PIPE(1),
    DEVICE(2),
    DIRECTORY(4),
    REGULAR(8),
    LINK(10),
    SOCKET(12);

    private static final int MODE_SHIFT = 12;

    private final int code;

    FileType(int code) {
        this.code = code;
    }

    public boolean matches(Abi.Stat stat) {
        return stat.mode() >> MODE_SHIFT == code;
    }

    /// As in `d_type` of a directory entry.
    public byte code() {
        return (byte) code;
    }

    /// The status of a file of this type that is on no disk.
    public Abi.Stat syntheticStat(int permissions) {
        return syntheticStat(permissions, 1);
    }

    Abi.Stat syntheticStat(int permissions, long inode) {
        return new Abi.Stat(
                0,
                inode,
                1,
                code << MODE_SHIFT | permissions,
                GuestLauncher.GUEST_USER_ID,
                0,
                HostFileSystem.INITIAL_MTIME_NANOS);
    }
}
