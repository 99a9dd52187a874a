package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;

import java.util.stream.Stream;

/// The types of `socket(2)`.
public enum SocketType {
    STREAM(1),
    DATAGRAM(2),
    RAW(3),
    SEQUENCED(5);

    private static final int TYPE_MASK = 0xF;

    public final int code;

    SocketType(int code) {
        this.code = code;
    }

    /// @param argument of `socket`, which may include `SOCK_NONBLOCK` and `SOCK_CLOEXEC`
    public static SocketType of(int argument) {
        ErrnoException.failIf(
                (argument & ~(TYPE_MASK | OpenFlags.O_NONBLOCK | OpenFlags.O_CLOEXEC)) != 0,
                Errno.EINVAL);
        return Stream.of(values())
                .filter(it -> it.code == (argument & TYPE_MASK))
                .findFirst()
                .orElseThrow(() -> new ErrnoException(Errno.ESOCKTNOSUPPORT));
    }
}
