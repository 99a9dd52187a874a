package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

/// Shifts the file timestamps that a simulated program reads and sets by the scenario's start date.
///
/// Real files always have the timestamps that they would have with the default start date. These
/// lie in the past, which distinguishes them from the ones that the real kernel sets.
public final class FileDates {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private FileDates() {}

    /// The JDK can set a time before 1970 only in whole seconds.
    private static long toStoredTime(long nanos) {
        long offset = ProgramProcess.startDateOffsetSeconds() * NANOS_PER_SECOND;
        return offset != 0 && nanos < offset
                ? Math.floorDiv(nanos - offset, NANOS_PER_SECOND) * NANOS_PER_SECOND
                : nanos - offset;
    }

    private static void shiftTimestamps(UnixFileAttributes attributes) {
        long seconds = ProgramProcess.startDateOffsetSeconds();
        attributes.st_atime_sec += seconds;
        attributes.st_mtime_sec += seconds;
        attributes.st_ctime_sec += seconds;
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static void futimens0(int file, long accessed, long modified) throws UnixException {
        UnixNativeDispatcher.futimens0(file, toStoredTime(accessed), toStoredTime(modified));
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static void utimensat0(int directory, long path, long accessed, long modified, int flags)
            throws UnixException {
        UnixNativeDispatcher.utimensat0(
                directory, path, toStoredTime(accessed), toStoredTime(modified), flags);
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static int stat0(long path, UnixFileAttributes attributes) {
        int errno = UnixNativeDispatcher.stat0(path, attributes);
        shiftTimestamps(attributes);
        return errno;
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static void lstat0(long path, UnixFileAttributes attributes) throws UnixException {
        UnixNativeDispatcher.lstat0(path, attributes);
        shiftTimestamps(attributes);
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static void fstat0(int file, UnixFileAttributes attributes) throws UnixException {
        UnixNativeDispatcher.fstat0(file, attributes);
        shiftTimestamps(attributes);
    }

    @InPlaceOf(value = UnixNativeDispatcher.class, forPrograms = true)
    public static void fstatat0(int directory, long path, int flags, UnixFileAttributes attributes)
            throws UnixException {
        UnixNativeDispatcher.fstatat0(directory, path, flags, attributes);
        shiftTimestamps(attributes);
    }
}
