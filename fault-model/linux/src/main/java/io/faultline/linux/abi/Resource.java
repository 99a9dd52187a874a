package io.faultline.linux.abi;

import static io.faultline.linux.Errno.EINVAL;
import static io.faultline.linux.abi.Support.SUPPORTED;
import static io.faultline.linux.abi.Support.deniedAsOnLinux;
import static io.faultline.linux.abi.Support.partial;

import java.util.List;

/// The resources that `setrlimit(2)` limits, in the order of their numbers.
public enum Resource implements Feature.Numbered {
    RLIMIT_CPU(0, partial("stored, but not enforced")),
    RLIMIT_FSIZE(1),
    RLIMIT_DATA(2),
    RLIMIT_STACK(3),
    RLIMIT_CORE(4, partial("no core file is written")),
    RLIMIT_RSS(5),
    RLIMIT_NPROC(6),
    RLIMIT_NOFILE(
            7,
            partial(
                    "65,536 at first; a process that has not lowered it may raise it to"
                            + " 1,048,576")),
    RLIMIT_MEMLOCK(8, partial("stored, but not enforced")),
    RLIMIT_AS(9),
    RLIMIT_LOCKS(10),
    RLIMIT_SIGPENDING(11, partial("stored, but not enforced")),
    RLIMIT_MSGQUEUE(12, partial("stored, but not enforced")),
    RLIMIT_NICE(13, partial("stored, but not enforced")),
    RLIMIT_RTPRIO(14, partial("stored, but not enforced")),
    RLIMIT_RTTIME(15, partial("stored, but not enforced"));

    public static final FeatureTable<Resource> TABLE =
            new FeatureTable<>("rlimit", List.of(values()), deniedAsOnLinux(EINVAL, ""));

    private final int number;
    private final Support support;

    Resource(int number) {
        this(number, SUPPORTED);
    }

    Resource(int number, Support support) {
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
