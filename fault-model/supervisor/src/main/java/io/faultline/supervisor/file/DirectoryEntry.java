package io.faultline.supervisor.file;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestText;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// One entry of a directory listing, decoded from or encoded as the `struct linux_dirent64` of
/// `getdents64(2)`.
record DirectoryEntry(String name, long inode, byte type) {
    private static final int LENGTH_OFFSET = 16;
    private static final int TYPE_OFFSET = 18;
    private static final int NAME_OFFSET = 19;

    static List<DirectoryEntry> decode(ByteBuffer buffer) {
        var entries = new ArrayList<DirectoryEntry>();
        for (int at = 0; at < buffer.limit(); at += buffer.getShort(at + LENGTH_OFFSET)) {
            int end = at + NAME_OFFSET;
            while (buffer.get(end) != 0) {
                end++;
            }
            var name =
                    new String(
                            buffer.array(),
                            at + NAME_OFFSET,
                            end - at - NAME_OFFSET,
                            StandardCharsets.UTF_8);
            entries.add(new DirectoryEntry(name, buffer.getLong(at), buffer.get(at + TYPE_OFFSET)));
        }
        return entries;
    }

    /// @param next the position of the following entry
    byte[] encode(long next) {
        var bytes = GuestText.encode(name);
        int length = Math.ceilDiv(NAME_OFFSET + bytes.length + 1, Long.BYTES) * Long.BYTES;
        return Abi.structBuffer(length)
                .putLong(inode)
                .putLong(next)
                .putShort((short) length)
                .put(type)
                .put(bytes)
                .array();
    }
}
