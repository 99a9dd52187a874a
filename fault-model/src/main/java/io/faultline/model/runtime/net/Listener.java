package io.faultline.model.runtime.net;

import io.faultline.jdk.Address;

import java.util.ArrayDeque;

/// Connections that a program has not accepted yet.
final class Listener implements Ports.Holder {

    /// `somaxconn` of Linux.
    private static final int MOST = 4096;

    private final Address local;
    private final Options options;
    private final Runnable changed;
    private final ArrayDeque<Connection> waiting = new ArrayDeque<>();
    private int backlog;
    private boolean isClosed;

    /// @param changed run when one has come
    Listener(Address local, Options options, Runnable changed) {
        this.local = local;
        this.options = options;
        this.changed = changed;
    }

    @Override
    public Address local() {
        return local;
    }

    @Override
    public Options options() {
        return options;
    }

    /// @param most how many may wait, beside one
    void limit(int most) {
        backlog = Math.clamp(most, 0, MOST);
    }

    /// Whether no more may wait; what comes then is ignored, and comes again.
    boolean isFull() {
        return waiting.size() > backlog;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(Connection connection) {
        waiting.add(connection);
        changed.run();
    }

    /// The one that has waited longest; null if there is none.
    Connection next() {
        return waiting.poll();
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        waiting.forEach(Connection::reset);
        waiting.clear();
    }

    @Override
    public boolean listens() {
        return true;
    }
}
