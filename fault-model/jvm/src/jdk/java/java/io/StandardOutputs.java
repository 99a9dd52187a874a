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
                || name.equals(Platform.ANTITHESIS_OUTPUT_DEVICE);
    }

    /// Returns the calling program if the stream is one of its standard outputs, otherwise null.
    private static SimulatedJvm writingProcess(FileOutputStream stream) {
        boolean isOne =
                stream.path == null
                        ? stream.fd == FileDescriptor.out || stream.fd == FileDescriptor.err
                        : isOutputPath(stream.path);
        return isOne || Devices.isStdoutOrStderr(stream.fd) ? ProgramThreads.jvm() : null;
    }

    private static void writeCapturedOutput(
            SimulatedJvm writer, FileOutputStream stream, byte[] text) {
        if (Devices.isStdoutOrStderr(stream.fd)) {
            Devices.writeOutput(stream.fd, text, 0, text.length);
        } else if (!Platform.ANTITHESIS_OUTPUT_DEVICE.equals(stream.path)) {
            writer.print(text, STDERR_PATH.equals(stream.path));
        }
    }

    /// Sends the host a copy of the Antithesis SDK's output, whichever file it is written to.
    private static void copyAntithesisOutputToHost(
            FileOutputStream stream, byte[] bytes, int from, int length) {
        var jvm = stream.path == null ? null : ProgramThreads.jvm();
        if (jvm != null && jvm.isAntithesisOutput(stream.path)) {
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
            writeCapturedOutput(writer, stream, new byte[] {(byte) one});
        }
        copyAntithesisOutputToHost(stream, new byte[] {(byte) one}, 0, 1);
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
            writeCapturedOutput(writer, stream, Arrays.copyOfRange(bytes, from, from + length));
        }
        copyAntithesisOutputToHost(stream, bytes, from, length);
    }

    /// Points the Antithesis SDK to its device, without adding a variable to the environment that
    /// the program can list.
    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static String getenv(String name) {
        var value = System.getenv(name);
        return value == null
                        && name.equals(Platform.ANTITHESIS_OUTPUT_VARIABLE)
                        && ProgramThreads.isHere()
                ? Platform.ANTITHESIS_OUTPUT_DEVICE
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
