package sun.nio.ch;

/// A simulated descriptor (socket or pipe) with non-blocking `read` and `write` system calls. Both
/// return a byte count, or a negated [io.faultline.linux.Errno] on failure.
interface Stream {

    int read(byte[] to, int offset, int length);

    int write(byte[] from, int offset, int length);
}
