package io.faultline.supervisor.file;

import io.faultline.supervisor.amd64.Abi;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/// Looks up the exported symbols of a shared library (`elf(5)`).
public final class DynamicSymbols {
    private static final int HEADER_SIZE = 64;
    private static final int SECTION_SIZE = 64;
    private static final int SYMBOL_SIZE = 24;
    private static final int SHT_DYNSYM = 11;

    private DynamicSymbols() {}

    /// The offset in the file of a function's code; empty if the library does not define it.
    public static OptionalLong fileOffset(SeekableFile library, String function) {
        var header = Abi.struct(library.readAt(0, HEADER_SIZE));
        var sections =
                Abi.struct(library.readAt(header.getLong(40), header.getChar(60) * SECTION_SIZE));
        var wanted = (function + '\0').getBytes(StandardCharsets.US_ASCII);
        for (int section = 0; section < sections.limit(); section += SECTION_SIZE) {
            if (sections.getInt(section + 4) == SHT_DYNSYM) {
                var symbols = content(library, sections, section);
                var names =
                        content(library, sections, sections.getInt(section + 40) * SECTION_SIZE)
                                .array();
                for (int symbol = 0; symbol < symbols.limit(); symbol += SYMBOL_SIZE) {
                    int name = symbols.getInt(symbol);
                    int home = symbols.getChar(symbol + 6) * SECTION_SIZE;
                    if (home > 0
                            && Arrays.equals(
                                    names,
                                    name,
                                    Math.min(names.length, name + wanted.length),
                                    wanted,
                                    0,
                                    wanted.length)) {
                        return OptionalLong.of(
                                symbols.getLong(symbol + 8)
                                        - sections.getLong(home + 16)
                                        + sections.getLong(home + 24));
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    private static ByteBuffer content(SeekableFile library, ByteBuffer sections, int section) {
        return Abi.struct(
                library.readAt(
                        sections.getLong(section + 24), (int) sections.getLong(section + 32)));
    }
}
