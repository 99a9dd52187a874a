package io.faultline.jdk.natives;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import io.faultline.linux.Errno;

import sun.nio.ch.DirectBuffer;
import sun.nio.ch.FileChannelImpl;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The file functions of the simulated C library. They use `java.nio` on the calling thread, and so
/// the same simulated disk as the program's Java code.
final class NativeFiles {

    static final int ENOMEM = 12;
    static final int USER_ID = 1000;

    private static final int ENOTDIR = 20;
    private static final int EISDIR = 21;
    private static final int ENOTEMPTY = 39;

    /// Above the descriptors of Java's own files, which a program can obtain by reflection.
    private static final int FIRST_DESCRIPTOR = 1 << 24;

    // From asm-generic/fcntl.h, asm-generic/mman-common.h and linux/stat.h.
    private static final int O_ACCMODE = 3;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int O_CREAT = 0x40;
    private static final int O_EXCL = 0x80;
    private static final int O_TRUNC = 0x200;
    private static final int O_APPEND = 0x400;
    private static final int O_DSYNC = 0x1000;
    private static final int O_SYNC = 0x100000 | O_DSYNC;
    private static final int F_GETFD = 1;
    private static final int F_SETFD = 2;
    private static final int F_GETFL = 3;
    private static final int F_GETLK = 5;
    private static final int F_SETLK = 6;
    private static final int F_SETLKW = 7;
    private static final short F_UNLCK = 2;
    private static final int PROT_WRITE = 2;
    private static final int MAP_SHARED = 1;
    private static final int MAP_FIXED = 0x10;
    private static final int MAP_ANONYMOUS = 0x20;
    private static final int REGULAR_FILE_MODE = 0x8000 | 0x1A4;
    private static final int DIRECTORY_MODE = 0x4000 | 0x1ED;
    private static final int SYMLINK_MODE = 0xA000 | 0x1FF;

    private static final class OpenFile {
        private final FileChannel channel;
        private final int flags;
        private final int mode;
        private final long inode;
        private long modifiedEpochSeconds;

        OpenFile(FileChannel channel, int flags, BasicFileAttributes attributes, long inode) {
            this.channel = channel;
            this.flags = flags;
            this.mode = statMode(attributes);
            this.inode = inode;
            this.modifiedEpochSeconds = attributes.lastModifiedTime().to(TimeUnit.SECONDS);
        }
    }

    private final NativeProcess process;
    private final Map<Integer, OpenFile> open = new HashMap<>();
    private final Map<Long, ByteBuffer> mappings = new HashMap<>();

    /// Inode numbers by file key, counted per process because the real ones differ in each run.
    private final Map<Object, Long> inodeNumbersByFileKey = new HashMap<>();

    private long lastInodeNumber;

    NativeFiles(NativeProcess process) {
        this.process = process;
    }

