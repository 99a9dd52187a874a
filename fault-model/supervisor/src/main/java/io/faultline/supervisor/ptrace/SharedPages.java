package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.amd64.Vdso;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// The memory that the supervisor shares with all guests of a host: the clock, the [Vdso], and room
/// for the arguments of injected calls. It is a `memfd`, so it ends with its last user.
public final class SharedPages implements AutoCloseable {
    /// The real descriptor by which each guest can map it.
    static final int DESCRIPTOR = 3;

    /// The address of the room for arguments, in a guest.
    public static final long SCRATCH = Abi.FREE_ADDRESS + 2 * Abi.PAGE;

    static final long VDSO = Abi.FREE_ADDRESS + Abi.PAGE;

    private static final int SIZE = 64 * Abi.PAGE;
    private static final int MFD_CLOEXEC = 1;
    private static final int READ_WRITE = 3;
    private static final int READ_WRITE_EXECUTE = 7;
    private static final int MAP_SHARED = 0x01;
    private static final int MAP_FIXED = 0x10;

    private final RealSystem real;
    private final long file;
    private final MemorySegment pages;
    private final ByteBuffer clock;

    @SuppressWarnings("restricted")
    public SharedPages(RealSystem real) {
        this.real = real;
        file = real.checked(SystemCall.MEMFD_CREATE, real.path("faultline"), MFD_CLOEXEC);
        real.checked(SystemCall.FTRUNCATE, file, SIZE);
        pages =
                MemorySegment.ofAddress(
                                real.checked(
                                        SystemCall.MMAP, 0, SIZE, READ_WRITE, MAP_SHARED, file, 0))
                        .reinterpret(SIZE);
        clock = pages.asByteBuffer().order(ByteOrder.nativeOrder());
        MemorySegment.copy(Vdso.image(), 0, pages, ValueLayout.JAVA_BYTE, Abi.PAGE, Abi.PAGE);
    }

    long file() {
        return file;
    }

    void mapInto(Tracee tracee) {
        ErrnoException.check(
                tracee.execute(
                        SystemCall.MMAP,
                        Abi.FREE_ADDRESS,
                        SIZE,
                        READ_WRITE_EXECUTE,
                        MAP_SHARED | MAP_FIXED,
                        DESCRIPTOR,
                        0));
    }

    /// Sets the clock that guests read, in nanoseconds.
    ///
    /// @param reads how often they may read it before they stop
    public void setClock(long monotonic, long realtimeOffset, long reads) {
        clock.putLong(Vdso.MONOTONIC, monotonic);
        clock.putLong(Vdso.REALTIME_OFFSET, realtimeOffset);
        clock.putLong(Vdso.BUDGET, reads);
    }

    /// The monotonic clock, which the guests' reads have advanced.
    public long clock() {
        return clock.getLong(Vdso.MONOTONIC);
    }

    /// Stores a path, and returns its address in a guest.
    public long path(String path) {
        pages.setString(SCRATCH - Abi.FREE_ADDRESS, path);
        return SCRATCH;
    }

    @Override
    public void close() {
        real.call(SystemCall.MUNMAP, pages.address(), SIZE);
        real.call(SystemCall.CLOSE, file);
    }
}
