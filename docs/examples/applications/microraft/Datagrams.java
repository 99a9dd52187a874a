import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/// Carries each Raft message in one UDP datagram. MicroRaft has no transport of its own.
class Datagrams implements Transport {

    private static final int PORT = 5700;
    private static final int MAX_BYTES = 65_507;

    private final DatagramChannel channel;

    /// A member's address.
    record Host(String name) implements RaftEndpoint, Serializable {

        @Override
        public Object getId() {
            return name;
        }
    }

    Datagrams() throws IOException {
        channel = DatagramChannel.open().bind(new InetSocketAddress(PORT));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        var bytes = new ByteArrayOutputStream();
        try (var objects = new ObjectOutputStream(bytes)) {
            objects.writeObject(message);
            objects.flush();
            var address = new InetSocketAddress(((Host) target).name(), PORT);
            channel.send(ByteBuffer.wrap(bytes.toByteArray()), address);
        } catch (IOException e) {
            System.err.println("cannot send to " + target + ": " + e);
        }
    }

    @Override
    public boolean isReachable(RaftEndpoint target) {
        return true;
    }

    /// Passes all incoming messages to a node, and never returns.
    void deliverTo(RaftNode node) throws IOException, ClassNotFoundException {
        var buffer = ByteBuffer.allocate(MAX_BYTES);
        while (true) {
            channel.receive(buffer.clear());
            var bytes = new ByteArrayInputStream(buffer.array(), 0, buffer.position());
            try (var objects = new ObjectInputStream(bytes)) {
                node.handle((RaftMessage) objects.readObject());
            }
        }
    }
}
