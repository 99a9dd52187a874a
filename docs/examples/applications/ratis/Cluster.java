import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

import java.util.UUID;
import java.util.stream.Stream;

/// The servers of the Raft group.
final class Cluster {

    static final int PORT = 6000;

    static final RaftGroup GROUP =
            RaftGroup.valueOf(
                    RaftGroupId.valueOf(new UUID(0, 1)),
                    Stream.of("ratis1", "ratis2", "ratis3")
                            .map(name ->
                                    RaftPeer.newBuilder()
                                            .setId(name)
                                            .setAddress(name + ":" + PORT)
                                            .build())
                            .toList());

    private Cluster() {}
}
