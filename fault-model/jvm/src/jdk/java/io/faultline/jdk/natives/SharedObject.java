package io.faultline.jdk.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/// Parses the dynamic symbol table of a 64-bit little-endian ELF library, as described in elf(5),
/// and patches its imports so that a JNI library calls simulated functions.
final class SharedObject {

    /// The magic number, `ELFCLASS64` and `ELFDATA2LSB`.
    private static final String ELF_IDENT = "\177ELF\2\1";

    private static final int SHT_DYNSYM = 11;
    private static final int SECTION_HEADER_SIZE = 64;
    private static final int SYMBOL_SIZE = 24;
    private static final short SHN_ABS = (short) 0xFFF1;
    private static final int STB_WEAK = 2;
    private static final int STT_OBJECT = 1;
    private static final int STT_TLS = 6;
    private static final byte LOCAL_FUNCTION_ST_INFO = 2;
    private static final byte STV_HIDDEN = 2;

    /// @param offset where its `Elf64_Sym` is in the file
    private record Symbol(String name, int offset, boolean isImported) {}

    /// A symbol that the library expects from another one.
    ///
    /// @param isData whether it is known to be a variable
    /// @param isWeak whether the library also loads without it
    record Import(String name, boolean isData, boolean isWeak) {}

    private final ByteBuffer file;
    private final List<Symbol> symbols = new ArrayList<>();

    /// @param bytes the file, which [#bindImports] changes in place
    /// @throws IllegalArgumentException if it is not such a library
    SharedObject(byte[] bytes) {
        file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            if (stringAt(0).startsWith(ELF_IDENT)) {
                readSections();
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("it is truncated or not an ELF file", e);
        }
        if (symbols.isEmpty()) {
            throw new IllegalArgumentException(
                    "it is not a 64-bit ELF library with a symbol table");
        }
    }

    private void readSections() {
        int sections = (int) file.getLong(0x28);
        for (int i = 0; i < file.getChar(0x3C); i++) {
            int section = sections + i * SECTION_HEADER_SIZE;
            if (file.getInt(section + 4) == SHT_DYNSYM) {
                int linked = sections + file.getInt(section + 40) * SECTION_HEADER_SIZE;
                int names = (int) file.getLong(linked + 24);
                int first = (int) file.getLong(section + 24);
                long end = first + file.getLong(section + 32);
                for (int at = first + SYMBOL_SIZE; at < end; at += SYMBOL_SIZE) {
                    var name = stringAt(names + file.getInt(at));
                    symbols.add(new Symbol(name, at, file.getShort(at + 6) == 0));
                }
            }
        }
    }

    private String stringAt(int from) {
        int end = from;
        while (file.get(end) != 0) {
            end++;
        }
        return new String(file.array(), from, end - from, StandardCharsets.ISO_8859_1);
    }

    /// The names of the JNI functions that it defines.
    List<String> jniFunctions() {
        return symbols.stream()
                .filter(symbol -> !symbol.isImported && symbol.name.startsWith("Java_"))
                .map(Symbol::name)
                .toList();
    }

    List<Import> imports() {
        return symbols.stream().filter(Symbol::isImported).map(this::importOf).toList();
    }

    private Import importOf(Symbol symbol) {
        int info = Byte.toUnsignedInt(file.get(symbol.offset + 4));
        int type = info & 0xF;
        return new Import(
                symbol.name, type == STT_OBJECT || type == STT_TLS, info >> 4 == STB_WEAK);
    }

    /// Turns imports into local symbols with absolute addresses. The dynamic linker then resolves
    /// every reference to them without a lookup (glibc 2.28 and later).
    ///
    /// @param addresses gives the address for an import, or 0 to leave the import
    void bindImports(ToLongFunction<Import> addresses) {
        for (var symbol : symbols) {
            long address = symbol.isImported ? addresses.applyAsLong(importOf(symbol)) : 0;
            if (address != 0) {
                file.put(symbol.offset + 4, LOCAL_FUNCTION_ST_INFO)
                        .put(symbol.offset + 5, STV_HIDDEN)
                        .putShort(symbol.offset + 6, SHN_ABS)
                        .putLong(symbol.offset + 8, address);
            }
        }
    }
}
