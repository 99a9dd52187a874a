package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Errno;

/// Replaces `strerror` for the messages of failed `java.nio.file` calls in simulated programs. The
/// JDK's version describes the thread's latest real error whatever number it is given, which is
/// wrong for simulated errors and after the system calls of the simulated disk.
public final class ErrorTexts {

    private ErrorTexts() {}

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] strerror(int number) {
        return ProgramThreads.isHere()
                ? Util.toBytes(Errno.message(number))
                : UnixNativeDispatcher.strerror(number);
    }
}
