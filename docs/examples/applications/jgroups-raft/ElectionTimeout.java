import org.jgroups.JChannel;
import org.jgroups.protocols.raft.ELECTION;

import java.util.concurrent.ThreadLocalRandom;

/// A workaround. jgroups-raft starts elections only when the view changes; this also starts one
/// when a member that sees a majority has no leader.
record ElectionTimeout(JChannel channel) implements Runnable {

    @Override
    public void run() {
        ELECTION election = channel.getProtocolStack().findProtocol(ELECTION.class);
        var raft = election.raft();
        try {
            while (true) {
                Thread.sleep(ThreadLocalRandom.current().nextLong(2_000, 4_000));
                if (raft.leader() == null && channel.getView().size() >= raft.majority()) {
                    election.startVotingThread();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
