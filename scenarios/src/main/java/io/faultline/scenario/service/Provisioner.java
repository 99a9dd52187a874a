package io.faultline.scenario.service;

import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.Sockets;
import io.faultline.linux.TcpCalls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Creates the users and databases that a [LoginInterceptor] asks for on a real database server,
/// and forms its cluster. Runs one administrator session at a time over the simulated host's
/// loopback interface, and remembers successful sessions until the server restarts.
final class Provisioner {
    private final Sockets network;
    private final int port;
    private final Consumer<Runnable> later;
    private final Set<LoginInterceptor.Provision> made = new HashSet<>();
    private final Deque<Order> orders = new ArrayDeque<>();
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();

    /// The connection for the first order; null if there is no order.
    private TcpCalls session;

    private ByteBuffer request;

    private record Order(
            LoginInterceptor.Provision provision, Consumer<Optional<byte[]>> finished) {}

    Provisioner(Sockets network, int port, Consumer<Runnable> later) {
        this.network = network;
        this.port = port;
        this.later = later;
    }

    boolean hasMade(LoginInterceptor.Provision provision) {
        return made.contains(provision);
    }

    /// Whether an accepted connection is the current administrator session.
    boolean owns(TcpCalls accepted) {
        return session != null && session.local().equals(accepted.remote());
    }

    /// @param finished receives the refusal, if there is one, in a later event
    void make(LoginInterceptor.Provision provision, Consumer<Optional<byte[]>> finished) {
        orders.add(new Order(provision, finished));
        if (session == null) {
            connect();
        }
    }

    private void connect() {
        response.reset();
        request = ByteBuffer.wrap(orders.getFirst().provision.request());
        session = network.tcp();
        session.watch(() -> later.accept(this::converse));
        session.connect(Address.LOOPBACK, port);
    }

    private void converse() {
        if (session == null) {
            return;
        }
        if (request.hasRemaining()) {
            int written = session.write(request.array(), request.position(), request.remaining());
            request.position(request.position() + Math.max(0, written));
        }
        var buffer = new byte[Math.max(1, session.available())];
        int count = session.read(buffer, 0, buffer.length);
        while (count > 0) {
            response.write(buffer, 0, count);
            count = session.read(buffer, 0, buffer.length);
        }
        if (count != -Errno.EAGAIN
                || orders.getFirst().provision.isAnswered(response.toByteArray())) {
            finish();
        }
    }

    private void finish() {
        session.close();
        session = null;
        var first = orders.remove();
        var refusal = first.provision.refusal(response.toByteArray());
        if (refusal.isEmpty()) {
            made.add(first.provision);
        }
        first.finished.accept(refusal);
        while (!orders.isEmpty() && hasMade(orders.getFirst().provision)) {
            orders.remove().finished.accept(Optional.empty());
        }
        if (!orders.isEmpty()) {
            connect();
        }
    }

    void close() {
        orders.clear();
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
