package io.faultline.supervisor.file;

import io.faultline.linux.Disk;
import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.FileOperations;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.file.MountTable.Mount;
import io.faultline.supervisor.ptrace.RealSystem;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntConsumer;

/// A regular file or directory that a native guest has opened. The supervisor holds the real
/// descriptor, and performs the reads, writes and syncs through the host's [FileOperations].
public final class OpenFile extends SeekableFile implements Directory {
    private final GuestFileSystem fileSystem;
    private final RealSystem realSystem;
    private final long realDescriptor;
    private final Disk.Inode inode;
    private final FileNode node;
    private final Mount mount;
    private final boolean isDirectory;
    private final Disk.OpenFile diskFile;
    private List<DirectoryEntry> entries = List.of();

    OpenFile(
            GuestFileSystem fileSystem,
            long realDescriptor,
            int flags,
            Abi.Stat stat,
            FileNode node,
            Mount mount) {
        super(flags & ~(OpenFlags.O_CREAT | OpenFlags.O_EXCL | OpenFlags.O_TRUNC));
        this.fileSystem = fileSystem;
        this.realSystem = fileSystem.realSystem();
        this.realDescriptor = realDescriptor;
        this.inode = GuestFileSystem.inode(stat);
        this.node = node;
        this.mount = mount;
        this.isDirectory = FileType.DIRECTORY.matches(stat);
        this.diskFile = fileSystem.disk().open();
    }

    public FileNode node() {
        return node;
    }

    public Mount mount() {
        return mount;
    }

    public GuestFileSystem fileSystem() {
        return fileSystem;
    }

    /// A real path by which this JVM reaches the file, even if it is deleted.
    public String realPath() {
        return "/proc/self/fd/" + realDescriptor;
    }

    /// The same for a child process of this JVM.
    public String realPathForChildProcess() {
        return "/proc/" + realSystem.call(SystemCall.GETPID) + "/fd/" + realDescriptor;
    }

    public FileHandle handle() {
        return new FileHandle(fileSystem, realPath(), node, mount);
    }

    public boolean isDirectory() {
        return isDirectory;
    }

    /// Linux names a file of `O_TMPFILE` after its real inode number.
    @Override
    public String guestPath() {
        return fileSystem
                .guestName(realSystem.readLink(realPath()).orElseThrow())
                .replace("/#" + inode.number() + " ", "/#" + node.inodeNumber() + " ");
    }

    @Override
    public String procLinkTarget() {
        return guestPath();
    }

    /// Releases the locks of a process or description.
    public void unlockAll(Object owner) {
        if (node.unlockAll(owner)) {
            fileSystem.onLockReleased();
        }
    }

    void emitEvent(int event) {
        fileSystem.emitEvent(node, realPath(), event);
    }

    @Override
    public long size() {
        return realSystem.checkedCall(SystemCall.LSEEK, realDescriptor, 0, 2);
    }

    @Override
    public Abi.Stat stat() {
        return fileSystem.guestStat(fileSystem.realStat(realDescriptor), node, mount);
    }

    @Override
    public byte[] readAt(long from, int limit) {
        if (mount == Mount.DISK) {
            ErrnoException.throwIfErrno(fileSystem.operations().checkRead(inode, realPath()));
        }
        var first = readChunk(from, limit);
        if (first.length > 0) {
            emitEvent(Inotify.IN_ACCESS);
        }
        if (first.length < RealSystem.BUFFER_SIZE) {
            return first;
        }
        var all = new ByteArrayOutputStream();
        for (var chunk = first;
                chunk.length > 0;
                chunk = readChunk(from + all.size(), limit - all.size())) {
            all.writeBytes(chunk);
        }
        return all.toByteArray();
    }

    private byte[] readChunk(long from, int limit) {
        return realSystem.copyOfBuffer(
                realSystem.checkedCall(
                        SystemCall.PREAD64,
                        realDescriptor,
                        realSystem.buffer(),
                        Math.min(limit, RealSystem.BUFFER_SIZE),
                        from));
    }

    /// As `pwrite(2)` without `O_APPEND`; a full disk makes the write short.
    public int writeAt(long from, byte[] data) {
        ErrnoException.failIf(from < 0, Errno.EINVAL);
        return (int)
                recordModification(
                        mount == Mount.DISK
                                ? fileSystem
                                        .operations()
                                        .write(
                                                inode,
                                                realPath(),
                                                from,
                                                data.length,
                                                length -> writeToRealFile(from, data, (int) length))
                                : writeToRealFile(from, data, data.length));
    }

    private int writeToRealFile(long from, byte[] data, int length) {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, RealSystem.BUFFER_SIZE);
            realSystem.copyToBuffer(data, done, count);
            long written =
                    realSystem.call(
                            SystemCall.PWRITE64,
                            realDescriptor,
                            realSystem.buffer(),
                            count,
                            from + done);
            ErrnoException.failIf(written == -Errno.EFBIG, Errno.EFBIG);
            if (written <= 0) {
                throw new UncheckedIOException(
                        new IOException(
                                "a simulated host's file cannot be written to the real disk: "
                                        + Errno.message((int) -written)));
            }
            done += (int) written;
        }
        return length;
    }

    public void truncate(long length) {
        ErrnoException.failIf(length < 0 || !isWritable(), Errno.EINVAL);
        FileOperations.Call<RuntimeException> call =
                () -> realSystem.checkedCall(SystemCall.FTRUNCATE, realDescriptor, length);
        recordModification(
                mount == Mount.DISK
                        ? fileSystem.operations().resize(inode, realPath(), length, call)
                        : call.run());
    }

    /// Reserves the blocks of a range, without changing the length.
    public void reserveBlocks(long from, long length) {
        if (mount == Mount.DISK) {
            ErrnoException.throwIfErrno(
                    fileSystem.operations().reserveBlocks(inode, realPath(), from, length));
        }
    }

    private long recordModification(long result) {
        ErrnoException.throwIfErrno(result);
        node.markContentChanged(fileSystem.now());
        emitEvent(Inotify.IN_MODIFY);
        return result;
    }

    /// Syncs the pages of a file on the disk that overlap a range.
    ///
    /// @param finished receives 0 or a negated error number, in a later event
    public void sync(Disk.SyncMode mode, long from, long length, IntConsumer finished) {
        diskFile.fsync(inode, realPath(), mode, from, length, finished);
    }

    /// Notifies the disk that a guest has mapped a part of the file for writing.
    ///
    /// @param key stands for the mapping's address, and is unique on the host
    public void registerMapping(long from, long length, long key) {
        diskFile.registerMapping(inode, realPath(), from, length, key);
    }

    /// The listing is taken when reading begins.
    @Override
    public byte[] readEntries(int limit) {
        ErrnoException.failIf(!isDirectory, Errno.ENOTDIR);
        if (position() == 0) {
            entries = fileSystem.listDirectory(this, realDescriptor, inode.device());
        }
        return readEntries(entries, limit);
    }

    @Override
    protected void onLastClose() {
        emitEvent(isWritable() ? Inotify.IN_CLOSE_WRITE : Inotify.IN_CLOSE_NOWRITE);
        fileSystem.close(realDescriptor);
        unlockAll(this);
    }
}
