package sun.nio.ch;

import io.faultline.linux.Errno;

import jdk.internal.access.SharedSecrets;

import java.io.FileDescriptor;
import java.net.SocketException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The file descriptor table of one simulated process, for its sockets, selectors and pipes.
///
/// Simulated descriptors are numbered above 2^20. Smaller numbers are real descriptors, such as
/// those of files, and are not in this table.
public final class Descriptors {

    private static final int FIRST_SIMULATED_NUMBER = 1 << 20;

    private final SortedMap<Integer, Descriptor> openDescriptors = new TreeMap<>();
    private final AsynchronousCalls asynchronousCalls = new AsynchronousCalls();
    private int lastNumber = FIRST_SIMULATED_NUMBER;

    /// Returns the calling program's table; null outside a program.
    static Descriptors own() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.descriptors();
    }

    AsynchronousCalls asynchronousCalls() {
        return asynchronousCalls;
    }

    /// Whether the calling thread belongs to a program, and so gets simulated descriptors.
    static boolean isInProgram() {
        return own() != null;
    }

    static boolean isRealDescriptor(int number) {
        return number < FIRST_SIMULATED_NUMBER;
    }

    static boolean isRealDescriptor(FileDescriptor file) {
        return isRealDescriptor(descriptorNumber(file));
    }

    static int descriptorNumber(FileDescriptor file) {
        return SharedSecrets.getJavaIOFileDescriptorAccess().get(file);
    }

    /// Adds a descriptor to the calling program's table, and returns its number.
    static int add(Descriptor descriptor) {
        var own = own();
        own.openDescriptors.put(++own.lastNumber, descriptor);
        return own.lastNumber;
    }

    /// Looks up a descriptor by number; null if it is closed.
    static Descriptor find(int number) {
        var own = own();
        return own == null ? null : own.openDescriptors.get(number);
    }

    /// Looks up a descriptor of a given type.
    ///
    /// @throws SocketException if it is closed, or of another type
    static <D extends Descriptor> D get(Class<D> kind, FileDescriptor file) throws SocketException {
        var found = find(descriptorNumber(file));
        if (!kind.isInstance(found)) {
            throw new SocketException(Errno.message(Errno.EBADF));
        }
        return kind.cast(found);
    }

    /// Closes a descriptor, if it is still open.
    static void close(int number) {
        var own = own();
        var found = own == null ? null : own.openDescriptors.remove(number);
        if (found != null) {
            close(found);
            found.awaitCloseCompletion();
        }
    }

    private static void close(Descriptor descriptor) {
        descriptor.leaveAllPollSets();
        ProgramThreads.outside(() -> {
            descriptor.close();
            return null;
        });
    }

    /// Closes all descriptors, as the OS does when a process exits or is killed.
    public void closeAll() {
        var all = List.copyOf(openDescriptors.values());
        openDescriptors.clear();
        all.forEach(Descriptors::close);
    }
}
