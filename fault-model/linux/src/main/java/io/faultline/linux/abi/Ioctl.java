package io.faultline.linux.abi;

import static io.faultline.linux.Errno.ENOTTY;
import static io.faultline.linux.Errno.EOPNOTSUPP;
import static io.faultline.linux.abi.Support.SUPPORTED;
import static io.faultline.linux.abi.Support.deniedAsOnLinux;
import static io.faultline.linux.abi.Support.partial;
import static io.faultline.linux.abi.Support.refused;
import static io.faultline.linux.abi.Support.unsupportedOptional;

import java.util.List;

/// The requests of `ioctl(2)`.
public enum Ioctl implements Feature.Numbered {
    FIONREAD(0x541B),
    FIONBIO(0x5421),
    FIONCLEX(0x5450),
    FIOCLEX(0x5451),
    FIOASYNC(0x5452, partial("sets `O_ASYNC`, but no `SIGIO` is sent")),
    SIOCOUTQ(0x5411),
    SIOCOUTQNSD(0x894B),
    SIOCGIFNAME(0x8910),
    SIOCGIFCONF(0x8912),
    SIOCGIFFLAGS(0x8913),
    SIOCGIFADDR(0x8915),
    SIOCGIFBRDADDR(0x8919),
    SIOCGIFNETMASK(0x891B),
    SIOCGIFMTU(0x8921),
    SIOCGIFHWADDR(0x8927),
    SIOCGIFINDEX(0x8933),
    SIOCGIFTXQLEN(0x8942),
    TCGETS(0x5401, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCSETS(0x5402, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCSETSW(0x5403, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCSETSF(0x5404, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCGETA(0x5405, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCSBRK(0x5409, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCXONC(0x540A, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCFLSH(0x540B, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCSCTTY(0x540E, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCGPGRP(0x540F, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCSPGRP(0x5410, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCGWINSZ(0x5413, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCSWINSZ(0x5414, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCNOTTY(0x5422, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCGSID(0x5429, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TCGETS2(0x802C_542A, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    TIOCGPTN(0x8004_5430, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    OTHER_TERMINAL_REQUESTS(0x5400, deniedAsOnLinux(ENOTTY, "a host has no terminal")),
    BLKSSZGET(0x1268, deniedAsOnLinux(ENOTTY, "a host has no block device")),
    BLKGETSIZE64(0x8008_1272, deniedAsOnLinux(ENOTTY, "a host has no block device")),
    FICLONE(0x4004_9409, deniedAsOnLinux(EOPNOTSUPP, "as on ext4, files share no blocks")),
    FICLONERANGE(0x4020_940D, deniedAsOnLinux(EOPNOTSUPP, "as on ext4, files share no blocks")),
    FS_IOC_GETFLAGS(0x8008_6601, unsupportedOptional(ENOTTY)),
    FS_IOC_SETFLAGS(0x4008_6602, unsupportedOptional(ENOTTY)),
    FS_IOC_GETVERSION(0x8008_7601, unsupportedOptional(ENOTTY)),
    FS_IOC_FSGETXATTR(0x801C_581F, unsupportedOptional(ENOTTY)),
    FS_IOC_FIEMAP(0xC020_660B, unsupportedOptional(EOPNOTSUPP)),
    RNDGETENTCNT(0x8004_5200, unsupportedOptional(ENOTTY)),
    SIOCETHTOOL(0x8946, deniedAsOnLinux(EOPNOTSUPP, "the interfaces have no driver")),
    SIOCATMARK(0x8905, refused(ENOTTY));

    public static final FeatureTable<Ioctl> TABLE =
            new FeatureTable<>("ioctl", List.of(values()), refused(ENOTTY));

    private final int number;
    private final Support support;

    Ioctl(int number) {
        this(number, SUPPORTED);
    }

    Ioctl(int number, Support support) {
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
