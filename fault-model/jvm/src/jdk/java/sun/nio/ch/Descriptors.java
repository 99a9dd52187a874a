package sun.nio.ch;

import io.faultline.jdk.Errno;

import jdk.internal.access.SharedSecrets;

import java.io.FileDescriptor;
import java.net.SocketException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a program has open, by number. What it has open on the real machine, its files, has smaller
/// numbers, and is none of this.
public final class Descriptors {

    private static final int FIRST = 1 << 20;

    private final SortedMap<Integer, Descriptor> open = new TreeMap<>();
    private final AsynchronousCalls asynchronous = new AsynchronousCalls();
    private int last = FIRST;

    /// Those of the program of the calling thread; null if it belongs to none.
    static Descriptors own() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.descriptors();
    }

    AsynchronousCalls asynchronous() {
        return asynchronous;
    }

    /// Whether the calling thread belongs to a program, so that what it opens is kept here.
    static boolean areOwn() {
        return own() != null;
    }

    static boolean isReal(int number) {
        return number < FIRST;
    }

    static boolean isReal(FileDescriptor file) {
        return isReal(number(file));
    }

    static int number(FileDescriptor file) {
        return SharedSecrets.getJavaIOFileDescriptorAccess().get(file);
    }

    /// @return its number
    static int add(Descriptor descriptor) {
        var own = own();
        own.open.put(++own.last, descriptor);
        return own.last;
    }

    /// What has a number; null if it is closed.
    static Descriptor find(int number) {
        var own = own();
        return own == null ? null : own.open.get(number);
    }

    /// What has a number.
    ///
    /// @throws SocketException if it is closed, or something else
    static <D extends Descriptor> D get(Class<D> kind, FileDescriptor file) throws SocketException {
        var found = find(number(file));
        if (!kind.isInstance(found)) {
            throw new SocketException(Errno.text(Errno.EBADF));
        }
        return kind.cast(found);
    }

    /// Closes what has a number, if it is still open.
    static void close(int number) {
        var own = own();
        var found = own == null ? null : own.open.remove(number);
        if (found != null) {
            close(found);
            found.awaitClosed();
        }
    }

    private static void close(Descriptor descriptor) {
        descriptor.leaveAll();
        ProgramThreads.outside(() -> {
            descriptor.close();
            return null;
        });
    }

    /// The program has ended, or was killed: the operating system closes all that it had open.
    public void closeAll() {
        var all = List.copyOf(open.values());
        open.clear();
        all.forEach(Descriptors::close);
    }
}
