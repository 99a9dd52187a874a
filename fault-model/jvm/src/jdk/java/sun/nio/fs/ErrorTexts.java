package sun.nio.fs;

import io.faultline.jdk.Errno;
import io.faultline.jdk.InPlaceOf;

/// Replaces `strerror` for the messages of failed `java.nio.file` calls in simulated programs. The
/// JDK's version describes the thread's latest real error whatever number it is given, which is
/// wrong for simulated errors and after the system calls of the simulated disk.
public final class ErrorTexts {

    private ErrorTexts() {}

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] strerror(int number) {
        return ProgramThreads.isHere()
                ? Util.toBytes(text(number))
                : UnixNativeDispatcher.strerror(number);
    }

    private static String text(int number) {
        return switch (number) {
            case 1 -> "Operation not permitted";
            case 6 -> "No such device or address";
            case 16 -> "Device or resource busy";
            case 18 -> "Invalid cross-device link";
            case 20 -> "Not a directory";
            case 21 -> "Is a directory";
            case 24 -> "Too many open files";
            case 27 -> "File too large";
            case 30 -> "Read-only file system";
            case 31 -> "Too many links";
            case 34 -> "Numerical result out of range";
            case 36 -> "File name too long";
            case 39 -> "Directory not empty";
            case 40 -> "Too many levels of symbolic links";
            case 61 -> "No data available";
            default -> Errno.text(number);
        };
    }
}
