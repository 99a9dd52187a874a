package io.faultline.supervisor.arch;

import io.faultline.linux.StatLayout;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;

/// The constants and structure layouts of Linux on this machine's processor, which the supervisor
/// needs to emulate system calls.
public final class Abi {
    /// That of this machine; on an unsupported machine, any other. See [#isSupportedPlatform].
    public static final Architecture ARCHITECTURE = matchingThisJvmOrFirst(Architecture.all());

    public static final InstructionSet INSTRUCTION_SET = ARCHITECTURE.instructionSet();

    public static final int PAGE_SIZE = 4096;

    /// An address at which neither Linux nor common allocators place memory.
    public static final long UNUSED_ADDRESS = 0x2000_0000_0000L;

    private static final Architecture.Conventions CONVENTIONS = ARCHITECTURE.abiConventions();
    private static final StatLayout STAT_LAYOUT = CONVENTIONS.statLayout();

    public static final int O_DIRECT = CONVENTIONS.openFlags().direct();
    public static final int O_DIRECTORY = CONVENTIONS.openFlags().directory();
    public static final int O_NOFOLLOW = CONVENTIONS.openFlags().noFollow();
    public static final int STAT_SIZE = STAT_LAYOUT.size();
    public static final int EPOLL_EVENT_SIZE = CONVENTIONS.epollEventSize();
    public static final int EPOLL_DATA_OFFSET = EPOLL_EVENT_SIZE - Long.BYTES;
    public static final int CLONE_CHILD_TID_INDEX = CONVENTIONS.cloneChildTidIndex();

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int STAT_BLOCK_SIZE = 512;

    private Abi() {}

    /// The fields of `struct stat` that the simulation uses.
    ///
    /// @param mtime in nanoseconds since 1970
    /// @param ctime the time of the last change of the content or the attributes
    public record Stat(
            long device,
            long inode,
            long linkCount,
            int mode,
            int owner,
            int group,
            long size,
            long mtime,
            long ctime,
            long atime) {

        public Stat(
                long device,
                long inode,
                long linkCount,
                int mode,
                int owner,
                long size,
                long mtime) {
            this(device, inode, linkCount, mode, owner, owner, size, mtime, mtime, mtime);
        }

        public static Stat decode(ByteBuffer stat) {
            return new Stat(
                    stat.getLong(0),
                    stat.getLong(8),
                    stat.getInt(STAT_LAYOUT.linkCountOffset()),
                    stat.getInt(STAT_LAYOUT.modeOffset()),
                    stat.getInt(STAT_LAYOUT.uidOffset()),
                    stat.getLong(48),
                    stat.getLong(88) * NANOS_PER_SECOND + stat.getLong(96));
        }

        public ByteBuffer encode() {
            var stat = structBuffer(STAT_SIZE);
            stat.putLong(device)
                    .putLong(inode)
                    .putInt(STAT_LAYOUT.linkCountOffset(), (int) linkCount)
                    .putInt(STAT_LAYOUT.modeOffset(), mode);
            stat.position(STAT_LAYOUT.uidOffset()).putInt(owner).putInt(group);
            stat.position(48)
                    .putLong(size)
                    .putLong(PAGE_SIZE)
                    .putLong(Math.ceilDiv(size, STAT_BLOCK_SIZE));
            for (long time : new long[] {atime, mtime, ctime}) {
                stat.putLong(Math.floorDiv(time, NANOS_PER_SECOND))
                        .putLong(Math.floorMod(time, NANOS_PER_SECOND));
            }
            return stat;
        }
    }

    private static Architecture matchingThisJvmOrFirst(List<Architecture> all) {
        return all.stream().filter(Abi::matchesThisJvm).findFirst().orElse(all.getFirst());
    }

    /// On macOS, `os.arch` can be what `uname` reports.
    private static boolean matchesThisJvm(Architecture candidate) {
        return List.of(candidate.names().osArch(), candidate.names().unameMachine())
                .contains(System.getProperty("os.arch"));
    }

    /// Whether this JVM runs on Linux for a supported processor.
    public static boolean isSupportedPlatform() {
        return "Linux".equals(System.getProperty("os.name")) && matchesThisJvm(ARCHITECTURE);
    }

    /// The architecture of this JVM, on any operating system; empty if it is not supported.
    public static Optional<Architecture> jvmArchitecture() {
        return Optional.of(ARCHITECTURE).filter(Abi::matchesThisJvm);
    }

    /// A structure of zeros, in the machine's byte order.
    public static ByteBuffer structBuffer(int size) {
        return structBuffer(new byte[size]);
    }

    public static ByteBuffer structBuffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
