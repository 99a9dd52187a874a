package io.faultline.model.runtime.net;

import static io.faultline.linux.Errno.EACCES;
import static io.faultline.linux.Errno.EADDRINUSE;
import static io.faultline.linux.Errno.EADDRNOTAVAIL;
import static io.faultline.linux.Errno.EAGAIN;
import static io.faultline.linux.Errno.ECONNREFUSED;
import static io.faultline.linux.Errno.EDESTADDRREQ;
import static io.faultline.linux.Errno.EINVAL;
import static io.faultline.linux.Errno.EMSGSIZE;
import static io.faultline.linux.Errno.ENETUNREACH;

import io.faultline.linux.Address;
import io.faultline.linux.UdpCalls;
import io.faultline.linux.abi.SocketOption;
import io.faultline.model.network.SocketMessage.Datagram;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;

/// A simulated UDP socket, with non-blocking calls that return Linux error numbers. Datagrams may
/// be lost, delayed or duplicated, and are dropped when the receive buffer is full.
final class UdpSocket extends SimulatedSocket implements UdpCalls, PortTable.Holder {

    /// The maximum UDP payload over IPv4.
    private static final int LARGEST = 65_507;

    /// The size of the receive buffer, Linux's `rmem_default`. Each datagram takes its payload plus
    /// a fixed overhead.
    private static final int ROOM = 212_992;

    private static final int HEAD = 512;

    /// The payload that fits into one Ethernet frame.
    private static final int LARGEST_UNFRAGMENTED = 1472;

    /// The first and the last value of `IP_MTU_DISCOVER` that forbids fragments.
    private static final int IP_PMTUDISC_DO = 2;

    private static final int IP_PMTUDISC_INTERFACE = 4;

    private final NetworkStack stack;
    private final ArrayDeque<Datagram> arrived = new ArrayDeque<>();
    private final Set<Integer> groups = new HashSet<>(); // asked for members, never iterated
    private Address local = new Address(Address.ANY, 0);
    private int boundHost = Address.ANY;
    private Address remote;
    private Address sender;
    private int used;
    private int error;
    private boolean isClosed;

    UdpSocket(NetworkStack stack) {
        super(new SocketOptionValues());
        this.stack = stack;
    }

    @Override
    public int bind(int host, int port) {
        if (local.port() != 0) {
            return -EINVAL;
        }
        if (!stack.has(host) && !Address.isMulticast(host)) {
            return -EADDRNOTAVAIL;
        }
        var ports = stack.udpPorts();
        local = new Address(host, port);
        int chosen = port == 0 ? ports.choose(ports::isUnused) : port;
        if (chosen == PortTable.NONE || !ports.isFree(chosen, this)) {
            local = new Address(Address.ANY, 0);
            return -EADDRINUSE;
        }
        local = new Address(host, chosen);
        boundHost = host;
        stack.add(this);
        return 0;
    }

    /// Sets the default destination, and restricts receiving to that address.
    @Override
    public int connect(int host, int port) {
        if (Address.isMulticast(host)) {
            return -ENETUNREACH;
        }
        int bound = bindIfNeeded();
        if (bound < 0) {
            return bound;
        }
        remote = new Address(host == Address.ANY ? Address.LOOPBACK : host, port);
        if (local.host() == Address.ANY) {
            stack.remove(this);
            local = new Address(stack.sourceFor(remote.host()), local.port());
            stack.add(this);
        }
        return 0;
    }

    @Override
    public void disconnect() {
        remote = null;
        local = new Address(boundHost, local.port());
    }

    private int bindIfNeeded() {
        return local.port() == 0 ? bind(local.host(), 0) : 0;
    }

    @Override
    public int write(byte[] from, int offset, int length) {
        return remote == null ? -EDESTADDRREQ : send(from, offset, length, remote);
    }

    @Override
    public int send(byte[] from, int offset, int length, Address to) {
        if (error != 0) {
            return -takeError();
        }
        int discovery = options().get(SocketOption.IP_MTU_DISCOVER);
        boolean mustFit =
                discovery >= IP_PMTUDISC_DO
                        && discovery <= IP_PMTUDISC_INTERFACE
                        && !stack.has(to.host());
        if (length > (mustFit ? LARGEST_UNFRAGMENTED : LARGEST)) {
            return -EMSGSIZE;
        }
        if (to.host() == Address.BROADCAST) {
            return options().has(SocketOption.SO_BROADCAST) ? -ENETUNREACH : -EACCES;
        }
        int bound = bindIfNeeded();
        if (bound < 0) {
            return bound;
        }
        var bytes = new byte[length];
        System.arraycopy(from, offset, bytes, 0, length);
        int host = to.host() == Address.ANY ? Address.LOOPBACK : to.host();
        boolean isChosen = local.host() != Address.ANY && !Address.isMulticast(local.host());
        int source = isChosen ? local.host() : stack.sourceFor(host);
        var datagram = new Datagram(source, local.port(), host, to.port(), bytes);
        if (Address.isMulticast(host)) {
            stack.sendToAll(datagram, options());
        } else if (NameServer.receives(datagram)) {
            stack.query(datagram);
        } else {
            stack.tried(new Address(host, to.port()), false);
            stack.send(datagram);
        }
        return length;
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        if (error != 0 || arrived.isEmpty()) {
            return error != 0 ? -takeError() : -EAGAIN;
        }
        var first = arrived.poll();
        var bytes = first.bytes();
        used -= bytes.length + HEAD;
        sender = new Address(first.from(), first.fromPort());
        int count = Math.min(length, bytes.length);
        System.arraycopy(bytes, 0, to, offset, count);
        return count;
    }

    @Override
    public Address sender() {
        return sender;
    }

    @Override
    public int available() {
        return arrived.isEmpty() ? 0 : arrived.getFirst().bytes().length;
    }

    @Override
    public int takeError() {
        int taken = error;
        error = 0;
        return taken;
    }

    @Override
    public int join(int group, boolean joins) {
        boolean isNew = joins ? groups.add(group) : groups.remove(group);
        return isNew ? 0 : joins ? -EADDRINUSE : -EADDRNOTAVAIL;
    }

    /// Whether this socket accepts a destination address.
    boolean isFor(int host) {
        return (local.host() == host || local.host() == Address.ANY)
                && (!Address.isMulticast(host) || groups.contains(host));
    }

    /// Whether this socket accepts a source address.
    boolean listensTo(int host, int port) {
        return remote == null || remote.host() == host && remote.port() == port;
    }

    void arrives(Datagram datagram) {
        int size = datagram.bytes().length + HEAD;
        int chosen = options().get(SocketOption.SO_RCVBUF);
        int room = chosen > 0 ? 2 * chosen : ROOM;
        if (used + size <= room) {
            used += size;
            arrived.add(datagram);
            changed();
        }
    }

    /// Handles an ICMP port unreachable error from the connected peer.
    void refused() {
        error = ECONNREFUSED;
        changed();
    }

    @Override
    public int ready() {
        return OUT | (arrived.isEmpty() ? 0 : IN) | (error == 0 ? 0 : IN | ERROR);
    }

    @Override
    public Address local() {
        return local;
    }

    @Override
    public Address remote() {
        return remote;
    }

    @Override
    public void close() {
        if (!isClosed && local.port() != 0) {
            stack.remove(this);
        }
        isClosed = true;
    }
}
