package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;

import java.util.function.Consumer;
import java.util.function.IntFunction;

/// An open character device of a simulated host, such as `/dev/null` or `/dev/urandom`, or a
/// guest's standard output or error stream. Reads and writes go to callbacks and never block.
public final class Device extends OpenFileDescription {
    /// The maximum number of bytes that one read returns.
    private static final int MAX_READ_BYTES = 1 << 20;

    private static final IntFunction<byte[]> ZERO_SOURCE = byte[]::new;

    private final FileType type;
    private final IntFunction<byte[]> source;
    private final Consumer<byte[]> sink;
    private boolean hasUnfinishedLine;

    private Device(FileType type, int flags, IntFunction<byte[]> source, Consumer<byte[]> sink) {
        super(flags);
        this.type = type;
        this.source = source;
        this.sink = sink;
    }

    /// A device that discards what is written.
    ///
    /// @param source returns up to a number of bytes
    public static Device withSource(int flags, IntFunction<byte[]> source) {
        return new Device(FileType.DEVICE, flags, source, _ -> {});
    }

    /// A pipe whose reader never falls behind.
    public static Device outputPipe(Consumer<byte[]> sink) {
        return new Device(FileType.PIPE, OpenFlags.O_WRONLY, _ -> new byte[0], sink);
    }

    /// A regular file whose lines go to a reader, and which therefore stays empty. Closing it ends
    /// the last line.
    public static Device logFile(int flags, Consumer<byte[]> sink) {
        return new Device(FileType.REGULAR, flags, _ -> new byte[0], sink);
    }

    /// `/dev/zero`.
    public static Device devZero(int flags) {
        return withSource(flags, ZERO_SOURCE);
    }

    /// `/dev/full`.
    public static Device devFull(int flags) {
        return new Device(
                FileType.DEVICE,
                flags,
                byte[]::new,
                _ -> {
                    throw new ErrnoException(Errno.ENOSPC);
                });
    }

    /// Whether a mapping of it is anonymous memory.
    public static boolean isDevZero(OpenFileDescription description) {
        return description instanceof Device device && device.source.equals(ZERO_SOURCE);
    }

    /// Whether `ftruncate` and `fsync` succeed, without an effect.
    public static boolean isLogFile(OpenFileDescription description) {
        return description instanceof Device device && device.type == FileType.REGULAR;
    }

    @Override
    public int readyEvents() {
        return type == FileType.PIPE ? POLLOUT : POLLIN | POLLOUT;
    }

    @Override
    boolean isPollable() {
        return type == FileType.PIPE;
    }

    @Override
    public int available() {
        return type == FileType.DEVICE ? super.available() : 0;
    }

    @Override
    public byte[] read(int limit) {
        return source.apply(Math.min(limit, MAX_READ_BYTES));
    }

    @Override
    public int write(byte[] data) {
        sink.accept(data);
        hasUnfinishedLine = data.length == 0 ? hasUnfinishedLine : data[data.length - 1] != '\n';
        return data.length;
    }

    @Override
    protected void onLastClose() {
        super.onLastClose();
        if (isLogFile(this) && hasUnfinishedLine) {
            sink.accept(new byte[] {'\n'});
        }
    }

    @Override
    public long seek(long offset, int whence) {
        ErrnoException.failIf(type == FileType.PIPE, Errno.ESPIPE);
        return 0;
    }

    @Override
    protected FileType type() {
        return type;
    }
}
