package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.supervisor.file.OpenFile;

import java.util.ArrayList;
import java.util.List;

/// Registers native guests' writable `MAP_SHARED` file mappings with the simulated disk. The disk
/// model identifies a mapping by address, but addresses are not unique across processes, so each
/// mapping is given a host-wide range of keys instead.
final class DiskMappings {
    private final Disk disk;
    private final List<Long> keys = new ArrayList<>();
    private long nextKey;

    DiskMappings(Disk disk) {
        this.disk = disk;
    }

    /// @return the key of its first byte
    long add(OpenFile file, long from, long length) {
        file.map(from, length, nextKey);
        keys.add(nextKey);
        nextKey += length;
        return keys.getLast();
    }

    void unmapAll() {
        keys.forEach(disk::unmap);
    }
}
