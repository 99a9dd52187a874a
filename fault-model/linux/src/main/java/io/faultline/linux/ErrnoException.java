package io.faultline.linux;

/// Thrown by the simulated Linux to fail a system call with an `errno`. The program gets the
/// negated error number as the call's result.
public final class ErrnoException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int errno;

    public ErrnoException(int errno) {
        super(Errno.message(errno), null, false, false);
        this.errno = errno;
    }

    /// Returns a result, unless it is a negated error number.
    public static long throwIfErrno(long result) {
        if (result < 0) {
            throw new ErrnoException((int) -result);
        }
        return result;
    }

    public static void failIf(boolean fails, int errno) {
        if (fails) {
            throw new ErrnoException(errno);
        }
    }

    public int errno() {
        return errno;
    }
}
