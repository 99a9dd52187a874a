package io.faultline.scenario.campaign;

import io.faultline.report.WholeFile;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A folder of results that one command has to itself, until it closes this or ends. A second one
/// is refused before it changes anything there.
///
/// The operating system locks a file in the folder, which stays there empty: a lock on a file that
/// was deleted would keep no other program away.
public final class FolderLock implements AutoCloseable {

    static final String NAME = ".lock";

    /// Those of this process. The operating system does not tell its threads apart, and takes the
    /// lock away as soon as any of them closes the file.
    private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;

    /// Another command is at work in a folder.
    public static final class InUse extends FileSystemException {
        private static final long serialVersionUID = 1;

        InUse(Path folder) {
            super(folder.toString(), null, "another command is writing results to this directory");
        }
    }

    private FolderLock(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /// Takes a folder, which is made if there is none.
    ///
    /// @throws InUse if another command has it
    public static FolderLock of(Path folder) throws IOException {
        WholeFile.createFolders(folder);
        var real = folder.toRealPath();
        if (!OURS.add(real)) {
            throw new InUse(folder);
        }
        FileChannel channel = null;
        try {
            channel =
                    FileChannel.open(
                            real.resolve(NAME),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            if (isTaken(channel)) {
                throw new InUse(folder);
            }
            return new FolderLock(real, channel);
        } catch (IOException | RuntimeException e) {
            if (channel != null) {
                channel.close();
            }
            OURS.remove(real);
            throw e;
        }
    }

    /// Some network file systems have no locks. Results can be written there all the same.
    private static boolean isTaken(FileChannel channel) {
        try {
            return channel.tryLock() == null;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            OURS.remove(folder);
        }
    }
}
