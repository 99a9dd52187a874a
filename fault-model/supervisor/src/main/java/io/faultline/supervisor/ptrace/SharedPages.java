package io.faultline.supervisor.ptrace;

import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.arch.Vdso;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// The memory that the supervisor shares with all guests of a host: the clock, the [Vdso], and room
/// for the arguments of injected calls. It is a `memfd`, so it ends with its last user.
public final class SharedPages implements AutoCloseable {
    /// The real descriptor by which each guest can map it.
    static final int DESCRIPTOR = 3;

    /// The address of the room for arguments, in a guest.
    public static final long SCRATCH = Abi.FREE_ADDRESS + 2 * Abi.PAGE;

    static final long VDSO = Abi.FREE_ADDRESS + Abi.PAGE;

    /// The offset of the last page, which holds the code of [#counted] functions.
    private static final int JUMPS = 64 * Abi.PAGE;

    private static final int SIZE = JUMPS + Abi.PAGE;

    /// The offset of the budget of their calls, after the clock's words.
    private static final int CALLS = 24;

    private static final int READ_WRITE = 3;
    private static final int READ_WRITE_EXECUTE = 7;

    private static final byte[] VDSO_IMAGE = Abi.INSTRUCTIONS.vdso().image();
    private static final int JUMP_SIZE = Abi.INSTRUCTIONS.countingJump(0).length;

    /// Only their targets change later: new code could miss the processor's instruction cache.
    private static final byte[] JUMP_CODE = jumps();

    private final List<Long> countedFunctions = new ArrayList<>();
    private final RealSystem real;
    private final long file;
    private final MemorySegment pages;
    private final ByteBuffer clock;

    @SuppressWarnings("restricted")
    public SharedPages(RealSystem real) {
        this.real = real;
        file =
                real.checked(
                        SystemCall.MEMFD_CREATE, real.path("faultline"), Flag.MFD_CLOEXEC.bit());
        real.checked(SystemCall.FTRUNCATE, file, SIZE);
        pages =
                MemorySegment.ofAddress(
                                real.checked(
                                        SystemCall.MMAP,
                                        0,
                                        SIZE,
                                        READ_WRITE,
                                        Flag.MAP_SHARED.bit(),
                                        file,
                                        0))
                        .reinterpret(SIZE);
        clock = pages.asByteBuffer().order(ByteOrder.nativeOrder());
        clock.put(Abi.PAGE, VDSO_IMAGE).put(JUMPS, JUMP_CODE);
    }

    private static byte[] jumps() {
        var page = Abi.struct(Abi.PAGE);
        while (page.hasRemaining()) {
            page.put(Abi.INSTRUCTIONS.countingJump(CALLS - JUMPS - page.position()));
        }
        return page.array();
    }

    /// Their address in the supervisor.
    long address() {
        return pages.address();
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
                        Flag.MAP_SHARED.bit() | Flag.MAP_FIXED.bit(),
                        DESCRIPTOR,
                        0));
    }

    /// Sets the clock that guests read, in nanoseconds.
    ///
    /// @param reads how often they may read it before they stop
    /// @param calls how often they may call a [#counted] function before they stop
    public void setClock(long monotonic, long realtimeOffset, long reads, long calls) {
        clock.putLong(CALLS, calls);
        clock.putLong(Vdso.MONOTONIC, monotonic);
        clock.putLong(Vdso.REALTIME_OFFSET, realtimeOffset);
        clock.putLong(Vdso.BUDGET, reads);
    }

    /// The monotonic clock, which the guests' reads have advanced.
    public long clock() {
        return clock.getLong(Vdso.MONOTONIC);
    }

    /// The address of code that counts the calls of a function, and jumps to it; the function's own
    /// if the page is full.
    public long counted(long function) {
        int index =
                countedFunctions.contains(function)
                        ? countedFunctions.indexOf(function)
                        : countedFunctions.size();
        int offset = JUMPS + index * JUMP_SIZE;
        if (offset == SIZE) {
            return function;
        }
        if (index == countedFunctions.size()) {
            countedFunctions.add(function);
            clock.putLong(offset + JUMP_SIZE - Long.BYTES, function);
        }
        return Abi.FREE_ADDRESS + offset;
    }

    /// Stores code before any guest maps the pages, and returns its address in a guest.
    long code(byte[] code) {
        clock.put(JUMPS - Abi.PAGE, code);
        return Abi.FREE_ADDRESS + JUMPS - Abi.PAGE;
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
