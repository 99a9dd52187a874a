package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.OpenFlags;

import sun.nio.ch.IOStatus;
import sun.nio.ch.IOUtil;
import sun.nio.ch.ProcessDisk;

import java.io.IOException;

/// Replaces the native calls with which `java.nio.file` opens and copies files, so that the
/// simulated disk sees each creation, truncation and copy.
public final class FileOpenings {

    private FileOpenings() {}

    /// Opens a file. `O_TRUNC` is applied in a separate step, so the disk can save the old content.
    @InPlaceOf(UnixNativeDispatcher.class)
    public static int open(UnixPath path, int flags, int mode) throws UnixException {
        int exclusive = UnixConstants.O_NOFOLLOW | UnixConstants.O_EXCL;
        var resolved = PathNames.followFinalLinkIf((flags & exclusive) == 0, path);
        var folder = PathNames.fileSystem();
        if (folder == null) {
            return UnixNativeDispatcher.open(resolved, flags, mode);
        }
        var real = folder.entry(resolved.toString());
        boolean writes = (flags & (UnixConstants.O_WRONLY | UnixConstants.O_RDWR)) != 0;
        if (writes && !folder.isWritable(real)) {
            throw new UnixException(UnixConstants.EACCES);
        }
        var disk = ProcessDisk.here();
        int file =
                writes && disk != null
                        ? openForWriting(disk, resolved, real, flags, mode)
                        : UnixNativeDispatcher.open(resolved, flags, mode);
        ProcessDisk.onOpened(IOUtil.newFD(file), real);
        return file;
    }

    private static int openForWriting(
            ProcessDisk disk, UnixPath path, String real, int flags, int mode)
            throws UnixException {
        boolean truncates = (flags & UnixConstants.O_TRUNC) != 0;
        if (truncates) {
            disk.beforeTruncation(real);
        }
        int[] file = {-1};
        PathMutationCalls.SystemCall open =
                () ->
                        file[0] =
                                UnixNativeDispatcher.open(
                                        path, flags & ~UnixConstants.O_TRUNC, mode);
        if ((flags & UnixConstants.O_CREAT) == 0) {
            open.invoke();
        } else {
            EntryCalls.create(real, open);
        }
        var descriptor = IOUtil.newFD(file[0]);
        disk.onOpenedForWriting(descriptor, OpenFlags.syncAfterWrite(flags));
        if (truncates) {
            try {
                disk.empty(descriptor);
            } catch (IOException e) {
                UnixNativeDispatcher.close(file[0]);
                throw new UnixException(e.getMessage());
            }
        }
        return file[0];
    }

    /// For programs, the JDK falls back to [#bufferedCopy0].
    @InPlaceOf(LinuxNativeDispatcher.class)
    public static int directCopy0(int to, int from, long cancelled) throws UnixException {
        return ProcessDisk.here() == null
                ? LinuxNativeDispatcher.directCopy0(to, from, cancelled)
                : IOStatus.UNSUPPORTED_CASE;
    }

    /// Copies into a new file as one write. The file has no blocks yet, so a full disk rejects the
    /// whole write.
    @InPlaceOf(UnixFileSystem.class)
    public static void bufferedCopy0(int to, int from, long buffer, int size, long cancelled)
            throws UnixException {
        try {
            ProcessDisk.write(
                    IOUtil.newFD(to),
                    0,
                    UnixFileAttributes.get(from).size(),
                    length -> {
                        try {
                            UnixFileSystem.bufferedCopy0(to, from, buffer, size, cancelled);
                            return length;
                        } catch (UnixException e) {
                            throw new IOException(e.errorString(), e);
                        }
                    });
        } catch (IOException e) {
            throw e.getCause() instanceof UnixException cause
                    ? cause
                    : new UnixException(e.getMessage());
        }
    }
}
