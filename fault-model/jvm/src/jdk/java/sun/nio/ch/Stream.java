package sun.nio.ch;

/// What can be read and written as `read` and `write` do, without waiting. What fails returns a
/// number of [io.faultline.jdk.Errno] with a minus before it.
interface Stream {

    int read(byte[] to, int offset, int length);

    int write(byte[] from, int offset, int length);
}
