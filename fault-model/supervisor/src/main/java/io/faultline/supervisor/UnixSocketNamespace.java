package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.file.UnixSocket;

import java.util.HashMap;
import java.util.Map;

/// Maps the addresses of a simulated host's Unix domain sockets (paths and abstract names) to the
/// sockets bound to them, for `bind` and `connect`.
final class UnixSocketNamespace {

    private static final int SOCKET_FILE_PERMISSIONS = 0x1FF;

    private final Kernel kernel;

    /// By abstract name, or by the inode number of the socket's file.
    private final Map<Object, UnixSocket> boundSockets = new HashMap<>(); // never iterated

    UnixSocketNamespace(Kernel kernel) {
        this.kernel = kernel;
    }

    /// @param wanted empty for an abstract name of the kernel's choice
    void bind(GuestProcess process, UnixSocket socket, String wanted) {
        ErrnoException.failIf(!socket.name().isEmpty(), Errno.EINVAL);
        var name = wanted.isEmpty() ? "\0%05x".formatted(socket.inode()) : wanted;
        if (isPath(name)) {
            var location = kernel.mounts().resolve(process.workingDirectory, name, false);
            ErrnoException.failIf(kernel.fileSystem().exists(location), Errno.EADDRINUSE);
            kernel.fileSystem()
                    .makeNode(location, FileType.SOCKET, SOCKET_FILE_PERMISSIONS & ~process.umask);
        }
        var key = inodeOrAbstractName(process, name);
        ErrnoException.failIf(boundSockets.putIfAbsent(key, socket) != null, Errno.EADDRINUSE);
        socket.bind(name, () -> boundSockets.remove(key));
    }

    UnixSocket find(GuestProcess process, String name) {
        var socket = boundSockets.get(inodeOrAbstractName(process, name));
        ErrnoException.failIf(socket == null, Errno.ECONNREFUSED);
        return socket;
    }

    private Object inodeOrAbstractName(GuestProcess process, String name) {
        return isPath(name)
                ? kernel.fileSystem()
                        .stat(kernel.mounts().resolve(process.workingDirectory, name, true))
                        .inode()
                : name;
    }

    private static boolean isPath(String name) {
        return !name.startsWith("\0");
    }
}
