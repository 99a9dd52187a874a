package io.faultline.scenario.service;

import io.faultline.linux.Errno;
import io.faultline.linux.TcpCalls;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// Wraps the server's end of a client connection to a real database server. Passes the first
/// messages through a [LoginInterceptor], and withholds them from the server until the
/// [Provisioner] has created the requested user or database.
final class LoginSocket extends ForwardingSocket {
    private final LoginInterceptor login;
    private final Provisioner provisioner;
    private byte[] unseen = {};
    private ByteBuffer released = ByteBuffer.allocate(0);
    private boolean isLoggingIn = true;
    private boolean isHeld;
    private boolean isRefused;
    private boolean isClosed;

    LoginSocket(TcpCalls socket, LoginInterceptor login, Provisioner provisioner) {
        super(socket);
        this.login = login;
        this.provisioner = provisioner;
    }

    @Override
    public int ready() {
        return isHeld ? OUT : super.ready() | (released.hasRemaining() || isRefused ? IN : 0);
    }

    @Override
    public int available() {
        return isHeld || isRefused ? 0 : released.remaining() + super.available();
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        if (isLoggingIn) {
            inspect();
        }
        if (isHeld || isRefused) {
            return isHeld ? -Errno.EAGAIN : 0;
        }
        if (!released.hasRemaining()) {
            return super.read(to, offset, length);
        }
        int count = Math.min(length, released.remaining());
        released.get(to, offset, count);
        return count;
    }

    private void inspect() {
        int known = unseen.length;
        unseen = Arrays.copyOf(unseen, known + super.available());
        if (unseen.length > known) {
            super.read(unseen, known, unseen.length - known);
        }
        while (isLoggingIn && unseen.length > 0) {
            var step = login.next(unseen);
            if (step.isEmpty()) {
                return;
            }
            take(step.get());
        }
    }

    private void take(LoginInterceptor.Step step) {
        unseen = Arrays.copyOfRange(unseen, step.consumed(), unseen.length);
        released =
                ByteBuffer.allocate(released.remaining() + step.forwarded().length)
                        .put(released)
                        .put(step.forwarded())
                        .flip();
        isLoggingIn = !step.isLast();
        step.provision()
                .filter(it -> !provisioner.hasMade(it))
                .ifPresent(provision -> {
                    isHeld = true;
                    provisioner.make(provision, this::provisioned);
                });
    }

    private void provisioned(Optional<byte[]> refusal) {
        isHeld = false;
        isRefused = refusal.isPresent();
        if (!isClosed) {
            refusal.ifPresent(error -> super.write(error, 0, error.length));
            changed();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        super.close();
    }
}
