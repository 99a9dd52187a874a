package io.faultline.scenario.service;

import io.faultline.linux.Address;
import io.faultline.linux.TcpCalls;
import io.faultline.linux.TcpInfo;

/// A base class for decorators of a simulated TCP socket: forwards every call to a delegate unless
/// a subclass overrides it.
abstract class ForwardingSocket implements TcpCalls {
    private Runnable watcher = () -> {};
    private TcpCalls socket;

    ForwardingSocket(TcpCalls socket) {
        this.socket = socket;
    }

    /// Closes the delegate and forwards all further calls to another socket.
    final void replace(TcpCalls other) {
        socket.close();
        socket = other;
        other.watch(watcher);
    }

    final void changed() {
        watcher.run();
    }

    @Override
    public void watch(Runnable changed) {
        watcher = changed;
        socket.watch(changed);
    }

    @Override
    public int ready() {
        return socket.ready();
    }

    @Override
    public int bind(int host, int port) {
        return socket.bind(host, port);
    }

    @Override
    public int connect(int host, int port) {
        return socket.connect(host, port);
    }

    @Override
    public Address local() {
        return socket.local();
    }

    @Override
    public Address remote() {
        return socket.remote();
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        return socket.read(to, offset, length);
    }

    @Override
    public int write(byte[] from, int offset, int length) {
        return socket.write(from, offset, length);
    }

    @Override
    public int available() {
        return socket.available();
    }

    @Override
    public int option(int level, int option) {
        return socket.option(level, option);
    }

    @Override
    public int setOption(int level, int option, int value) {
        return socket.setOption(level, option, value);
    }

    @Override
    public void close() {
        socket.close();
    }

    @Override
    public int listen(int backlog) {
        return socket.listen(backlog);
    }

    @Override
    public TcpCalls accept() {
        return socket.accept();
    }

    @Override
    public int connected() {
        return socket.connected();
    }

    @Override
    public int shutdown(boolean reading, boolean writing) {
        return socket.shutdown(reading, writing);
    }

    @Override
    public int writeUrgent(byte value) {
        return socket.writeUrgent(value);
    }

    @Override
    public int takeError() {
        return socket.takeError();
    }

    @Override
    public TcpInfo info() {
        return socket.info();
    }

    @Override
    public long linger() {
        return socket.linger();
    }
}
