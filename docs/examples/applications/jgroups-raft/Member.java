import io.faultline.client.Register;

import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Objects;

/// A jgroups-raft member, named after its host, that reads and writes one replicated entry.
record Member(ReplicatedStateMachine<String, String> entries) implements Register {

    private static final String KEY = "entry";

    public static void main(String... args) throws Exception {
        var host = InetAddress.getLocalHost().getHostName();
        var channel = new JChannel("raft.xml").name(host);
        var entries = new ReplicatedStateMachine<String, String>(channel);
        try {
            channel.connect("example");
        } catch (Exception e) {
            // For example, the view still contains this member's previous process.
            System.out.println("cannot join: " + e);
            System.exit(1);
        }
        if (Boolean.getBoolean("electionTimeout")) {
            new Thread(new ElectionTimeout(channel)).start();
        }
        Register.use(KEY, Duration.ofMillis(500), new Member(entries.timeout(2_000)));
    }

    @Override
    public String read() throws Exception {
        return Objects.requireNonNullElse(entries.get(KEY), "");
    }

    @Override
    public void write(String value) throws Exception {
        entries.put(KEY, value);
        System.out.println("committed");
    }
}
