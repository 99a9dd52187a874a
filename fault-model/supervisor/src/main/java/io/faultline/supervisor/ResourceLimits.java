package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.Resource;
import io.faultline.supervisor.file.DescriptorTable;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.EnumMap;
import java.util.Map;

/// The resource limits of one native process (`getrlimit(2)`). They do not depend on the real
/// machine. Limits compare as unsigned numbers.
final class ResourceLimits {
    static final long UNLIMITED = -1;

    /// `/proc/sys/fs/nr_open`.
    static final long MAX_DESCRIPTORS = 1 << 20;

    private final Map<Resource, Limit> limits = new EnumMap<>(Resource.class);

    /// @param maxHardLimit up to which the hard limit can be raised
    record Limit(long soft, long hard, long maxHardLimit) {}

    ResourceLimits copy() {
        var copy = new ResourceLimits();
        copy.limits.putAll(limits);
        return copy;
    }

    Limit get(Resource resource) {
        var limit = limits.get(resource);
        if (limit != null) {
            return limit;
        }
        if (resource == Resource.RLIMIT_NOFILE) {
            return new Limit(
                    DescriptorTable.DEFAULT_LIMIT, DescriptorTable.DEFAULT_LIMIT, MAX_DESCRIPTORS);
        }
        long soft =
                resource == Resource.RLIMIT_STACK
                        ? GuestLauncher.STACK_LIMIT_BYTES
                        : resource == Resource.RLIMIT_CORE ? 0 : UNLIMITED;
        return new Limit(soft, UNLIMITED, UNLIMITED);
    }

    /// The soft limit; [Long#MAX_VALUE] if there is none.
    long softLimit(Resource resource) {
        return get(resource).soft < 0 ? Long.MAX_VALUE : get(resource).soft;
    }

    void set(Resource resource, long soft, long hard) {
        var old = get(resource);
        ErrnoException.failIf(Long.compareUnsigned(soft, hard) > 0, Errno.EINVAL);
        ErrnoException.failIf(Long.compareUnsigned(hard, old.maxHardLimit) > 0, Errno.EPERM);
        limits.put(
                resource,
                new Limit(
                        soft,
                        hard,
                        Long.compareUnsigned(hard, old.hard) < 0 ? hard : old.maxHardLimit));
    }
}
