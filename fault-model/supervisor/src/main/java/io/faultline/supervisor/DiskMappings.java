package io.faultline.supervisor;

import io.faultline.supervisor.file.OpenFile;

/// Registers native guests' writable `MAP_SHARED` file mappings with the simulated disk. The disk
/// model identifies a mapping by address, but addresses are not unique across processes, so each
/// mapping is given a host-wide range of keys instead.
final class DiskMappings {
    private static final long UNREGISTERED_KEY = -1;

    private long nextKey;

    /// A shared mapping of a file that is open for writing. It keeps the file open until no process
    /// maps any part of it.
    final class Mapping {
        private final OpenFile file;
        private final long fileOffset;
        private final long length;
        private long diskKey = UNREGISTERED_KEY;
        private int referenceCount;

        private Mapping(OpenFile file, long fileOffset, long length) {
            this.file = file;
            this.fileOffset = fileOffset;
            this.length = length;
        }

        OpenFile file() {
            return file;
        }

        /// From now on, the disk looks for stores to its pages.
        void startTrackingStores() {
            if (diskKey == UNREGISTERED_KEY) {
                diskKey = nextKey;
                nextKey += length;
                file.registerMapping(fileOffset, length, diskKey);
            }
        }

        boolean tracksStores() {
            return diskKey != UNREGISTERED_KEY;
        }

        void retain() {
            referenceCount++;
            file.retain();
        }

        void release() {
            if (--referenceCount == 0 && tracksStores()) {
                file.fileSystem().disk().unregisterMapping(diskKey);
            }
            file.release();
        }
    }

    Mapping create(OpenFile file, long from, long length) {
        return new Mapping(file, from, length);
    }
}
