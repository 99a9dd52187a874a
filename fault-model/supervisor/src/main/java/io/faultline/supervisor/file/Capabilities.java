package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;

/// The capability sets of a process, as bit masks, and its secure bits (`capabilities(7)`). The
/// ambient set is always empty.
public record Capabilities(
        long permitted, long effective, long inheritable, long bounding, int secureBits) {
    public static final Capabilities NONE = new Capabilities(0, 0, 0, 0, 0);

    /// The bounding set that Docker gives a container by default.
    static final Capabilities CONTAINER_DEFAULT = new Capabilities(0, 0, 0, 0xA804_25FBL, 0);

    public static final int CHOWN = 0;
    public static final int DAC_OVERRIDE = 1;
    public static final int FOWNER = 3;
    public static final int KILL = 5;
    public static final int SETGID = 6;
    public static final int SETUID = 7;
    public static final int SETPCAP = 8;
    public static final int SYS_CHROOT = 18;
    public static final int MKNOD = 27;

    /// `SECBIT_KEEP_CAPS`.
    public static final int SECBIT_KEEP_CAPS = 0x10;

    private static final int SECBIT_NOROOT = 0x1;
    private static final int SECBIT_NO_SETUID_FIXUP = 0x4;

    public boolean has(int capability) {
        return (effective >> capability & 1) != 0;
    }

    /// As `capset(2)`.
    public Capabilities withSets(long newPermitted, long newEffective, long newInheritable) {
        long mayInherit = inheritable | bounding & (has(SETPCAP) ? -1 : permitted);
        ErrnoException.failIf(
                (newPermitted & ~permitted
                                | newEffective & ~newPermitted
                                | newInheritable & ~mayInherit)
                        != 0,
                Errno.EPERM);
        return new Capabilities(newPermitted, newEffective, newInheritable, bounding, secureBits);
    }

    public Capabilities dropFromBoundingSet(int capability) {
        return new Capabilities(
                permitted, effective, inheritable, bounding & ~(1L << capability), secureBits);
    }

    public Capabilities withSecureBits(int bits) {
        return new Capabilities(permitted, effective, inheritable, bounding, bits);
    }

    Capabilities afterUserChange(Credentials.Ids before, Credentials.Ids after) {
        if ((secureBits & SECBIT_NO_SETUID_FIXUP) != 0) {
            return this;
        }
        long kept =
                before.contains(0) && !after.contains(0) && (secureBits & SECBIT_KEEP_CAPS) == 0
                        ? 0
                        : permitted;
        long active =
                (before.effective() == 0) == (after.effective() == 0)
                        ? effective & kept
                        : after.effective() == 0 ? kept : 0;
        return new Capabilities(kept, active, inheritable, bounding, secureBits);
    }

    /// Files have no capabilities, so only root gets any.
    Capabilities afterExecve(Credentials.Ids user) {
        boolean isRoot =
                (user.real() == 0 || user.effective() == 0) && (secureBits & SECBIT_NOROOT) == 0;
        long gained = isRoot ? inheritable | bounding : 0;
        return new Capabilities(
                gained,
                user.effective() == 0 ? gained : 0,
                inheritable,
                bounding,
                secureBits & ~SECBIT_KEEP_CAPS);
    }
}
