package io.faultline.supervisor.arch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Builds the vDSO (`vdso(7)`) that native guests get instead of the kernel's. It reads the virtual
/// clock from the shared page below it, so a clock read needs no `ptrace` stop.
///
/// Each read advances the clock by 25 ns and counts down a budget. At zero it makes the call
/// [SystemCall#CLOCK_SPIN], so that a thread that polls the clock lets others run.
///
/// @param elfMachine the `e_machine` of the processor
/// @param symbolVersion that of all symbols
/// @param code runs at an offset of 0x800 in the image
public record Vdso(int elfMachine, String symbolVersion, List<Function> functions, byte[] code) {
    /// The offsets of the clock's words in the page below the image.
    public static final int MONOTONIC_SLOT = 0;

    public static final int BUDGET_SLOT = 8;
    public static final int REALTIME_OFFSET_SLOT = 16;

    private static final int DYNAMIC_SECTION_OFFSET = 0x100;
    private static final int HASH_TABLE_OFFSET = 0x200;
    private static final int VERSYM_OFFSET = 0x280;
    private static final int VERDEF_OFFSET = 0x2C0;
    private static final int SYMBOL_TABLE_OFFSET = 0x300;
    private static final int STRING_TABLE_OFFSET = 0x400;
    private static final int TEXT_OFFSET = 0x800;

    private static final short VERSION_INDEX = 2;

    /// @param codeOffset in the code
    public record Function(String name, int codeOffset) {}

    /// One page with a shared object in the format of `elf(5)`.
    public byte[] buildImage() {
        var image = Abi.structBuffer(Abi.PAGE_SIZE);
        writeHeaders(image);
        writeDynamicSection(image);
        writeSymbols(image);
        image.put(TEXT_OFFSET, code);
        return image.array();
    }

    private void writeHeaders(ByteBuffer image) {
        image.put(new byte[] {0x7F, 'E', 'L', 'F', 2, 1, 1}).position(16);
        image.putShort((short) 3).putShort((short) elfMachine).putInt(1); // ET_DYN
        image.putLong(0).putLong(64).putLong(0).putInt(0);
        image.putShort((short) 64).putShort((short) 56).putShort((short) 2).position(64);
        writeSegment(image, 1, 5, 0, Abi.PAGE_SIZE); // PT_LOAD, readable and executable
        writeSegment(
                image,
                2,
                4,
                DYNAMIC_SECTION_OFFSET,
                HASH_TABLE_OFFSET - DYNAMIC_SECTION_OFFSET); // PT_DYNAMIC, readable
    }

    private static void writeSegment(ByteBuffer image, int type, int flags, long at, long size) {
        image.putInt(type).putInt(flags).putLong(at).putLong(at).putLong(at);
        image.putLong(size).putLong(size).putLong(Long.BYTES);
    }

    private static void writeDynamicSection(ByteBuffer image) {
        image.position(DYNAMIC_SECTION_OFFSET);
        image.putLong(4).putLong(HASH_TABLE_OFFSET); // DT_HASH
        image.putLong(5).putLong(STRING_TABLE_OFFSET); // DT_STRTAB
        image.putLong(6).putLong(SYMBOL_TABLE_OFFSET); // DT_SYMTAB
        image.putLong(10).putLong(TEXT_OFFSET - STRING_TABLE_OFFSET); // DT_STRSZ
        image.putLong(11).putLong(24); // DT_SYMENT
        image.putLong(0x6FFF_FFF0).putLong(VERSYM_OFFSET); // DT_VERSYM
        image.putLong(0x6FFF_FFFC).putLong(VERDEF_OFFSET); // DT_VERDEF
        image.putLong(0x6FFF_FFFD).putLong(1); // DT_VERDEFNUM
    }

    /// All symbols have one version, and are in one hash bucket.
    private void writeSymbols(ByteBuffer image) {
        var strings = new StringBuilder("\0" + symbolVersion + "\0");
        image.position(VERDEF_OFFSET)
                .putShort((short) 1)
                .putShort((short) 0)
                .putShort(VERSION_INDEX);
        image.putShort((short) 1).putInt(versionHash()).putInt(20).putInt(0).putInt(1);
        int count = functions.size();
        image.position(HASH_TABLE_OFFSET).putInt(1).putInt(count + 1).putInt(count);
        for (int symbol = 1; symbol <= count; symbol++) {
            var function = functions.get(symbol - 1);
            image.putInt(HASH_TABLE_OFFSET + 12 + Integer.BYTES * symbol, symbol - 1);
            image.putShort(VERSYM_OFFSET + Short.BYTES * symbol, VERSION_INDEX);
            image.position(SYMBOL_TABLE_OFFSET + 24 * symbol).putInt(strings.length());
            image.put((byte) 0x12).put((byte) 0).putShort((short) 1); // a global function
            image.putLong(TEXT_OFFSET + function.codeOffset);
            strings.append(function.name).append('\0');
        }
        image.put(STRING_TABLE_OFFSET, strings.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /// The hash function of the System V ABI.
    private int versionHash() {
        int hash = 0;
        for (char letter : symbolVersion.toCharArray()) {
            hash = (hash << 4) + letter;
            hash = (hash ^ hash >>> 24 & 0xF0) & 0x0FFF_FFFF;
        }
        return hash;
    }
}
