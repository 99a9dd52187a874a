package io.faultline.model.runtime.net;

import io.faultline.jdk.Address;
import io.faultline.model.Bytes;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.network.Network;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The names and addresses of the nodes of a run, as a name service knows them that never fails.
/// The first one is 10.0.0.1.
public final class NameService {

    private static final String LOCALHOST = "localhost";
    private static final int FIRST = 10 << 24 | 1;

    private final List<Node> nodes;
    private final Network network;
    private final Map<String, Node> names = new HashMap<>(); // looked up, never iterated
    private final Map<Integer, NetworkStack> stacks = new HashMap<>(); // likewise

    private List<Bytes> sizes = List.of();

    /// @param nodes in order of their positions in the cluster
    public NameService(List<Node> nodes, Network network) {
        this.nodes = nodes;
        this.network = network;
        nodes.forEach(node -> names.put(node.id().name(), node));
        nodes.forEach(node -> names.putIfAbsent(node.id().name().toLowerCase(Locale.ROOT), node));
    }

    /// That of a system.
    public static NameService of(World world) {
        return world.shared(
                NameService.class, () -> new NameService(world.nodes(), world.network()));
    }

    /// What a node has for the sockets of its programs.
    public NetworkStack stack(Node node) {
        return stacks.computeIfAbsent(
                FIRST + node.index(), address -> new NetworkStack(node, network, this, address));
    }

    /// Has it observed whenever a program has received so much in a row.
    public void observe(Collection<Bytes> sizes) {
        this.sizes = sizes.stream().distinct().sorted(Comparator.comparing(Bytes::count)).toList();
    }

    /// The sizes of what is received that are observed, the smallest first.
    List<Bytes> sizes() {
        return sizes;
    }

    /// All names, as `/etc/hosts` has them.
    String hosts() {
        var text = new StringBuilder("127.0.0.1 localhost\n");
        for (var node : nodes) {
            int address = FIRST + node.index();
            text.append(Address.text(address)).append(' ').append(node.id()).append('\n');
        }
        return text.toString();
    }

    /// All machines, in order.
    List<NetworkStack> stacks() {
        return nodes.stream().map(this::stack).toList();
    }

    /// The machine that has an address; null if there is none.
    NetworkStack at(int address) {
        int index = address - FIRST;
        return index < 0 || index >= nodes.size() ? null : stack(nodes.get(index));
    }

    /// The address of a name, or [io.faultline.jdk.Sockets#UNKNOWN]. Case is ignored (RFC 4343).
    int lookup(String name) {
        if (name.equalsIgnoreCase(LOCALHOST)) {
            return Address.LOOPBACK;
        }
        var node = names.getOrDefault(name, names.get(name.toLowerCase(Locale.ROOT)));
        return node == null ? NetworkStack.UNKNOWN : FIRST + node.index();
    }

    /// The name of an address; null if it has none.
    String name(int address) {
        if (Address.isLoopback(address)) {
            return LOCALHOST;
        }
        var stack = at(address);
        return stack == null ? null : stack.host().id().name();
    }
}
