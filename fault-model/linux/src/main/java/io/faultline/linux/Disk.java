package io.faultline.linux;

import java.util.function.IntConsumer;

/// The simulated disk of a host, as the file calls of its programs see it. Data lives in real
/// files; the disk is notified before each change and of each sync, so it knows which writes a
/// power failure loses, and can inject I/O errors.
public interface Disk {

    /// A length that covers the whole file.
    long WHOLE_FILE = Long.MAX_VALUE;

    /// Identifies a real file, whatever its names.
    record Inode(long device, long number) {}

    /// What a sync persists besides the data.
    enum SyncMode {
        /// `fdatasync`, `O_DSYNC` and `msync`: only the metadata that is needed to read the data.
        DATA,
        /// `fsync` and `O_SYNC`: all metadata of the file, including its timestamps.
        FULL
    }

    /// A call in progress that creates, renames or deletes a directory entry.
    interface EntryCall {

        /// Must be called before the program makes another file call.
        void complete(boolean hasSucceeded);
    }

    /// An open file description, which reports each writeback error of its file once.
    interface OpenFile {

        /// Syncs a directory, or the pages of a file that overlap a range of bytes.
        ///
        /// @param stored called on completion with 0, or a negated [Errno]
        void fsync(
                Inode file, String path, SyncMode mode, long from, long length, IntConsumer stored);

        /// Registers a writable memory mapping of a part of the file.
        ///
        /// @param address the start of the mapping
        void registerMapping(Inode file, String path, long from, long length, long address);
    }

    /// A program has opened a file or directory.
    OpenFile open();

    /// Announces a write to a file, or a change of its length.
    ///
    /// @param path a path by which the real file can be opened now
    /// @param from the first byte that changes, or the new length
    /// @param length [#WHOLE_FILE] if the length is set
    /// @return how much of `length` may be written, which is less if the disk is full; or a negated
    ///   [Errno] if nothing may
    long beforeChange(Inode file, String path, long from, long length);

    /// The call that [#beforeChange] announced has succeeded.
    void afterChange(Inode file);

    /// Reports that a program has set the timestamps or permissions of a file or directory.
    ///
    /// @param path a path by which the real file can be opened now
    void onAttributesChanged(String path);

    /// A program is about to create, rename or delete a directory entry.
    ///
    /// @param from the real path that disappears; null for a creation
    /// @param to the real path that appears; null for a deletion
    /// @return null if the call cannot change anything, such as creating a file that exists
    EntryCall beginEntryChange(String from, String to);

    /// A program is about to swap two directory entries.
    ///
    /// @return null if the call cannot change anything
    EntryCall beginEntryExchange(String one, String other);

    /// Reserves the blocks of a range of bytes, as `fallocate` does.
    ///
    /// @return 0, or a negated [Errno] if the disk is full
    int reserveBlocks(Inode file, String path, long from, long length);

    /// The number of real links to a file that the disk keeps in order to undo deletions.
    int hiddenLinkCount(Inode file);

    /// Whether any space is free.
    boolean hasFreeSpace();

    /// Whether the file call that a program is about to make should
    /// [stall][#stallUntilPlannedCrash].
    boolean isStallDue();

    /// Delays a file call until a planned kill or crash, which then falls between two calls.
    ///
    /// @param call its name, such as `rename`
    /// @param path the real path of its file
    /// @param resumed receives 0 if the program survives after all
    void stallUntilPlannedCrash(String call, String path, IntConsumer resumed);

    /// Whether reads can currently fail. If not, callers may skip [#beforeRead].
    boolean canReadsFail();

    /// Announces a read of a file.
    ///
    /// @return 0, or a negated [Errno] if the read fails
    int beforeRead(Inode file, String path);

    /// A range of addresses belongs to a new mapping of any mode. Older mappings there are gone:
    /// the garbage collector unmaps without notice.
    void dropStaleMappings(long address, long length);

    /// Removes the memory mapping at an address.
    void unregisterMapping(long address);

    /// Syncs all files and directories, as `syncfs` does.
    void syncfs(IntConsumer stored);

    /// Syncs the mapped pages that overlap a range of addresses.
    void msync(long address, long length, IntConsumer stored);
}
