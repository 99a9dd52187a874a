package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.MountTable;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.file.SeekableFile;
import io.faultline.supervisor.file.UnixSocket;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.Arrays;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32;

/// The simulated kernel's handlers for reading and writing files, pipes and sockets: `read`,
/// `write`, their vector and positional forms, and `sendfile`. They block the calling thread if a
/// blocking descriptor is not ready.
record TransferCalls(Kernel kernel) {
    static final int MSG_NOSIGNAL = 0x4000;

    private static final int STANDARD_OUTPUT = 1;
    private static final int STANDARD_ERROR = 2;
    private static final int MSG_PEEK = 0x2;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_WAITALL = 0x100;

    /// How much is offered to a pipe or socket at once.
    private static final int STREAM_CHUNK = 1 << 18;

    /// Reads without taking descriptors, so any that arrive are closed.
    ///
    /// @param flags of `recv(2)`
    long read(InterceptedCall call, GuestBuffers buffers, int flags) {
        long result = receive(call, buffers, flags);
        if (call.description(0) instanceof UnixSocket socket) {
            socket.takeRights().forEach(OpenFileDescription::release);
        }
        return result;
    }

    /// Copies a part of a file, as `sendfile(2)`.
    long sendfile(InterceptedCall call) {
        var sink = call.description(0);
        var source = call.description(1, OpenFile.class, Errno.EINVAL);
        ErrnoException.failIf(!sink.isWritable() || !source.isReadable(), Errno.EBADF);
        // Programs then copy by themselves, with writes that the disk model can stall.
        ErrnoException.failIf(sink instanceof OpenFile, Errno.EINVAL);
        long from = call.arg(2) == 0 ? source.position() : call.memory.readLong(call.arg(2));
        var data = source.readAt(from, Math.clamp(call.arg(3), 0, STREAM_CHUNK));
        try {
            int count = data.length == 0 ? 0 : sink.write(traced(call, data));
            if (call.arg(2) == 0) {
                source.seek(from + count, 0);
            }
            call.memory.writeLongs(call.arg(2), from + count);
            return count;
        } catch (ErrnoException e) {
            return failOrBlock(call, sink, OpenFileDescription.OUT, 0, e.errno());
        }
    }

