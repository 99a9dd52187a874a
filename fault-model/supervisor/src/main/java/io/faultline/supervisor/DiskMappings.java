package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.supervisor.file.OpenFile;

import java.util.ArrayList;
import java.util.List;

/// The writable shared mappings of files on the disk. The disk model knows a mapping by its
/// address, which is not unique among processes, so each gets a range of keys instead.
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
