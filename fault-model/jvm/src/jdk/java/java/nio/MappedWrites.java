package java.nio;

import io.faultline.jdk.InPlaceOf;

import sun.nio.ch.ProcessDisk;

import java.io.FileDescriptor;
import java.io.IOException;

/// Routes `MappedByteBuffer.force` (`msync`) in a simulated program to its host's simulated disk.
public final class MappedWrites {

    private MappedWrites() {}

    @InPlaceOf(MappedMemoryUtils.class)
    public static void force0(FileDescriptor file, long address, long length) throws IOException {
        var disk = ProcessDisk.here();
        if (disk == null) {
            MappedMemoryUtils.force0(file, address, length);
        } else {
            disk.msync(address, length);
        }
    }
}
