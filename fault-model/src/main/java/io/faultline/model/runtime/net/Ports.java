package io.faultline.model.runtime.net;

import io.faultline.jdk.Address;
import io.faultline.model.runtime.net.Options.Option;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/// The ports of one machine for one protocol, and who has them.
final class Ports {

    /// None is free.
    static final int NONE = 0;

    /// Those that Linux chooses from if a program does not care: `ip_local_port_range`.
    private static final int FIRST = 32_768;

    private static final int COUNT = 28_232;

    private final Map<Integer, List<Holder>> holders = new HashMap<>(); // looked up, never iterated
    private int next;

    /// Something that has a port.
    interface Holder {

        /// The address that it is for.
        Address local();

        Options options();

        /// Whether others may have the port, too, that say the same.
        default boolean shares() {
            return options().has(Option.SO_REUSEADDR);
        }

        /// Whether it splits the traffic of its port with other holders (`SO_REUSEPORT`).
        default boolean balances() {
            return options().has(Option.SO_REUSEPORT);
        }

        /// Whether it waits for connections, and so shares its port with no other that does.
        default boolean listens() {
            return false;
        }

        /// Whether no connection to elsewhere may have the port as well.
        default boolean reserves() {
            return true;
        }
    }

    /// @param start the first that is chosen, counted from the first that may be
    Ports(int start) {
        this.next = Math.floorMod(start, COUNT);
    }

    /// Whether it can be had for an address.
    boolean isFree(int port, Holder wantedBy) {
        for (var holder : holders.getOrDefault(port, List.of())) {
            if (holder != wantedBy
                    && overlap(holder.local().host(), wantedBy.local().host())
                    && !(holder.shares() && wantedBy.shares() && !holder.listens())
                    && !(holder.balances() && wantedBy.balances())) {
                return false;
            }
        }
        return true;
    }

    /// Returns the holder that gets a peer's traffic: `found` itself, or with `SO_REUSEPORT` any
    /// candidate on the same address, but always the same one for this peer.
    static <H extends Holder> H balance(H found, List<H> candidates, int host, int port) {
        if (!found.balances()) {
            return found;
        }
        var group =
                candidates.stream()
                        .filter(it -> it.balances() && it.local().equals(found.local()))
                        .toList();
        return group.get(Math.floorMod(host + port, group.size()));
    }

    private static boolean overlap(int one, int other) {
        return one == other || one == Address.ANY || other == Address.ANY;
    }

    boolean isUnused(int port) {
        return !holders.containsKey(port);
    }

    /// Whether only connections have it, if anything has.
    boolean isForConnections(int port) {
        return holders.getOrDefault(port, List.of()).stream().noneMatch(Holder::reserves);
    }

    /// One that the program does not care about.
    ///
    /// @param suits whether it will do
    int choose(IntPredicate suits) {
        for (int tried = 0; tried < COUNT; tried++) {
            int port = FIRST + next;
            next = (next + 1) % COUNT;
            if (suits.test(port)) {
                return port;
            }
        }
        return NONE;
    }

    void take(int port, Holder by) {
        holders.computeIfAbsent(port, _ -> new ArrayList<>(1)).add(by);
    }

    void release(int port, Holder by) {
        var those = holders.get(port);
        if (those != null && those.remove(by) && those.isEmpty()) {
            holders.remove(port);
        }
    }

    void clear() {
        holders.clear();
    }
}
