package io.faultline.jdk;

import java.util.function.IntConsumer;

/// The disk below the files of a machine. It is told of what changes in them before that happens,
/// and so knows what a power cut takes.
public interface Disk {

    /// As many bytes as there are.
    long ALL = Long.MAX_VALUE;

    /// A program is about to write to a file, or to cut it off.
    ///
    /// @param file tells it from others, whatever their names
    /// @param path by which the real one can be opened now
    /// @param from the first byte that changes
    /// @return 0, or why that fails: a number of [Errno] with a minus before it
    int change(Object file, String path, long from, long length);

    /// The call that [#change] announced has succeeded.
    void changed(Object file, long from, long length);

    /// Whether it may be that something cannot be read now, so that it is worth while to ask.
    boolean isFailing();

    /// A program is about to read a file.
    ///
    /// @return 0, or why that fails: a number of [Errno] with a minus before it
    int read(Object file, String path);

    /// A range of addresses belongs to a new mapping of any mode. Older mappings there are gone:
    /// the garbage collector unmaps without notice.
    void reuse(long address, long length);

    /// A program can write to a part of a file from now on as to its memory.
    ///
    /// @param address where that is
    void map(Object file, String path, long from, long length, long address);

    /// It no longer can.
    void unmap(long address);

    /// Stores what has changed in a file.
    ///
    /// @param stored told when that is over: 0, or a number of [Errno] with a minus before it
    void force(Object file, IntConsumer stored);

    /// Stores what has changed in the memory of a file.
    void force(long address, IntConsumer stored);
}
