package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

import sun.nio.ch.IOUtil;
import sun.nio.ch.OwnDisk;

import java.io.IOException;

/// How `java.nio.file` opens and copies files.
public final class FileOpenings {

    private FileOpenings() {}

    /// A file that is to be emptied is so after it was opened.
    @InPlaceOf(UnixNativeDispatcher.class)
    public static int open(UnixPath path, int flags, int mode) throws UnixException {
        int exclusive = UnixConstants.O_NOFOLLOW | UnixConstants.O_EXCL;
        var resolved = PathNames.followedIf((flags & exclusive) == 0, path);
        var folder = PathNames.folder();
        if (folder == null || (flags & (UnixConstants.O_WRONLY | UnixConstants.O_RDWR)) == 0) {
            return UnixNativeDispatcher.open(resolved, flags, mode);
        }
        if (!folder.isWritable(folder.entry(resolved.toString()))) {
            throw new UnixException(UnixConstants.EACCES);
        }
        var disk = OwnDisk.here();
        if (disk == null) {
            return UnixNativeDispatcher.open(resolved, flags, mode);
        }
        int file = UnixNativeDispatcher.open(resolved, flags & ~UnixConstants.O_TRUNC, mode);
        disk.opened(
                IOUtil.newFD(file), (flags & (UnixConstants.O_SYNC | UnixConstants.O_DSYNC)) != 0);
        if ((flags & UnixConstants.O_TRUNC) != 0) {
            try {
                OwnDisk.empty(IOUtil.newFD(file));
            } catch (IOException e) {
                UnixNativeDispatcher.close(file);
                throw new UnixException(e.getMessage());
            }
        }
        return file;
    }

    @InPlaceOf(LinuxNativeDispatcher.class)
    public static int directCopy0(int to, int from, long cancelled) throws UnixException {
        write(to, from);
        return LinuxNativeDispatcher.directCopy0(to, from, cancelled);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static void bufferedCopy0(int to, int from, long buffer, int size, long cancelled)
            throws UnixException {
        write(to, from);
        UnixFileSystem.bufferedCopy0(to, from, buffer, size, cancelled);
    }

    /// A new file is about to receive the content of another.
    private static void write(int file, int source) throws UnixException {
        try {
            OwnDisk.change(IOUtil.newFD(file), 0, UnixFileAttributes.get(source).size(), () -> 0);
        } catch (IOException e) {
            throw new UnixException(e.getMessage());
        }
    }
}