    /// @param flags of `recv(2)`
    long receive(InterceptedCall call, GuestBuffers buffers, int flags) {
        var source = call.description(0);
        ErrnoException.failIf(!source.isReadable(), Errno.EBADF);
        if (source instanceof InetSocket socket && socket.isDrained()) {
            return failOrBlock(
                    call,
                    source,
                    OpenFileDescription.IN,
                    flags,
                    Errno.EAGAIN); // Too common for an exception.
        }
        try {
            byte[] bytes;
            do {
                bytes = take(call, source, buffers.length() - call.progress, flags);
                buffers.scatter(call.progress, bytes);
                call.progress += bytes.length;
            } while ((flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL
                    && bytes.length > 0
                    && call.progress < buffers.length());
            return call.progress;
        } catch (ErrnoException e) {
            return failOrBlock(call, source, OpenFileDescription.IN, flags, e.errno());
        }
    }

    private byte[] take(InterceptedCall call, OpenFileDescription source, int limit, int flags) {
        if (source instanceof SignalFile signals) {
            return signals.read(kernel.signals(), call.thread, limit);
        }
        if ((flags & MSG_PEEK) == 0) {
            return source.read(limit);
        }
        if (source instanceof InetSocket socket) {
            return socket.peek(limit);
        }
        if (source instanceof UnixSocket socket) {
            return socket.peek(limit);
        }
        throw kernel.unsupported("MSG_PEEK on a netlink socket", Errno.EOPNOTSUPP);
    }

    private static long failOrBlock(
            InterceptedCall call,
            OpenFileDescription description,
            int event,
            int flags,
            int errno) {
        long result = call.progress > 0 ? call.progress : -errno;
        if (errno != Errno.EAGAIN || !description.isBlocking() || (flags & MSG_DONTWAIT) != 0) {
            return result;
        }
        return awaitEvent(call, description, event, result);
    }

    /// Blocks until a description is ready, or its socket timeout expires.
    static long awaitEvent(
            InterceptedCall call, OpenFileDescription description, int event, long onTimeout) {
        long timeout = SocketOptionCalls.timeout(description, event);
        int wakes = event | OpenFileDescription.ERROR | OpenFileDescription.HANGUP;
        return call.timeout(timeout)
                .await(
                        () -> (description.ready() & wakes) != 0,
                        timeout == InterceptedCall.FOREVER
                                ? InterceptedCall.OnSignal.RESTART
                                : InterceptedCall.OnSignal.FAIL,
                        onTimeout);
    }

    long readAt(InterceptedCall call, GuestBuffers buffers) {
        ErrnoException.failIf(call.arg(3) < 0, Errno.EINVAL);
        var bytes =
                call.description(0, SeekableFile.class, Errno.ESPIPE)
                        .readAt(call.arg(3), buffers.length());
        buffers.scatter(0, bytes);
        return bytes.length;
    }

    /// @param flags of `send(2)`
    long write(InterceptedCall call, GuestBuffers buffers, int flags) {
        var sink = call.description(0);
        ErrnoException.failIf(!sink.isWritable(), Errno.EBADF);
        if (sink instanceof OpenFile file) {
            return writeFile(call, file, buffers, data -> observed(call, data, file.write(data)));
        }
        try {
            do {
                var data = traced(call, buffers.gather(call.progress, STREAM_CHUNK));
                call.progress += observed(call, data, sink.write(data));
            } while (call.progress < buffers.length());
            return call.progress;
        } catch (ErrnoException e) {
            if (e.errno() == Errno.EPIPE && (flags & MSG_NOSIGNAL) == 0) {
                kernel.signals()
                        .send(
                                call.thread,
                                new SignalInfo(
                                        SignalDelivery.SIGPIPE,
                                        SignalInfo.SI_USER,
                                        call.process.id,
                                        0));
            }
            return failOrBlock(call, sink, OpenFileDescription.OUT, flags, e.errno());
        }
    }

    /// Shows the process's observer what was written to standard output or standard error.
    private static int observed(InterceptedCall call, byte[] data, int written) {
        int descriptor = call.intArg(0);
        if (written > 0 && (descriptor == STANDARD_OUTPUT || descriptor == STANDARD_ERROR)) {
            call.process.observer.wrote(
                    written == data.length ? data : Arrays.copyOf(data, written),
                    descriptor == STANDARD_ERROR);
        }
        return written;
    }

    long writeAt(InterceptedCall call, GuestBuffers buffers) {
        var file = call.description(0, OpenFile.class, Errno.ESPIPE);
        ErrnoException.failIf(!file.isWritable(), Errno.EBADF);
        return writeFile(call, file, buffers, data -> file.writeAt(call.arg(3), data));
    }

    private long writeFile(
            InterceptedCall call,
            OpenFile file,
            GuestBuffers buffers,
            ToIntFunction<byte[]> write) {
        if (OpenFileCalls.stalls(kernel, call, file)) {
            return InterceptedCall.BLOCKED;
        }
        int count = write.applyAsInt(traced(call, buffers.gather(0, buffers.length())));
        if (file.mount() != MountTable.Mount.DISK
                || !OpenFlags.has(file.flags(), OpenFlags.DATA_SYNC)) {
            return count;
        }
        var mode =
                OpenFlags.has(file.flags(), OpenFlags.FULL_SYNC)
                        ? Disk.SyncMode.FULL
                        : Disk.SyncMode.DATA;
        long from =
                call.name == SystemCall.WRITE || call.name == SystemCall.WRITEV
                        ? file.position() - count
                        : call.arg(3);
        return kernel.scheduler()
                .awaitDisk(
                        call,
                        done -> file.sync(mode, from, count, done),
                        result -> kernel.scheduler().complete(call, result < 0 ? result : count));
    }

    private static byte[] traced(InterceptedCall call, byte[] data) {
        if (call.details != null) {
            var checksum = new CRC32();
            checksum.update(data);
            call.details.add("data with CRC " + Long.toHexString(checksum.getValue()));
        }
        return data;
    }
}