    /// Returns the `errno` that corresponds to an exception.
    static int errno(IOException failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case NoSuchFileException _ -> Errno.ENOENT;
            case FileAlreadyExistsException _ -> Errno.EEXIST;
            case AccessDeniedException _ -> Errno.EACCES;
            case DirectoryNotEmptyException _ -> ENOTEMPTY;
            case NotLinkException _ -> Errno.EINVAL;
            case IOException _ when message.endsWith(Errno.message(Errno.ENOSPC)) -> Errno.ENOSPC;
            case IOException _ when message.endsWith(Errno.message(Errno.EBADF)) -> Errno.EBADF;
            case IOException _ when message.endsWith("Is a directory") -> EISDIR;
            case IOException _ when message.endsWith("Not a directory") -> ENOTDIR;
            default -> Errno.EIO;
        };
    }

    private static Path pathAt(long name) {
        return Path.of(NativeHeap.readString(name));
    }

    private static BasicFileAttributes readAttributes(Path path, LinkOption... options)
            throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, options);
    }

    private static int statMode(BasicFileAttributes attributes) {
        return attributes.isSymbolicLink()
                ? SYMLINK_MODE
                : attributes.isDirectory() ? DIRECTORY_MODE : REGULAR_FILE_MODE;
    }

    private long inodeNumber(BasicFileAttributes attributes) {
        return inodeNumbersByFileKey.computeIfAbsent(attributes.fileKey(), _ -> ++lastInodeNumber);
    }

    private OpenFile requireOpenFile(int descriptor) throws IOException {
        if (descriptor >= 0 && descriptor < FIRST_DESCRIPTOR) {
            throw new UnsupportedOperationException(
                    "the descriptor must come from the C function open; use Java's own methods on"
                            + " files and sockets that Java opened");
        }
        var file = open.get(descriptor);
        if (file == null) {
            throw new IOException(Errno.message(Errno.EBADF));
        }
        return file;
    }

    /// Returns an open file, unless it was opened with the given access mode.
    private OpenFile requireOpenFile(int descriptor, int forbiddenMode) throws IOException {
        var file = requireOpenFile(descriptor);
        if ((file.flags & O_ACCMODE) == forbiddenMode) {
            throw new IOException(Errno.message(Errno.EBADF));
        }
        return file;
    }

    long open(long name, int flags) throws IOException {
        var options = new HashSet<OpenOption>();
        options.add(StandardOpenOption.READ);
        if ((flags & (O_ACCMODE | O_CREAT)) != O_RDONLY) {
            options.add(StandardOpenOption.WRITE);
        }
        if ((flags & O_CREAT) != 0) {
            options.add(
                    (flags & O_EXCL) == 0
                            ? StandardOpenOption.CREATE
                            : StandardOpenOption.CREATE_NEW);
        }
        if ((flags & O_TRUNC) != 0) {
            options.add(StandardOpenOption.TRUNCATE_EXISTING);
        }
        if ((flags & O_DSYNC) != 0) {
            options.add(
                    (flags & O_SYNC) == O_SYNC
                            ? StandardOpenOption.SYNC
                            : StandardOpenOption.DSYNC);
        }
        var path = pathAt(name);
        var channel = FileChannel.open(path, options);
        if (channel instanceof FileChannelImpl interruptible) {
            interruptible.setUninterruptible();
        }
        var attributes = readAttributes(path);
        int descriptor = FIRST_DESCRIPTOR;
        while (open.containsKey(descriptor)) {
            descriptor++;
        }
        open.put(descriptor, new OpenFile(channel, flags, attributes, inodeNumber(attributes)));
        return descriptor;
    }

    long close(int descriptor) throws IOException {
        var file = requireOpenFile(descriptor);
        open.remove(descriptor);
        file.channel.close();
        return 0;
    }

    private static ByteBuffer bufferAt(long address, long size) {
        return NativeHeap.segmentAt(address, Math.min(size, 1 << 30)).asByteBuffer();
    }

    long read(int descriptor, long to, long size) throws IOException {
        return Math.max(0, requireOpenFile(descriptor, O_WRONLY).channel.read(bufferAt(to, size)));
    }

    long read(int descriptor, long to, long size, long position) throws IOException {
        return Math.max(
                0,
                requireOpenFile(descriptor, O_WRONLY).channel.read(bufferAt(to, size), position));
    }

    long write(int descriptor, long from, long size) throws IOException {
        if (descriptor == 1 || descriptor == 2) {
            process.jvm()
                    .print(NativeHeap.segmentAt(from, size).toArray(JAVA_BYTE), descriptor == 2);
            return size;
        }
        var file = touchForWrite(descriptor);
        if ((file.flags & O_APPEND) != 0) {
            file.channel.position(file.channel.size());
        }
        return file.channel.write(bufferAt(from, size));
    }

    long write(int descriptor, long from, long size, long position) throws IOException {
        return touchForWrite(descriptor).channel.write(bufferAt(from, size), position);
    }

    private OpenFile touchForWrite(int descriptor) throws IOException {
        var file = requireOpenFile(descriptor, O_RDONLY);
        file.modifiedEpochSeconds = TimeUnit.NANOSECONDS.toSeconds(process.jvm().epochNanos());
        return file;
    }

    long seek(int descriptor, long offset, int whence) throws IOException {
        var channel = requireOpenFile(descriptor).channel;
        long position =
                switch (whence) {
                    case 0 -> offset;
                    case 1 -> channel.position() + offset;
                    case 2 -> channel.size() + offset;
                    default -> -1;
                };
        return position < 0 ? process.fail(Errno.EINVAL) : channel.position(position).position();
    }

    long truncate(int descriptor, long size) throws IOException {
        var channel = touchForWrite(descriptor).channel;
        if (size > channel.size()) {
            channel.map(MapMode.READ_WRITE, size, 0); // Maps nothing, but calls ftruncate.
        } else {
            long position = channel.position();
            channel.truncate(size).position(position);
        }
        return 0;
    }

    long sync(int descriptor, boolean metadata) throws IOException {
        requireOpenFile(descriptor).channel.force(metadata);
        return 0;
    }

    /// A host has one process, and POSIX record locks never conflict within a process.
    long fcntl(int descriptor, int command, long argument) throws IOException {
        var file = requireOpenFile(descriptor);
        return switch (command) {
            case F_GETFD, F_SETFD, F_SETLK, F_SETLKW -> 0;
            case F_GETFL -> file.flags;
            case F_GETLK -> {
                NativeHeap.segmentAt(argument, Short.BYTES).set(JAVA_SHORT_UNALIGNED, 0, F_UNLCK);
                yield 0;
            }
            default -> process.fail(Errno.EINVAL);
        };
    }

    long stat(long name, long to, LinkOption... options) throws IOException {
        var attributes = readAttributes(pathAt(name), options);
        long modified = attributes.lastModifiedTime().to(TimeUnit.SECONDS);
        long size = attributes.isDirectory() ? NativeHeap.PAGE_SIZE : attributes.size();
        return fillStat(to, inodeNumber(attributes), statMode(attributes), size, modified);
    }

    long fstat(int descriptor, long to) throws IOException {
        var file = requireOpenFile(descriptor);
        long size = file.mode == DIRECTORY_MODE ? NativeHeap.PAGE_SIZE : file.channel.size();
        return fillStat(to, file.inode, file.mode, size, file.modifiedEpochSeconds);
    }

    /// Fills a `struct stat`.
    private long fillStat(long address, long inode, int mode, long size, long modified) {
        var layout =
                process.jvm()
                        .outside(() -> process.jvm().platform().nativeCodePolicy().statLayout());
        var stat = NativeHeap.segmentAt(address, layout.size()).fill((byte) 0);
        stat.set(JAVA_LONG_UNALIGNED, 0, 1);
        stat.set(JAVA_LONG_UNALIGNED, 8, inode);
        stat.set(
                JAVA_INT_UNALIGNED,
                layout.linkCountOffset(),
                inodeNumbersByFileKey.containsValue(inode) ? 1 : 0);
        stat.set(JAVA_INT_UNALIGNED, layout.modeOffset(), mode);
        stat.set(JAVA_INT_UNALIGNED, layout.uidOffset(), USER_ID);
        stat.set(JAVA_INT_UNALIGNED, layout.uidOffset() + Integer.BYTES, USER_ID);
        stat.set(JAVA_LONG_UNALIGNED, 48, size);
        stat.set(JAVA_INT_UNALIGNED, 56, NativeHeap.PAGE_SIZE);
        stat.set(JAVA_LONG_UNALIGNED, 64, Math.ceilDiv(size, 512));
        for (int time = 72; time <= 104; time += 16) {
            stat.set(JAVA_LONG_UNALIGNED, time, modified);
        }
        return 0;
    }

    long access(long name, int mode) throws IOException {
        var path = pathAt(name);
        readAttributes(path);
        boolean isDenied =
                (mode & 2) != 0 && !Files.isWritable(path)
                        || (mode & 1) != 0 && !Files.isExecutable(path);
        return isDenied ? process.fail(Errno.EACCES) : 0;
    }

    long remove(long name, boolean isDirectory) throws IOException {
        var path = pathAt(name);
        var attributes = readAttributes(path, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isDirectory() != isDirectory) {
            return process.fail(isDirectory ? ENOTDIR : EISDIR);
        }
        Files.delete(path);
        inodeNumbersByFileKey.remove(attributes.fileKey());
        return 0;
    }

    long rename(long from, long to) throws IOException {
        var target = pathAt(to);
        var replaced =
                Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                        ? readAttributes(target, LinkOption.NOFOLLOW_LINKS).fileKey()
                        : null;
        var moved = readAttributes(pathAt(from), LinkOption.NOFOLLOW_LINKS).fileKey();
        Files.move(pathAt(from), target, StandardCopyOption.ATOMIC_MOVE);
        if (!moved.equals(replaced)) {
            inodeNumbersByFileKey.remove(replaced);
        }
        return 0;
    }

    long makeDirectory(long name) throws IOException {
        Files.createDirectory(pathAt(name));
        return 0;
    }

    long readLink(long name, long to, long size) throws IOException {
        var target =
                Files.readSymbolicLink(pathAt(name)).toString().getBytes(StandardCharsets.UTF_8);
        int length = (int) Math.min(size, target.length);
        bufferAt(to, length).put(target, 0, length);
        return length;
    }

    long map(long size, int protection, int flags, int descriptor, long position)
            throws IOException {
        if ((flags & MAP_FIXED) != 0) {
            throw new UnsupportedOperationException("the flags must not include MAP_FIXED");
        }
        if (size == 0) {
            return process.fail(Errno.EINVAL);
        }
        if ((flags & MAP_ANONYMOUS) != 0) {
            long address = process.heap().allocate(size, NativeHeap.PAGE_SIZE);
            return address == 0 ? process.fail(ENOMEM) : address;
        }
        var channel = requireOpenFile(descriptor).channel;
        if (size > Integer.MAX_VALUE || position + size > channel.size()) {
            return process.fail(ENOMEM); // Java would extend the file.
        }
        var writable = (flags & MAP_SHARED) == 0 ? MapMode.PRIVATE : MapMode.READ_WRITE;
        var mode = (protection & PROT_WRITE) == 0 ? MapMode.READ_ONLY : writable;
        var mapping = channel.map(mode, position, size);
        long address = ((DirectBuffer) mapping).address();
        mappings.put(address, mapping);
        return address;
    }

    long munmap(long address, long size) {
        if (process.heap().hasBlock(address, size)) {
            process.heap().free(address);
        } else if (mappings.get(address) instanceof ByteBuffer whole && whole.capacity() == size) {
            ((DirectBuffer) mappings.remove(address)).cleaner().clean();
        } else {
            throw new UnsupportedOperationException("the range must be one whole mapping");
        }
        return 0;
    }
}
