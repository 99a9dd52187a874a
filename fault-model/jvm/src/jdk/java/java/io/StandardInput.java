package java.io;

import io.faultline.jdk.InPlaceOf;

import sun.nio.ch.Devices;
import sun.nio.ch.ProcessDisk;

/// Replaces `FileInputStream` reads in simulated programs. Standard input is always at end of file;
/// reads of other files go through the host's simulated disk and devices.
public final class StandardInput {

    private static final String STDIN_PATH = "/dev/stdin";

    private StandardInput() {}

    static boolean isStdinPath(String name) {
        return name.equals(STDIN_PATH);
    }

    private static boolean isSimulatedStdin(FileInputStream stream) {
        return (stream.fd == FileDescriptor.in || STDIN_PATH.equals(stream.path))
                && ProgramThreads.isHere();
    }

    @InPlaceOf(FileInputStream.class)
    public static int read0(FileInputStream stream) throws IOException {
        if (isSimulatedStdin(stream)) {
            return -1;
        }
        ProcessDisk.throwIfReadFails(stream.fd);
        return Devices.read(stream.fd, stream.read0());
    }

    @InPlaceOf(FileInputStream.class)
    public static int readBytes(FileInputStream stream, byte[] to, int from, int length)
            throws IOException {
        if (isSimulatedStdin(stream)) {
            return -1;
        }
        ProcessDisk.throwIfReadFails(stream.fd);
        return Devices.read(stream.fd, to, from, stream.readBytes(to, from, length));
    }

    @InPlaceOf(FileInputStream.class)
    public static int available0(FileInputStream stream) throws IOException {
        return isSimulatedStdin(stream) ? 0 : stream.available0();
    }
}
