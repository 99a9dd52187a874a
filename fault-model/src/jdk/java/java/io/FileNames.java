package java.io;

import io.faultline.jdk.Errno;
import io.faultline.jdk.Folder;
import io.faultline.jdk.InPlaceOf;

import sun.nio.ch.OwnDisk;
import sun.nio.fs.FolderWatch;

import java.nio.file.Files;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.Objects;

/// Has programs find their own files by the names that they give to `java.io`.
public final class FileNames {

    /// What every file system says of its size and its free space.
    private static final long SPACE = 100L << 30;

    private FileNames() {}

    /// The files of the program that calls; null if it is none that runs in virtual time.
    private static Folder folder() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.folder();
    }

    @InPlaceOf(UnixFileSystem.class)
    public static File getFileForSysCalls(UnixFileSystem system, File file) {
        var folder = folder();
        return folder == null
                ? system.getFileForSysCalls(file)
                : new File(folder.real(file.getPath()));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static String getPathForSysCalls(UnixFileSystem system, String path) {
        var folder = folder();
        return folder == null ? system.getPathForSysCalls(path) : folder.real(path);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean createFileExclusively0(UnixFileSystem system, String path)
            throws IOException {
        var folder = folder();
        if (folder == null) {
            return system.createFileExclusively0(path);
        }
        var entry = folder.entry(path);
        if (folder.isOwn(entry)) {
            return system.createFileExclusively0(entry);
        }
        if (new File(path).exists()) {
            return false;
        }
        throw new IOException(Errno.text(Errno.EACCES));
    }

    /// The real directory entry, for calls that do not follow a symbolic link at the end.
    private static File entry(File file) {
        return new File(folder().entry(file.getPath()));
    }

    /// Whether a program that runs in virtual time may only read a file: its class path is that of
    /// its user.
    private static boolean isForeign(File real) {
        var folder = folder();
        return folder != null && !folder.isOwn(real.getPath());
    }

    @InPlaceOf(FileSystem.class)
    public static boolean delete(FileSystem system, File file) {
        if (folder() == null) {
            return system.delete(file);
        }
        var entry = entry(file);
        return !isForeign(entry) && ((UnixFileSystem) system).delete0(entry);
    }

    @InPlaceOf(FileSystem.class)
    public static boolean createDirectory(FileSystem system, File file) {
        if (folder() == null) {
            return system.createDirectory(file);
        }
        var entry = entry(file);
        return !isForeign(entry) && ((UnixFileSystem) system).createDirectory0(entry);
    }

    @InPlaceOf(FileSystem.class)
    public static boolean rename(FileSystem system, File from, File to) {
        if (folder() == null) {
            return system.rename(from, to);
        }
        var source = entry(from);
        var target = entry(to);
        return !isForeign(source)
                && !isForeign(target)
                && ((UnixFileSystem) system).rename0(source, target);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setLastModifiedTime0(UnixFileSystem system, File file, long time) {
        return !isForeign(file) && system.setLastModifiedTime0(file, time);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setReadOnly0(UnixFileSystem system, File file) {
        return !isForeign(file) && system.setReadOnly0(file);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setPermission0(
            UnixFileSystem system, File file, int access, boolean isGiven, boolean isForOwner) {
        return !isForeign(file) && system.setPermission0(file, access, isGiven, isForOwner);
    }

    /// As in the JDK, the longest beginning that exists is resolved, and the rest is normalized.
    @InPlaceOf(FileSystem.class)
    public static String canonicalize(FileSystem system, String path) throws IOException {
        var folder = folder();
        if (folder == null) {
            return system.canonicalize(path);
        }
        var file = new File(path);
        var parent = file.getParent();
        if (parent == null || file.exists()) {
            return folder.seen(system.canonicalize(path));
        }
        if (folder.real(parent).equals(Folder.LOOP)) {
            throw new IOException("Too many levels of symbolic links");
        }
        var directory = canonicalize(system, parent);
        return switch (file.getName()) {
            case "." -> directory;
            case ".." -> Objects.requireNonNullElse(new File(directory).getParent(), directory);
            default -> system.resolve(directory, file.getName());
        };
    }

    /// The working directory is the root.
    @InPlaceOf(FileSystem.class)
    public static String resolve(FileSystem system, File file) {
        return folder() == null || system.isAbsolute(file)
                ? system.resolve(file)
                : system.resolve("/", file.getPath());
    }

    /// In order of name, and not as the real file system has them.
    @InPlaceOf(UnixFileSystem.class)
    public static String[] list0(UnixFileSystem system, File file) {
        var names = system.list0(file);
        if (names != null && folder() != null) {
            Arrays.sort(names);
        }
        return names;
    }

    @InPlaceOf(FileSystem.class)
    public static long getLastModifiedTime(FileSystem system, File file) {
        if (folder() == null) {
            return system.getLastModifiedTime(file);
        }
        try {
            return Files.getLastModifiedTime(file.toPath()).toMillis();
        } catch (IOException e) {
            return 0; // There is none.
        }
    }

    @InPlaceOf(UnixFileSystem.class)
    public static long getSpace0(UnixFileSystem system, File file, int kind) {
        return folder() == null ? system.getSpace0(file, kind) : SPACE;
    }

    @InPlaceOf(FileInputStream.class)
    public static void open0(FileInputStream stream, String name) throws FileNotFoundException {
        var folder = folder();
        if (folder == null) {
            stream.open0(name);
            return;
        }
        var real = StandardInput.isOne(name) ? "/dev/null" : folder.real(name);
        try {
            stream.open0(real);
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    @InPlaceOf(FileOutputStream.class)
    public static void open0(FileOutputStream stream, String name, boolean append)
            throws FileNotFoundException {
        var folder = folder();
        if (folder == null) {
            stream.open0(name, append);
            return;
        }
        var real = StandardOutputs.isOne(name) ? "/dev/null" : folder.real(name);
        refuse(folder, real, name);
        try {
            var disk = OwnDisk.here();
            if (disk != null && !append) {
                disk.empties(real);
            }
            stream.open0(real, append);
            opened(stream.fd, false);
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void open0(RandomAccessFile file, String name, int mode)
            throws FileNotFoundException {
        var folder = folder();
        if (folder == null) {
            file.open0(name, mode);
            return;
        }
        var real = folder.real(name);
        boolean isForWriting = (mode & RandomAccessFile.O_RDWR) != 0;
        if (isForWriting) {
            refuse(folder, real, name);
        }
        try {
            file.open0(real, mode);
            if (isForWriting) {
                opened(file.fd, (mode & (RandomAccessFile.O_SYNC | RandomAccessFile.O_DSYNC)) != 0);
            }
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    /// A part of a service has files, such as its jars, and no disk.
    private static void opened(FileDescriptor file, boolean isSynchronous) {
        var disk = OwnDisk.here();
        if (disk != null) {
            disk.opened(file, isSynchronous);
        }
    }

    @InPlaceOf(value = java.nio.file.FileSystem.class, in = InPlaceOf.PROGRAMS)
    public static WatchService newWatchService(java.nio.file.FileSystem system) throws IOException {
        return folder() == null ? system.newWatchService() : FolderWatch.of(system);
    }

    private static void refuse(Folder folder, String real, String name)
            throws FileNotFoundException {
        if (!folder.isWritable(real)) {
            throw new FileNotFoundException(name + " (" + Errno.text(Errno.EACCES) + ")");
        }
    }

    /// The same with the name that the program knows.
    private static FileNotFoundException seen(
            FileNotFoundException real, String file, String name) {
        return new FileNotFoundException(real.getMessage().replace(file, name));
    }
}
