package io.faultline.scenario.campaign;

import io.faultline.report.WholeFile;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An exclusive lock on a results directory, held until it is closed or the process exits. A second
/// command is rejected before it changes anything there.
///
/// It is an OS file lock on an empty `.lock` file. The file is never deleted, because a lock on a
/// deleted file would not exclude other processes.
public final class DirectoryLock implements AutoCloseable {

    static final String NAME = ".lock";

    /// The directories that this process has locked. File locks do not distinguish threads, and the
    /// OS releases them as soon as any thread closes the file.
    private static final Set<Path> LOCKED_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;

    /// Thrown if another command holds the lock.
    public static final class InUse extends FileSystemException {
        private static final long serialVersionUID = 1;

        InUse(Path folder) {
            super(folder.toString(), null, "another command is writing results to this directory");
        }
    }

    private DirectoryLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /// Locks a directory, creating it if necessary.
    ///
    /// @throws InUse if another command holds the lock
    public static DirectoryLock acquire(Path folder) throws IOException {
        WholeFile.createFolders(folder);
        var real = folder.toRealPath();
        if (!LOCKED_DIRECTORIES.add(real)) {
            throw new InUse(folder);
        }
        FileChannel channel = null;
        try {
            channel =
                    FileChannel.open(
                            real.resolve(NAME),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            if (failsToLock(channel)) {
                throw new InUse(folder);
            }
            return new DirectoryLock(real, channel);
        } catch (IOException | RuntimeException e) {
            if (channel != null) {
                channel.close();
            }
            LOCKED_DIRECTORIES.remove(real);
            throw e;
        }
    }

    /// Treats the lock as free on file systems without locks, such as some network file systems.
    private static boolean failsToLock(FileChannel channel) {
        try {
            return channel.tryLock() == null;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            LOCKED_DIRECTORIES.remove(folder);
        }
    }
}
