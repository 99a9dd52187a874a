package java.io;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.jdk.SimulatedJvm;

import sun.nio.ch.Devices;
import sun.nio.ch.OwnDisk;

import java.util.Arrays;

/// Has programs that write to their outputs by other ways than `System.out`, such as `/dev/stdout`,
/// write to the same place.
public final class StandardOutputs {

    private static final String OUT = "/dev/stdout";
    private static final String ERR = "/dev/stderr";

    private StandardOutputs() {}

    /// Whether a file is one of them.
    static boolean isOne(String name) {
        return name.equals(OUT) || name.equals(ERR) || name.equals(Platform.SDK_DEVICE);
    }

    /// The program that writes to one of them; null if the stream is another, or the caller none
    /// that runs in virtual time.
    private static SimulatedJvm writer(FileOutputStream stream) {
        boolean isOne =
                stream.path == null
                        ? stream.fd == FileDescriptor.out || stream.fd == FileDescriptor.err
                        : isOne(stream.path);
        return isOne || Devices.isOutput(stream.fd) ? ProgramThreads.jvm() : null;
    }

    private static void print(SimulatedJvm writer, FileOutputStream stream, byte[] text) {
        if (Devices.isOutput(stream.fd)) {
            Devices.print(stream.fd, text, 0, text.length);
        } else if (!Platform.SDK_DEVICE.equals(stream.path)) {
            writer.print(text, ERR.equals(stream.path));
        }
    }

    /// The machine gets a copy of what the Antithesis SDK writes, wherever that goes.
    private static void copyToSdk(FileOutputStream stream, byte[] bytes, int from, int length) {
        var jvm = stream.path == null ? null : ProgramThreads.jvm();
        if (jvm != null && jvm.isSdkOutput(stream.path)) {
            jvm.sdkOutput(Arrays.copyOfRange(bytes, from, from + length));
        }
    }

    @InPlaceOf(FileOutputStream.class)
    public static void write(FileOutputStream stream, int one, boolean append) throws IOException {
        var writer = writer(stream);
        if (writer == null) {
            OwnDisk.write(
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
        var writer = writer(stream);
        if (writer == null) {
            OwnDisk.writeFully(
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

    /// The Antithesis SDK finds its device wherever it is on the class path, and the environment
    /// that a program lists stays what the scenario gave it.
    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS)
    public static String getenv(String name) {
        var value = System.getenv(name);
        return value == null && name.equals(Platform.SDK_VARIABLE) && ProgramThreads.isHere()
                ? Platform.SDK_DEVICE
                : value;
    }

    /// The outputs of the JVM stay open when one of its programs closes them.
    @InPlaceOf(FileDescriptor.class)
    public static void close0(FileDescriptor descriptor) throws IOException {
        if (ProgramThreads.jvm() == null
                || descriptor != FileDescriptor.out && descriptor != FileDescriptor.err) {
            descriptor.close0();
        }
    }
}
