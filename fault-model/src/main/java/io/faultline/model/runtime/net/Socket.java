package io.faultline.model.runtime.net;

import io.faultline.jdk.SocketCalls;

/// What a program has of the network.
abstract sealed class Socket implements SocketCalls permits TcpSocket, UdpSocket {

    private final Options options;
    private Runnable changed = () -> {};

    Socket(Options options) {
        this.options = options;
    }

    @Override
    public void watch(Runnable changed) {
        this.changed = changed;
    }

    void changed() {
        changed.run();
    }

    @Override
    public int option(int level, int option) {
        return options.get(level, option);
    }

    @Override
    public int setOption(int level, int option, int value) {
        return options.set(level, option, value);
    }

    public final Options options() {
        return options;
    }
}
