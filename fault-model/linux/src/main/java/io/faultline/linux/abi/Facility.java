package io.faultline.linux.abi;

import static io.faultline.linux.Errno.EINVAL;
import static io.faultline.linux.Errno.ENOENT;
import static io.faultline.linux.Errno.EOPNOTSUPP;
import static io.faultline.linux.Errno.EPERM;
import static io.faultline.linux.Errno.EPROTONOSUPPORT;
import static io.faultline.linux.abi.Support.refused;
import static io.faultline.linux.abi.Support.unsupportedOptional;
import static io.faultline.linux.abi.Support.unsupportedWithFallback;

/// The features of Linux that are not a single call, flag or option, and that Faultline lacks.
public enum Facility implements Feature {
    JOB_CONTROL(
            refused(EINVAL)
                    .withReason(
                            "stopping a process with a signal such as `SIGSTOP`; the signal is"
                                    + " dropped")),
    PSEUDO_TERMINALS(refused(ENOENT).withReason("opening `/dev/ptmx`")),
    URGENT_DATA(refused(EINVAL).withReason("`MSG_OOB`, except for sending over TCP")),
    CONTROL_MESSAGES(
            refused(EINVAL)
                    .withReason(
                            "sending other control data than descriptors and packet information")),
    OTHER_IP_PROTOCOLS(
            unsupportedOptional(EPROTONOSUPPORT).withReason("protocols other than TCP and UDP")),
    OTHER_NETLINK_FAMILIES(unsupportedWithFallback(EPROTONOSUPPORT, "the files in `/proc/net`")),
    OTHER_NETLINK_REQUESTS(
            unsupportedOptional(EOPNOTSUPP)
                    .withReason("requests for routes, neighbours and the like")),
    OTHER_SHMCTL_COMMANDS(
            refused(EINVAL).withReason("commands other than `IPC_RMID` and `IPC_STAT`")),
    CHANGING_THE_ROOT(
            refused(EPERM)
                    .withReason(
                            "`chroot` to another directory than `/` by the root user of a"
                                    + " container")),
    DESCRIPTORS_BETWEEN_CONTAINERS(
            refused(EPERM).withReason("`SCM_RIGHTS` over a socket in a shared volume")),
    DEVICE_NODES(refused(EPERM).withReason("`mknod` of a device by the root user of a container")),
    FILE_SYSTEM_IDS(
            refused(EPERM)
                    .withReason(
                            "`setfsuid` or `setfsgid` to another id by the root user of a"
                                    + " container")),
    SHARED_PROCESS_STATE(
            refused(EINVAL)
                    .withReason("`CLONE_FS`, `CLONE_FILES` or `CLONE_SIGHAND` for a new process")),
    COUNTING_LOOPS(
            refused(EINVAL)
                    .withReason(
                            "a loop that counts while it waits for another thread gives way only"
                                    + " after 20 s of real processor time, and its count differs"
                                    + " between runs"));

    private final Support support;

    Facility(Support support) {
        this.support = support;
    }

    @Override
    public Support support() {
        return support;
    }
}
