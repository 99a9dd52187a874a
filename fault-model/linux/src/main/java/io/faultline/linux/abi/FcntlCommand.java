package io.faultline.linux.abi;

import static io.faultline.linux.Errno.EINVAL;
import static io.faultline.linux.abi.Support.SUPPORTED;
import static io.faultline.linux.abi.Support.partial;
import static io.faultline.linux.abi.Support.refused;
import static io.faultline.linux.abi.Support.unsupportedOptional;
import static io.faultline.linux.abi.Support.unsupportedWithFallback;

import java.util.List;

/// The commands of `fcntl(2)`.
public enum FcntlCommand implements Feature.Numbered {
    F_DUPFD(0),
    F_GETFD(1),
    F_SETFD(2),
    F_GETFL(3),
    F_SETFL(4, partial("`O_ASYNC` sends no `SIGIO`")),
    F_GETLK(5),
    F_SETLK(6),
    F_SETLKW(7),
    F_SETOWN(8, partial("the owner gets no `SIGIO` or `SIGURG`")),
    F_GETOWN(9),
    F_GETOWN_EX(16),
    F_OFD_GETLK(36),
    F_OFD_SETLK(37),
    F_OFD_SETLKW(38),
    F_DUPFD_CLOEXEC(1030),
    F_SETPIPE_SZ(1031),
    F_GETPIPE_SZ(1032),
    F_SETSIG(10, refused(EINVAL)),
    F_SETLEASE(1024, unsupportedOptional(EINVAL)),
    F_GETLEASE(1025, unsupportedOptional(EINVAL)),
    F_NOTIFY(1026, refused(EINVAL)),
    F_ADD_SEALS(1033, unsupportedOptional(EINVAL)),
    F_GET_SEALS(1034, unsupportedOptional(EINVAL)),
    F_SET_RW_HINT(1036, unsupportedWithFallback(EINVAL, "no hint"));

    public static final FeatureTable<FcntlCommand> TABLE =
            new FeatureTable<>("fcntl", List.of(values()), refused(EINVAL));

    private final int number;
    private final Support support;

    FcntlCommand(int number) {
        this(number, SUPPORTED);
    }

    FcntlCommand(int number, Support support) {
        this.number = number;
        this.support = support;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public Support support() {
        return support;
    }
}
