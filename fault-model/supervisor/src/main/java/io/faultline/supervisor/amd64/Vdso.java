package io.faultline.supervisor.amd64;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Builds the vDSO (`vdso(7)`) that native guests get instead of the kernel's. It reads the virtual
/// clock from the shared page below it, so a clock read needs no `ptrace` stop.
///
/// Each read advances the clock by 25 ns and counts down a budget. At zero it makes the call
/// [SystemCall#CLOCK_SPIN], so that a thread that polls the clock lets others run.
public final class Vdso {
    /// The offsets of the clock's words in the page below the image.
    public static final int MONOTONIC = 0;

    public static final int BUDGET = 8;
    public static final int REALTIME_OFFSET = 16;

    private static final int DYNAMIC = 0x100;
    private static final int HASH = 0x200;
    private static final int VERSIONS = 0x280;
    private static final int DEFINITION = 0x2C0;
    private static final int SYMBOLS = 0x300;
    private static final int STRINGS = 0x400;
    private static final int TEXT = 0x800;

    private static final String VERSION = "LINUX_2.6";
    private static final int VERSION_HASH = 0x3AE75F6;
    private static final short VERSION_INDEX = 2;

    private record Function(String name, int offset) {}

    private static final List<Function> FUNCTIONS =
            List.of(
                    new Function("__vdso_clock_gettime", 0x29),
                    new Function("__vdso_gettimeofday", 0x62),
                    new Function("__vdso_time", 0x93));

    private static final String CODE =
            """
            488d0df9e7ffff  read:   lea rcx, [clock page]
            48ff4908                dec qword [rcx + BUDGET]
            7909                    jns .tick
            b8e8030000              mov eax, CLOCK_SPIN
            0f05                    syscall
            ebea                    jmp read
            48830119        .tick:  add qword [rcx], 25
            488b01                  mov rax, [rcx]
            c3                      ret
            31d2            split:  xor edx, edx
            b900ca9a3b              mov ecx, 1000000000
            48f7f1                  div rcx
            c3                      ret
            83ff07          clock_gettime: cmp edi, CLOCK_BOOTTIME
            772c                    ja .call
            b80c000000              mov eax, the CPU-time clocks
            0fa3f8                  bt eax, edi
            7222                    jc .call
            e8c3ffffff              call read
            ba21000000              mov edx, the real-time clocks
            0fa3fa                  bt edx, edi
            7304                    jnc .store
            48034110                add rax, [rcx + REALTIME_OFFSET]
            e8ceffffff      .store: call split
            488906                  mov [rsi], rax
            48895608                mov [rsi + 8], rdx
            31c0                    xor eax, eax
            c3                      ret
            b8e4000000      .call:  mov eax, clock_gettime
            0f05                    syscall
            c3                      ret
            4885f6          gettimeofday: test rsi, rsi
            7404                    jz .time
            48832600                and qword [rsi], 0
            4885ff          .time:  test rdi, rdi
            7420                    jz .done
            e88bffffff              call read
            48034110                add rax, [rcx + REALTIME_OFFSET]
            e8a0ffffff              call split
            488907                  mov [rdi], rax
            4869d2d34d6210          imul rdx, rdx, 2^38 / 1000
            48c1ea26                shr rdx, 38
            48895708                mov [rdi + 8], rdx
            31c0            .done:  xor eax, eax
            c3                      ret
            e868ffffff      time:   call read
            48034110                add rax, [rcx + REALTIME_OFFSET]
            e87dffffff              call split
            4885ff                  test rdi, rdi
            7403                    jz .done
            488907                  mov [rdi], rax
            c3              .done:  ret
            """;

    private Vdso() {}

    /// One page with a shared object in the format of `elf(5)`.
    public static byte[] image() {
        var image = Abi.struct(Abi.PAGE);
        writeHeaders(image);
        writeDynamicSection(image);
        writeSymbols(image);
        image.put(TEXT, Instructions.assemble(CODE));
        return image.array();
    }

    private static void writeHeaders(ByteBuffer image) {
        image.put(new byte[] {0x7F, 'E', 'L', 'F', 2, 1, 1}).position(16);
        image.putShort((short) 3).putShort((short) 62).putInt(1); // ET_DYN, EM_X86_64
        image.putLong(0).putLong(64).putLong(0).putInt(0);
        image.putShort((short) 64).putShort((short) 56).putShort((short) 2).position(64);
        writeSegment(image, 1, 5, 0, Abi.PAGE); // PT_LOAD, readable and executable
        writeSegment(image, 2, 4, DYNAMIC, HASH - DYNAMIC); // PT_DYNAMIC, readable
    }

    private static void writeSegment(ByteBuffer image, int type, int flags, long at, long size) {
        image.putInt(type).putInt(flags).putLong(at).putLong(at).putLong(at);
        image.putLong(size).putLong(size).putLong(Long.BYTES);
    }

    private static void writeDynamicSection(ByteBuffer image) {
        image.position(DYNAMIC);
        image.putLong(4).putLong(HASH); // DT_HASH
        image.putLong(5).putLong(STRINGS); // DT_STRTAB
        image.putLong(6).putLong(SYMBOLS); // DT_SYMTAB
        image.putLong(10).putLong(TEXT - STRINGS); // DT_STRSZ
        image.putLong(11).putLong(24); // DT_SYMENT
        image.putLong(0x6FFF_FFF0).putLong(VERSIONS); // DT_VERSYM
        image.putLong(0x6FFF_FFFC).putLong(DEFINITION); // DT_VERDEF
        image.putLong(0x6FFF_FFFD).putLong(1); // DT_VERDEFNUM
    }

    /// All symbols have one version, and are in one hash bucket.
    private static void writeSymbols(ByteBuffer image) {
        var strings = new StringBuilder("\0" + VERSION + "\0");
        image.position(DEFINITION).putShort((short) 1).putShort((short) 0).putShort(VERSION_INDEX);
        image.putShort((short) 1).putInt(VERSION_HASH).putInt(20).putInt(0).putInt(1);
        int count = FUNCTIONS.size();
        image.position(HASH).putInt(1).putInt(count + 1).putInt(count);
        for (int symbol = 1; symbol <= count; symbol++) {
            var function = FUNCTIONS.get(symbol - 1);
            image.putInt(HASH + 12 + Integer.BYTES * symbol, symbol - 1);
            image.putShort(VERSIONS + Short.BYTES * symbol, VERSION_INDEX);
            image.position(SYMBOLS + 24 * symbol).putInt(strings.length());
            image.put((byte) 0x12).put((byte) 0).putShort((short) 1); // a global function
            image.putLong(TEXT + function.offset);
            strings.append(function.name).append('\0');
        }
        image.put(STRINGS, strings.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
