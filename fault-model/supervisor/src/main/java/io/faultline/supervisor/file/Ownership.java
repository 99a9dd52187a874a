package io.faultline.supervisor.file;

/// The owner, group and permission bits of a file in a container. They exist only in the
/// simulation, because the real files belong to the user who runs Faultline.
public record Ownership(int owner, int group, int permissions) {
    /// `rwxr-xr-x` and `rw-r--r--`.
    public static final int EXECUTABLE_MODE = 0x1ED;

    public static final int DATA_FILE_MODE = 0x1A4;

    static final int SET_GROUP_ID = 0x400;
    static final int STICKY = 0x200;

    /// A directory such as `/tmp`.
    public static final Ownership WORLD_WRITABLE_DIRECTORY = new Ownership(0, 0, STICKY | 0x1FF);

    /// A directory that only root can change.
    public static final Ownership ROOT_OWNED_DIRECTORY = new Ownership(0, 0, EXECUTABLE_MODE);

    Ownership withPermissions(int other) {
        return new Ownership(owner, group, other);
    }
}
