package io.faultline.supervisor.file;

import io.faultline.linux.HostFileSystem;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.arch.Abi;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// An open read-only file whose text the supervisor generates for a guest, such as `/proc/meminfo`.
public final class GeneratedFile extends SeekableFile {
    private static final int PERMISSIONS = 0x124;

    private final byte[] content;

    public GeneratedFile(String text) {
        super(OpenFlags.O_RDONLY);
        content = text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public long size() {
        return content.length;
    }

    @Override
    public byte[] readAt(long from, int limit) {
        return Arrays.copyOfRange(
                content, (int) Math.min(from, size()), (int) Math.min(from + limit, size()));
    }

    @Override
    public Abi.Stat stat() {
        return new Abi.Stat(
                0,
                1,
                1,
                FileType.REGULAR.syntheticStat(PERMISSIONS).mode(),
                0,
                size(),
                HostFileSystem.INITIAL_MTIME_NANOS);
    }
}
