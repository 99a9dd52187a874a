package java.io;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.jdk.SimulatedJvm;

import sun.nio.ch.Devices;
import sun.nio.ch.ProcessDisk;

import java.util.Arrays;

/// Replaces `FileOutputStream` writes in simulated programs. Output that bypasses `System.out`,
/// such as writes to `/dev/stdout`, goes to the process's captured output; writes to other files go
/// through the host's simulated disk.
public final class StandardOutputs {

    private static final String STDOUT_PATH = "/dev/stdout";
    private static final String STDERR_PATH = "/dev/stderr";

    private StandardOutputs() {}

    /// Whether a path names standard output, standard error or the Antithesis SDK's device.
    static boolean isOutputPath(String name) {
        return name.equals(STDOUT_PATH)
                || name.equals(STDERR_PATH)
                || name.equals(Platform.SDK_DEVICE);
    }

    /// Returns the calling program if the stream is one of its standard outputs, otherwise null.
    private static SimulatedJvm writingProcess(FileOutputStream stream) {
        boolean isOne =
                stream.path == null
                        ? stream.fd == FileDescriptor.out || stream.fd == FileDescriptor.err
                        : isOutputPath(stream.path);
        return isOne || Devices.isOutput(stream.fd) ? ProgramThreads.jvm() : null;
    }

    private static void print(SimulatedJvm writer, FileOutputStream stream, byte[] text) {
        if (Devices.isOutput(stream.fd)) {
            Devices.print(stream.fd, text, 0, text.length);
        } else if (!Platform.SDK_DEVICE.equals(stream.path)) {
            writer.print(text, STDERR_PATH.equals(stream.path));
        }
    }

    /// Sends the host a copy of the Antithesis SDK's output, whichever file it is written to.
    private static void copyToSdk(FileOutputStream stream, byte[] bytes, int from, int length) {
        var jvm = stream.path == null ? null : ProgramThreads.jvm();
        if (jvm != null && jvm.isSdkOutput(stream.path)) {
            jvm.writeSdkOutput(Arrays.copyOfRange(bytes, from, from + length));
        }
    }

    @InPlaceOf(FileOutputStream.class)
    public static void write(FileOutputStream stream, int one, boolean append) throws IOException {
        var writer = writingProcess(stream);
        if (writer == null) {
            ProcessDisk.write(
                    stream.fd,
                    1,
                    _ -> {
                        stream.write(one, append);
                        return 1;
                    });
        } else {
            print(writer, stream, new byte[] {(byte) one});
        }
        copyToSdk(stream, new byte[] {(byte) one}, 0, 1);
    }

    @InPlaceOf(FileOutputStream.class)
    public static void writeBytes(
            FileOutputStream stream, byte[] bytes, int from, int length, boolean append)
            throws IOException {
        var writer = writingProcess(stream);
        if (writer == null) {
            ProcessDisk.writeFully(
                    stream.fd,
                    bytes,
                    from,
                    length,
                    (at, count) -> stream.writeBytes(bytes, at, count, append));
        } else {
            print(writer, stream, Arrays.copyOfRange(bytes, from, from + length));
        }
        copyToSdk(stream, bytes, from, length);
    }

    /// Points the Antithesis SDK to its device, without adding a variable to the environment that
    /// the program can list.
    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS)
    public static String getenv(String name) {
        var value = System.getenv(name);
        return value == null && name.equals(Platform.SDK_VARIABLE) && ProgramThreads.isHere()
                ? Platform.SDK_DEVICE
                : value;
    }

    /// Keeps the real JVM's standard outputs open when a program closes them.
    @InPlaceOf(FileDescriptor.class)
    public static void close0(FileDescriptor descriptor) throws IOException {
        if (ProgramThreads.jvm() == null
                || descriptor != FileDescriptor.out && descriptor != FileDescriptor.err) {
            descriptor.close0();
        }
    }
}
