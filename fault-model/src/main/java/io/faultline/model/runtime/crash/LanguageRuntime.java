package io.faultline.model.runtime.crash;

import io.faultline.kernel.entity.Kronos;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The language runtime of a native executable, which decides how its crash reports are read.
public enum LanguageRuntime {
    NODE,
    PYTHON,
    GO,

    /// Any other executable. Its exceptions are not recognised.
    OTHER;

    private static final Pattern NODE_NAME = Pattern.compile("node(js)?\\d*");
    private static final Pattern PYTHON_NAME = Pattern.compile("python[\\d.]*[dt]?");

    /// The sections that Go's linker writes, which `strip` keeps.
    private static final Set<String> GO_SECTIONS = Set.of(".go.buildinfo", ".gopclntab");

    // Sizes and offsets of elf(5).
    private static final int HEADER_SIZE = 64;
    private static final int E_SHOFF = 40;
    private static final int E_SHSTRNDX = 62;
    private static final int SH_OFFSET = 24;
    private static final int SH_SIZE = 32;
    private static final int LONGEST_NAME_TABLE = 1 << 16;

    /// @param executable an ELF file, without symbolic links in its path
    public static LanguageRuntime of(Path executable) {
        var name = executable.getFileName().toString();
        if (NODE_NAME.matcher(name).matches()) {
            return NODE;
        }
        if (PYTHON_NAME.matcher(name).matches()) {
            return PYTHON;
        }
        return sectionNames(executable).stream().anyMatch(GO_SECTIONS::contains) ? GO : OTHER;
    }

    /// Empty if the file has no valid section table, which an executable does not need.
    private static List<String> sectionNames(Path executable) {
        try (var file = new RandomAccessFile(executable.toFile(), "r")) {
            var header = read(file, 0, HEADER_SIZE);
            var table =
                    read(
                            file,
                            header.getLong(E_SHOFF)
                                    + (long) header.getChar(E_SHSTRNDX) * HEADER_SIZE,
                            HEADER_SIZE);
            var names =
                    read(
                            file,
                            table.getLong(SH_OFFSET),
                            Math.clamp(table.getLong(SH_SIZE), 0, LONGEST_NAME_TABLE));
            return List.of(new String(names.array(), StandardCharsets.ISO_8859_1).split("\0"));
        } catch (IOException _) {
            return List.of();
        }
    }

    private static ByteBuffer read(RandomAccessFile file, long offset, int length)
            throws IOException {
        var bytes = new byte[length];
        file.seek(offset);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// A reader for the output of one process.
    CrashReader reader(Consumer<CrashReport> found) {
        return switch (this) {
            case NODE -> new NodeCrashReader(found);
            case PYTHON -> new PythonTracebackReader(found, Kronos::currentTime);
            case GO -> new GoPanicReader(found);
            case OTHER -> (_, _) -> {};
        };
    }
}
