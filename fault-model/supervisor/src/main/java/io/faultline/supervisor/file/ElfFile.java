package io.faultline.supervisor.file;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestText;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Reads the parts of an executable or shared library that the supervisor needs (`elf(5)`). A table
/// that lies outside the file counts as empty.
public final class ElfFile {
    private static final int HEADER_SIZE = 64;
    private static final int PROGRAM_HEADER_SIZE = 56;
    private static final int SECTION_HEADER_SIZE = 64;
    private static final int SYMBOL_SIZE = 24;
    private static final int MAX_TABLE_BYTES = 1 << 24;
    private static final int PT_INTERP = 3;
    private static final int SHT_DYNSYM = 11;

    // The offsets of fields.
    private static final int E_PHOFF = 32;
    private static final int E_SHOFF = 40;
    private static final int E_PHNUM = 56;
    private static final int E_SHNUM = 60;
    private static final int E_SHSTRNDX = 62;
    private static final int P_OFFSET = 8;
    private static final int P_FILESZ = 32;
    private static final int SH_TYPE = 4;
    private static final int SH_ADDR = 16;
    private static final int SH_OFFSET = 24;
    private static final int SH_SIZE = 32;
    private static final int SH_LINK = 40;
    private static final int ST_SHNDX = 6;
    private static final int ST_VALUE = 8;

    private final Content content;
    private final ByteBuffer header;

    /// The bytes of a file.
    @FunctionalInterface
    public interface Content {
        /// @return fewer bytes at the end of the file
        byte[] readAt(long from, int limit);
    }

    /// An exported symbol.
    ///
    /// @param value its address, relative to that of the library
    /// @param fileOffset the position of its code in the file
    /// @param addressFieldLocation the address at which the dynamic linker reads `value`, relative
    ///   likewise
    public record Symbol(long value, long fileOffset, long addressFieldLocation) {}

    /// The dynamic linker of an executable.
    ///
    /// @param programHeaderOffset the position in the file of the program header that names it
    public record Interpreter(String path, long programHeaderOffset) {
        /// Makes a copy of the executable name another dynamic linker.
        public void replacePathIn(FileChannel copy, String other) throws IOException {
            var name = GuestText.encode(other + '\0');
            long end = copy.size();
            copy.write(ByteBuffer.wrap(name), end);
            copy.write(
                    Abi.structBuffer(Long.BYTES).putLong(0, end), programHeaderOffset + P_OFFSET);
            copy.write(
                    Abi.structBuffer(Long.BYTES).putLong(0, name.length),
                    programHeaderOffset + P_FILESZ);
        }
    }

    public ElfFile(Content content) {
        this.content = content;
        header = Abi.structBuffer(Arrays.copyOf(content.readAt(0, HEADER_SIZE), HEADER_SIZE));
    }

    private ByteBuffer read(long from, long length) {
        var bytes =
                from < 0 || length < 0 || length > MAX_TABLE_BYTES
                        ? new byte[0]
                        : content.readAt(from, (int) length);
        return Abi.structBuffer(bytes.length == length ? bytes : new byte[0]);
    }

    private ByteBuffer readSectionHeaders() {
        return read(header.getLong(E_SHOFF), (long) header.getChar(E_SHNUM) * SECTION_HEADER_SIZE);
    }

    private ByteBuffer section(ByteBuffer sections, int index) {
        long at = (long) index * SECTION_HEADER_SIZE;
        return at < 0 || at >= sections.limit()
                ? Abi.structBuffer(0)
                : read(
                        sections.getLong((int) at + SH_OFFSET),
                        sections.getLong((int) at + SH_SIZE));
    }

    public List<String> sectionNames() {
        return List.of(
                GuestText.decode(section(readSectionHeaders(), header.getChar(E_SHSTRNDX)).array())
                        .split("\0"));
    }

    /// Empty for a statically linked executable.
    public Optional<Interpreter> interpreter() {
        long table = header.getLong(E_PHOFF);
        var segments = read(table, (long) header.getChar(E_PHNUM) * PROGRAM_HEADER_SIZE);
        for (int at = 0; at < segments.limit(); at += PROGRAM_HEADER_SIZE) {
            if (segments.getInt(at) == PT_INTERP) {
                var name = read(segments.getLong(at + P_OFFSET), segments.getLong(at + P_FILESZ));
                return Optional.of(
                        new Interpreter(
                                GuestText.decode(name.array()).split("\0", 2)[0], table + at));
            }
        }
        return Optional.empty();
    }

    /// The versions of a symbol that the library defines.
    public List<Symbol> symbolsNamed(String name) {
        var sections = readSectionHeaders();
        var wanted = GuestText.encode(name + '\0');
        var found = new ArrayList<Symbol>();
        for (int table = 0; table < sections.limit(); table += SECTION_HEADER_SIZE) {
            if (sections.getInt(table + SH_TYPE) != SHT_DYNSYM) {
                continue;
            }
            var symbols = section(sections, table / SECTION_HEADER_SIZE);
            var names = section(sections, sections.getInt(table + SH_LINK)).array();
            for (int at = 0; at + SYMBOL_SIZE <= symbols.limit(); at += SYMBOL_SIZE) {
                int from = Math.clamp(symbols.getInt(at), 0, names.length);
                int home = symbols.getChar(at + ST_SHNDX) * SECTION_HEADER_SIZE;
                if (home > 0
                        && home < sections.limit()
                        && Arrays.equals(
                                names,
                                from,
                                Math.min(names.length, from + wanted.length),
                                wanted,
                                0,
                                wanted.length)) {
                    long value = symbols.getLong(at + ST_VALUE);
                    found.add(
                            new Symbol(
                                    value,
                                    value
                                            - sections.getLong(home + SH_ADDR)
                                            + sections.getLong(home + SH_OFFSET),
                                    sections.getLong(table + SH_ADDR) + at + ST_VALUE));
                }
            }
        }
        return found;
    }
}
