package sun.nio.ch;

import io.faultline.linux.SocketCalls;
import io.faultline.linux.TcpCalls;

import java.util.function.IntSupplier;

/// The file descriptor of a simulated TCP or UDP socket. It forwards a program's calls to the
/// simulated network stack, and wakes waiting threads when readiness changes.
final class SocketDescriptor extends Descriptor implements Stream {

    private final SocketCalls simulatedSocket;

    SocketDescriptor(SocketCalls simulatedSocket) {
        this.simulatedSocket = simulatedSocket;
        simulatedSocket.addReadinessListener(this::changed);
    }

    /// The socket in the simulated network stack.
    SocketCalls simulatedSocket() {
        return simulatedSocket;
    }

    /// Makes a simulated system call, on the simulator's thread.
    static int call(IntSupplier call) {
        return ProgramThreads.outside(call::getAsInt);
    }

    @Override
    int readyEvents() {
        return simulatedSocket.readyEvents();
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        int count = call(() -> simulatedSocket.read(to, offset, length));
        Computation.runPendingWork();
        return count;
    }

    @Override
    public int write(byte[] from, int offset, int length) {
        return call(() -> simulatedSocket.write(from, offset, length));
    }

    @Override
    void close() {
        simulatedSocket.close();
    }

    @Override
    void awaitCloseCompletion() {
        if (simulatedSocket instanceof TcpCalls tcp && tcp.lingerNanos() > 0) {
            await(SocketCalls.POLLHUP, tcp.lingerNanos());
        }
    }
}
