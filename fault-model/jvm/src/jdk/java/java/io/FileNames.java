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
    private static final long REPORTED_DISK_BYTES = 100L << 30;

    private FileNames() {}

    /// Returns the calling program's file tree; null outside a simulation, or if it has none.
    private static HostFileSystem fileSystem() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.fileSystem();
    }

    @InPlaceOf(UnixFileSystem.class)
    public static File getFileForSysCalls(UnixFileSystem system, File file) {
        var folder = fileSystem();
        return folder == null
                ? system.getFileForSysCalls(file)
                : new File(folder.real(file.getPath()));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static String getPathForSysCalls(UnixFileSystem system, String path) {
        var folder = fileSystem();
        return folder == null ? system.getPathForSysCalls(path) : folder.real(path);
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean createFileExclusively0(UnixFileSystem system, String path)
            throws IOException {
        var folder = fileSystem();
        if (folder == null || path.isEmpty()) {
            return system.createFileExclusively0(path);
        }
        var entry = folder.entry(path);
        if (folder.isModifiable(entry)) {
            return EntryCalls.create(entry, () -> system.createFileExclusively0(entry));
        }
        if (new File(path).exists()) {
            return false;
        }
        throw new IOException(Errno.message(Errno.EACCES));
    }

    /// The real directory entry, for calls that do not follow a symbolic link at the end.
    private static File realEntry(File file) {
        return new File(fileSystem().entry(file.getPath()));
    }

    /// Whether a file is read-only for the calling program, as the user's real class path is.
    private static boolean isReadOnly(File real) {
        var folder = fileSystem();
        return folder != null && !folder.isModifiable(real.getPath());
    }

    @InPlaceOf(FileSystem.class)
    public static boolean delete(FileSystem system, File file) {
        if (fileSystem() == null) {
            return system.delete(file);
        }
        var entry = realEntry(file);
        return !isReadOnly(entry)
                && !fileSystem().visiblePath(entry.getPath()).equals("/")
                && EntryCalls.delete(
                        entry.getPath(), () -> ((UnixFileSystem) system).delete0(entry));
    }

    @InPlaceOf(FileSystem.class)
    public static boolean createDirectory(FileSystem system, File file) {
        if (fileSystem() == null) {
            return system.createDirectory(file);
        }
        var entry = realEntry(file);
        return !isReadOnly(entry)
                && EntryCalls.makeDirectory(
                                entry.getPath(),
                                () -> ((UnixFileSystem) system).createDirectory0(entry))
                        == 0;
    }

    @InPlaceOf(FileSystem.class)
    public static boolean rename(FileSystem system, File from, File to) {
        if (fileSystem() == null) {
            return system.rename(from, to);
        }
        var source = realEntry(from);
        var target = realEntry(to);
        return !isReadOnly(source)
                && !isReadOnly(target)
                && EntryCalls.rename(
                        source.getPath(),
                        target.getPath(),
                        () -> ((UnixFileSystem) system).rename0(source, target));
    }

    /// Deletes the files that the calling program has registered with [File#deleteOnExit].
    public static void deleteFilesRegisteredForExit() {
        DeleteOnExitHook.runHooks();
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setLastModifiedTime0(UnixFileSystem system, File file, long time) {
        return !isReadOnly(file)
                && EntryCalls.setAttributes(
                        file.getPath(), () -> system.setLastModifiedTime0(file, time));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setReadOnly0(UnixFileSystem system, File file) {
        return !isReadOnly(file)
                && EntryCalls.setAttributes(file.getPath(), () -> system.setReadOnly0(file));
    }

    @InPlaceOf(UnixFileSystem.class)
    public static boolean setPermission0(
            UnixFileSystem system, File file, int access, boolean isGiven, boolean isForOwner) {
        return !isReadOnly(file)
                && EntryCalls.setAttributes(
                        file.getPath(),
                        () -> system.setPermission0(file, access, isGiven, isForOwner));
    }

    /// As in the JDK, the longest existing prefix is resolved, and the rest is normalized.
    @InPlaceOf(FileSystem.class)
    public static String canonicalize(FileSystem system, String path) throws IOException {
        var folder = fileSystem();
        if (folder == null) {
            return system.canonicalize(path);
        }
        var file = new File(path);
        var parent = file.getParent();
        if (parent == null || file.exists()) {
            return folder.visiblePath(system.canonicalize(path));
        }
        if (folder.real(parent).equals(HostFileSystem.SYMLINK_LOOP_PATH)) {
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
        return fileSystem() == null || system.isAbsolute(file)
                ? system.resolve(file)
                : system.resolve("/", file.getPath());
    }

    /// Sorts the names, since the order of the real file system is nondeterministic.
    @InPlaceOf(UnixFileSystem.class)
    public static String[] list0(UnixFileSystem system, File file) {
        var names = system.list0(file);
        if (names != null && fileSystem() != null) {
            Arrays.sort(names);
        }
        return names;
    }

    @InPlaceOf(FileSystem.class)
    public static long getLastModifiedTime(FileSystem system, File file) {
        if (fileSystem() == null) {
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
        if (fileSystem() == null) {
            return system.getSpace0(file, kind);
        }
        return kind == FileSystem.SPACE_TOTAL || ProcessDisk.hasFreeSpace()
                ? REPORTED_DISK_BYTES
                : 0;
    }

    @InPlaceOf(FileInputStream.class)
    public static void open0(FileInputStream stream, String name) throws FileNotFoundException {
        var folder = fileSystem();
        if (folder == null || name.isEmpty()) {
            stream.open0(name);
            return;
        }
        var real = StandardInput.isStdinPath(name) ? "/dev/null" : folder.real(name);
        try {
            stream.open0(real);
            ProcessDisk.onOpened(stream.fd, real);
        } catch (FileNotFoundException e) {
            throw withVisiblePath(e, real, name);
        }
    }

    @InPlaceOf(FileOutputStream.class)
    public static void open0(FileOutputStream stream, String name, boolean append)
            throws FileNotFoundException {
        var folder = fileSystem();
        if (folder == null || name.isEmpty()) {
            stream.open0(name, append);
            return;
        }
        var disk = ProcessDisk.here();
        boolean isDiscarded =
                disk == null
                        ? StandardOutputs.isOutputPath(name)
                        : name.equals(Platform.ANTITHESIS_OUTPUT_DEVICE);
        var real = isDiscarded ? HostFileSystem.NULL_DEVICE : folder.real(name);
        requireWritable(folder, real, name);
        try {
            if (disk == null || append) {
                EntryCalls.create(
                        real,
                        () -> {
                            stream.open0(real, append);
                            return true;
                        });
                onOpenedForWriting(stream.fd, real, null);
            } else {
                openTruncated(stream, real, disk);
            }
        } catch (FileNotFoundException e) {
            throw withVisiblePath(e, real, name);
        }
    }

    /// The disk must see the old content, so a first descriptor creates or empties the file.
    private static void openTruncated(FileOutputStream stream, String real, ProcessDisk disk)
            throws FileNotFoundException {
        disk.beforeTruncation(real);
        EntryCalls.create(
                real,
                () -> {
                    stream.open0(real, true);
                    return true;
                });
        try {
            try {
                disk.onOpenedForWriting(stream.fd, null);
                disk.empty(stream.fd);
            } finally {
                stream.fd.close0();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stream.open0(real, false);
        onOpenedForWriting(stream.fd, real, null);
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void open0(RandomAccessFile file, String name, int mode)
            throws FileNotFoundException {
        var folder = fileSystem();
        if (folder == null || name.isEmpty()) {
            file.open0(name, mode);
            return;
        }
        var real = folder.real(name);
        boolean isForWriting = (mode & RandomAccessFile.O_RDWR) != 0;
        if (isForWriting) {
            requireWritable(folder, real, name);
        }
        try {
            if (isForWriting) {
                EntryCalls.create(
                        real,
                        () -> {
                            file.open0(real, mode);
                            return true;
                        });
                onOpenedForWriting(file.fd, real, syncMode(mode));
            } else {
                file.open0(real, mode);
                ProcessDisk.onOpened(file.fd, real);
            }
        } catch (FileNotFoundException e) {
            throw withVisiblePath(e, real, name);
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
    private static void onOpenedForWriting(FileDescriptor file, String real, SyncMode mode) {
        ProcessDisk.onOpened(file, real);
        var disk = ProcessDisk.here();
        if (disk != null) {
            disk.onOpenedForWriting(file, mode);
        }
    }

    @InPlaceOf(value = java.nio.file.FileSystem.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static WatchService newWatchService(java.nio.file.FileSystem system) throws IOException {
        return fileSystem() == null ? system.newWatchService() : FolderWatch.of(system);
    }

    private static void requireWritable(HostFileSystem folder, String real, String name)
            throws FileNotFoundException {
        if (!folder.isWritable(real)) {
            throw new FileNotFoundException(name + " (" + Errno.message(Errno.EACCES) + ")");
        }
    }

    /// Replaces the real path in an exception with the path that the program used.
    private static FileNotFoundException withVisiblePath(
            FileNotFoundException real, String file, String name) {
        return new FileNotFoundException(real.getMessage().replace(file, name));
    }
}
