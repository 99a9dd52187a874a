package io.faultline.substitute.redis;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The Redis substitute's socket for one client connection. A dedicated thread reads it, so that a
/// disconnect is noticed even during a blocking command.
///
/// jedis-mock probes for a disconnect by sending TCP urgent data, which the simulated network does
/// not carry.
final class ClientSocket extends Socket {

    private final BlockingQueue<byte[]> receivedChunks = new LinkedBlockingQueue<>();
    private volatile boolean hasEnded;

    /// Runs until the connection ends.
    void receiveUntilClosed() {
        var buffer = new byte[8192];
        try {
            setTcpNoDelay(true);
            var in = super.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                receivedChunks.add(Arrays.copyOf(buffer, count));
            }
        } catch (IOException _) {
            // A reset ends the input too.
        }
        hasEnded = true;
        receivedChunks.add(new byte[0]);
    }

    @Override
    public void sendUrgentData(int data) throws IOException {
        if (hasEnded) {
            throw new SocketException("the client has closed the connection");
        }
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            private ByteArrayInputStream chunk = new ByteArrayInputStream(new byte[0]);

            @Override
            public int read() throws IOException {
                if (chunk.available() == 0 && !(hasEnded && receivedChunks.isEmpty())) {
                    try {
                        chunk = new ByteArrayInputStream(receivedChunks.take());
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                }
                return chunk.read();
            }
        };
    }
}
