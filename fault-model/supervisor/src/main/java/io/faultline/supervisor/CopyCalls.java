package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.Pipe;
import io.faultline.supervisor.file.SeekableFile;

import java.util.function.IntConsumer;

/// The simulated kernel's handlers for the calls that copy between two descriptors: `sendfile`,
/// `splice` and `copy_file_range`.
record CopyCalls(Kernel kernel, TransferCalls transferCalls) {
    /// How much one call copies into a file.
    private static final int MAX_FILE_COPY_BYTES = 1 << 26;

    /// One side of a copy.
    ///
    /// @param offsetAddress the address of the position in a file; 0 for its file offset
    private record End(OpenFileDescription description, long offsetAddress) {
        long readPosition(InterceptedCall call) {
            if (offsetAddress == 0) {
                return description instanceof SeekableFile file ? file.position() : 0;
            }
            ErrnoException.failIf(!(description instanceof SeekableFile), Errno.ESPIPE);
            long position = call.memory.readLong(offsetAddress);
            ErrnoException.failIf(position < 0, Errno.EINVAL);
            return position;
        }
    }

    long sendfile(InterceptedCall call) {
        return copy(
                call,
                new End(call.descriptionArg(1, OpenFile.class, Errno.EINVAL), call.arg(2)),
                new End(call.descriptionArg(0), 0),
                call.arg(3),
                0);
    }

    long splice(InterceptedCall call) {
        int flags = kernel.requireSupportedFlags(Flag.Group.SPLICE, call.intArg(5));
        ErrnoException.failIf(
                !(call.descriptionArg(0) instanceof Pipe.End)
                        && !(call.descriptionArg(2) instanceof Pipe.End),
                Errno.EINVAL);
        return copy(call, Flag.SPLICE_F_NONBLOCK.isIn(flags) ? Flag.MSG_DONTWAIT.bit() : 0);
    }

    long copyFileRange(InterceptedCall call) {
        var source = call.descriptionArg(0, OpenFile.class, Errno.EINVAL);
        var sink = call.descriptionArg(2, OpenFile.class, Errno.EINVAL);
        ErrnoException.failIf(call.intArg(5) != 0, Errno.EINVAL);
        ErrnoException.failIf(source.isDirectory() || sink.isDirectory(), Errno.EISDIR);
        ErrnoException.failIf(OpenFlags.has(sink.flags(), OpenFlags.O_APPEND), Errno.EBADF);
        return copy(call, 0);
    }

    /// `splice` and `copy_file_range` have the same arguments.
    private long copy(InterceptedCall call, int flags) {
        return copy(
                call,
                new End(call.descriptionArg(0), call.arg(1)),
                new End(call.descriptionArg(2), call.arg(3)),
                call.arg(4),
                flags);
    }

    /// Takes from the source only what the sink has accepted.
    ///
    /// @param flags of `send(2)`
    private long copy(InterceptedCall call, End source, End sink, long length, int flags) {
        ErrnoException.failIf(
                !source.description.isReadable() || !sink.description.isWritable(), Errno.EBADF);
        ErrnoException.failIf(
                length < 0
                        || sink.description instanceof OpenFile
                                && OpenFlags.has(sink.description.flags(), OpenFlags.O_APPEND),
                Errno.EINVAL);
        long from = source.readPosition(call);
        long to = sink.readPosition(call);
        int limit =
                (int)
                        Math.min(
                                length,
                                sink.description instanceof OpenFile
                                        ? MAX_FILE_COPY_BYTES
                                        : TransferCalls.STREAM_CHUNK_BYTES);
        byte[] data;
        try {
            data =
                    source.description instanceof SeekableFile file
                            ? file.readAt(from, limit)
                            : source.description.peek(limit);
        } catch (ErrnoException e) {
            return transferCalls.failOrBlock(
                    call, source.description, OpenFileDescription.POLLIN, flags, e.errno());
        }
        if (data.length == 0) {
            return 0;
        }
        IntConsumer copied =
                count -> {
                    if (!(source.description instanceof SeekableFile file)) {
                        source.description.read(count);
                    } else if (source.offsetAddress == 0) {
                        file.setPosition(from + count);
                    }
                    call.memory.writeLongs(source.offsetAddress, from + count);
                    call.memory.writeLongs(sink.offsetAddress, to + count);
                };
        if (sink.description instanceof OpenFile file) {
            return transferCalls.writeFile(
                    call,
                    file,
                    data,
                    sink.offsetAddress == 0 ? TransferCalls.CURRENT_OFFSET : to,
                    0,
                    copied);
        }
        try {
            int count = sink.description.write(TransferCalls.traceChecksum(call, data));
            copied.accept(count);
            return count;
        } catch (ErrnoException e) {
            return transferCalls.failOrBlock(
                    call, sink.description, OpenFileDescription.POLLOUT, flags, e.errno());
        }
    }
}
