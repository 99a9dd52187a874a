package io.faultline.linux.abi;

import static io.faultline.linux.Errno.ENOSYS;
import static io.faultline.linux.abi.Support.SUPPORTED;
import static io.faultline.linux.abi.Support.partial;
import static io.faultline.linux.abi.Support.refused;

import java.util.List;

/// The operations of `futex(2)`.
public enum FutexOperation implements Feature.Numbered {
    FUTEX_WAIT(0),
    FUTEX_WAKE(1),
    FUTEX_REQUEUE(3, partial("wakes the threads instead of moving them")),
    FUTEX_CMP_REQUEUE(4, partial("wakes the threads instead of moving them")),
    FUTEX_WAKE_OP(5, refused(ENOSYS)),
    FUTEX_LOCK_PI(6, partial("threads have no priorities, and get the lock in any order")),
    FUTEX_UNLOCK_PI(7),
    FUTEX_TRYLOCK_PI(8),
    FUTEX_WAIT_BITSET(9),
    FUTEX_WAKE_BITSET(10),
    FUTEX_LOCK_PI2(13, partial("as `FUTEX_LOCK_PI`"));

    public static final FeatureTable<FutexOperation> TABLE =
            new FeatureTable<>("futex", List.of(values()), refused(ENOSYS));

    private final int number;
    private final Support support;

    FutexOperation(int number) {
        this(number, SUPPORTED);
    }

    FutexOperation(int number, Support support) {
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
