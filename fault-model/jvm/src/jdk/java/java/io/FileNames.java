package java.io;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.linux.Disk.SyncMode;
import io.faultline.linux.Errno;
import io.faultline.linux.HostFileSystem;

import sun.nio.ch.ProcessDisk;
import sun.nio.fs.EntryCalls;
import sun.nio.fs.FolderWatch;

import java.nio.file.Files;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.Objects;

/// Confines a simulated program's `java.io` file operations to its host's private directory tree.
///
/// The methods replace the JDK's calls that take a path. They translate it through the host's
/// [HostFileSystem], deny writes outside the host's own files, and report changes to the simulated
/// disk.
public final class FileNames {

    /// The total and free space that every simulated file system reports.
    private static final long SPACE = 100L << 30;

    private FileNames() {}

    /// Returns the calling program's file tree; null outside a simulation, or if it has none.
    private static HostFileSystem folder() {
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
        if (folder == null || path.isEmpty()) {
            return system.createFileExclusively0(path);
        }
        var entry = folder.entry(path);
        if (folder.isOwn(entry)) {
            return EntryCalls.create(entry, () -> system.createFileExclusively0(entry));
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

    /// Whether a file is read-only for the calling program, as the user's real class path is.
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
        return !isForeign(entry)
                && !folder().seen(entry.getPath()).equals("/")
                && EntryCalls.delete(
                        entry.getPath(), () -> ((UnixFileSystem) system).delete0(entry));
    }

    @InPlaceOf(FileSystem.class)
    public static boolean createDirectory(FileSystem system, File file) {
        if (folder() == null) {
            return system.createDirectory(file);
        }
        var entry = entry(file);
        return !isForeign(entry)
                && EntryCalls.makeDirectory(
                                entry.getPath(),
                                () -> ((UnixFileSystem) system).createDirectory0(entry))
                        == 0;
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
                && EntryCalls.rename(
                        source.getPath(),
                        target.getPath(),
                        () -> ((UnixFileSystem) system).rename0(source, target));
    }

    /// Deletes the files that the calling program has registered with [File#deleteOnExit].
    public static void deleteOnExit() {
        DeleteOnExitHook.runHooks();
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setLastModifiedTime0(UnixFileSystem system, File file, long time) {
        return !isForeign(file)
                && EntryCalls.setAttributes(
                        file.getPath(), () -> system.setLastModifiedTime0(file, time));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setReadOnly0(UnixFileSystem system, File file) {
        return !isForeign(file)
                && EntryCalls.setAttributes(file.getPath(), () -> system.setReadOnly0(file));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setPermission0(
            UnixFileSystem system, File file, int access, boolean isGiven, boolean isForOwner) {
        return !isForeign(file)
                && EntryCalls.setAttributes(
                        file.getPath(),
                        () -> system.setPermission0(file, access, isGiven, isForOwner));
    }

    /// As in the JDK, the longest existing prefix is resolved, and the rest is normalized.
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
        if (folder.real(parent).equals(HostFileSystem.LOOP)) {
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

    /// Sorts the names, since the order of the real file system is nondeterministic.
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
            return 0; // The file does not exist.
        }
    }

    @InPlaceOf(UnixFileSystem.class)
    public static long getSpace0(UnixFileSystem system, File file, int kind) {
        if (folder() == null) {
            return system.getSpace0(file, kind);
        }
        return kind == FileSystem.SPACE_TOTAL || ProcessDisk.hasRoom() ? SPACE : 0;
    }

    @InPlaceOf(FileInputStream.class)
    public static void open0(FileInputStream stream, String name) throws FileNotFoundException {
        var folder = folder();
        if (folder == null || name.isEmpty()) {
            stream.open0(name);
            return;
        }
        var real = StandardInput.isOne(name) ? "/dev/null" : folder.real(name);
        try {
            stream.open0(real);
            ProcessDisk.opened(stream.fd, real);
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    @InPlaceOf(FileOutputStream.class)
    public static void open0(FileOutputStream stream, String name, boolean append)
            throws FileNotFoundException {
        var folder = folder();
        if (folder == null || name.isEmpty()) {
            stream.open0(name, append);
            return;
        }
        var disk = ProcessDisk.here();
        boolean isDiscarded =
                disk == null ? StandardOutputs.isOne(name) : name.equals(Platform.SDK_DEVICE);
        var real = isDiscarded ? HostFileSystem.NULL_DEVICE : folder.real(name);
        refuse(folder, real, name);
        try {
            if (disk == null || append) {
                EntryCalls.create(
                        real,
                        () -> {
                            stream.open0(real, append);
                            return true;
                        });
                opened(stream.fd, real, null);
            } else {
                openEmptied(stream, real, disk);
            }
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    /// The disk must see the old content, so a first descriptor creates or empties the file.
    private static void openEmptied(FileOutputStream stream, String real, ProcessDisk disk)
            throws FileNotFoundException {
        disk.beforeEmptying(real);
        EntryCalls.create(
                real,
                () -> {
                    stream.open0(real, true);
                    return true;
                });
        try {
            try {
                disk.openedForWriting(stream.fd, null);
                disk.empty(stream.fd);
            } finally {
                stream.fd.close0();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stream.open0(real, false);
        opened(stream.fd, real, null);
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void open0(RandomAccessFile file, String name, int mode)
            throws FileNotFoundException {
        var folder = folder();
        if (folder == null || name.isEmpty()) {
            file.open0(name, mode);
            return;
        }
        var real = folder.real(name);
        boolean isForWriting = (mode & RandomAccessFile.O_RDWR) != 0;
        if (isForWriting) {
            refuse(folder, real, name);
        }
        try {
            if (isForWriting) {
                EntryCalls.create(
                        real,
                        () -> {
                            file.open0(real, mode);
                            return true;
                        });
                opened(file.fd, real, syncMode(mode));
            } else {
                file.open0(real, mode);
                ProcessDisk.opened(file.fd, real);
            }
        } catch (FileNotFoundException e) {
            throw seen(e, real, name);
        }
    }

    /// `FULL` for "rws", `DATA` for "rwd", else null.
    private static SyncMode syncMode(int mode) {
        if ((mode & RandomAccessFile.O_SYNC) != 0) {
            return SyncMode.FULL;
        }
        return (mode & RandomAccessFile.O_DSYNC) == 0 ? null : SyncMode.DATA;
    }

    /// Registers a file opened for writing. A process may have files, such as jars, but no disk.
    private static void opened(FileDescriptor file, String real, SyncMode mode) {
        ProcessDisk.opened(file, real);
        var disk = ProcessDisk.here();
        if (disk != null) {
            disk.openedForWriting(file, mode);
        }
    }

    @InPlaceOf(value = java.nio.file.FileSystem.class, in = InPlaceOf.PROGRAMS)
    public static WatchService newWatchService(java.nio.file.FileSystem system) throws IOException {
        return folder() == null ? system.newWatchService() : FolderWatch.of(system);
    }

    private static void refuse(HostFileSystem folder, String real, String name)
            throws FileNotFoundException {
        if (!folder.isWritable(real)) {
            throw new FileNotFoundException(name + " (" + Errno.text(Errno.EACCES) + ")");
        }
    }

    /// Replaces the real path in an exception with the path that the program used.
    private static FileNotFoundException seen(
            FileNotFoundException real, String file, String name) {
        return new FileNotFoundException(real.getMessage().replace(file, name));
    }
}
