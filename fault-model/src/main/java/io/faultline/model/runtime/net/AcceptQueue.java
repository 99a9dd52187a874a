package io.faultline.model.runtime.net;

import io.faultline.linux.Address;

import java.util.ArrayDeque;

/// The accept queue of a listening TCP socket in the simulated network stack: established
/// connections that the program has not accepted yet.
final class AcceptQueue implements PortTable.Holder {

    /// `somaxconn` of Linux.
    private static final int MOST = 4096;

    private final Address local;
    private final SocketOptionValues options;
    private final Runnable changed;
    private final ArrayDeque<TcpConnection> waiting = new ArrayDeque<>();
    private int backlog;
    private boolean isClosed;

    /// @param changed called when a connection is queued
    AcceptQueue(Address local, SocketOptionValues options, Runnable changed) {
        this.local = local;
        this.options = options;
        this.changed = changed;
    }

    @Override
    public Address local() {
        return local;
    }

    @Override
    public SocketOptionValues options() {
        return options;
    }

    /// Sets the backlog. As on Linux, the queue holds one connection more.
    void limit(int most) {
        backlog = Math.clamp(most, 0, MOST);
    }

    /// Whether the queue is full. New handshakes are then ignored, and their clients retransmit.
    boolean isFull() {
        return waiting.size() > backlog;
    }

    int size() {
        return waiting.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(TcpConnection connection) {
        waiting.add(connection);
        changed.run();
    }

    /// Removes the oldest connection; null if there is none.
    TcpConnection next() {
        return waiting.poll();
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        waiting.forEach(TcpConnection::reset);
        waiting.clear();
    }

    @Override
    public boolean listens() {
        return true;
    }
}
