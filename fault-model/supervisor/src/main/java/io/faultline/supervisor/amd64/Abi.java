package io.faultline.supervisor.amd64;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;

/// The architecture-specific constants and structure layouts of Linux on x86-64, which the
/// supervisor needs to emulate system calls.
public final class Abi {
    /// What `uname` reports.
    public static final String MACHINE = "x86_64";

    public static final int PAGE = 4096;

    /// `AUDIT_ARCH_X86_64`, as a seccomp filter sees it.
    public static final int AUDIT_ARCH = 0xC000_003E;

    /// An address at which neither Linux nor common allocators place memory.
    public static final long FREE_ADDRESS = 0x2000_0000_0000L;

    public static final int O_DIRECT = 0x4000;
    public static final int O_DIRECTORY = 0x1_0000;
    public static final int O_NOFOLLOW = 0x2_0000;

    public static final int STAT_SIZE = 144;

    /// `struct epoll_event` is packed.
    public static final int EPOLL_EVENT_SIZE = 12;

    public static final int EPOLL_DATA_OFFSET = 4;

    /// The index of the argument of `clone` that points to the child's thread id.
    public static final int CLONE_CHILD_TID = 3;

    /// The size of a signal frame on a processor with AVX-512 and AMX, which guests always see.
    public static final long SIGNAL_FRAME = 11_952;

    /// The runtimes' own switches, for a machine that cannot trap `cpuid`. They keep OpenSSL from
    /// `rdrand` and `rdseed`, and glibc from AVX-512, for which its loader searches more
    /// directories.
    public static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "OPENSSL_ia32cap", "~0x4000000000000000:~0x40000",
                    "GLIBC_TUNABLES",
                            "glibc.cpu.hwcaps=-AVX512F,-AVX512CD,-AVX512BW,-AVX512DQ,-AVX512VL,-RTM");

    private static final long SECOND = 1_000_000_000;
    private static final int BLOCK = 512;

    private Abi() {}

    /// The fields of `struct stat` that the simulation uses.
    ///
    /// @param modified in nanoseconds since 1970
    /// @param changed the time of the last change of the content or the attributes
    public record Stat(
            long device,
            long inode,
            long links,
            int mode,
            int owner,
            int group,
            long size,
            long modified,
            long changed,
            long accessed) {

        public Stat(
                long device,
                long inode,
                long links,
                int mode,
                int owner,
                long size,
                long modified) {
            this(device, inode, links, mode, owner, owner, size, modified, modified, modified);
        }

        public static Stat decode(ByteBuffer stat) {
            return new Stat(
                    stat.getLong(0),
                    stat.getLong(8),
                    stat.getLong(16),
                    stat.getInt(24),
                    stat.getInt(28),
                    stat.getLong(48),
                    stat.getLong(88) * SECOND + stat.getLong(96));
        }

        public ByteBuffer encode() {
            var stat = struct(STAT_SIZE);
            stat.putLong(device)
                    .putLong(inode)
                    .putLong(links)
                    .putInt(mode)
                    .putInt(owner)
                    .putInt(group);
            stat.position(48).putLong(size).putLong(PAGE).putLong(Math.ceilDiv(size, BLOCK));
            for (long time : new long[] {accessed, modified, changed}) {
                stat.putLong(Math.floorDiv(time, SECOND)).putLong(Math.floorMod(time, SECOND));
            }
            return stat;
        }
    }

    /// Whether this JVM runs on Linux for x86-64.
    public static boolean isNative() {
        return "Linux".equals(System.getProperty("os.name"))
                && "amd64".equals(System.getProperty("os.arch"));
    }

    /// A structure of zeros, in the machine's byte order.
    public static ByteBuffer struct(int size) {
        return struct(new byte[size]);
    }

    public static ByteBuffer struct(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
