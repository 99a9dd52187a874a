package io.faultline.supervisor.amd64;

import java.util.Arrays;
import java.util.HexFormat;

/// Recognises the x86-64 instructions that the supervisor must handle (`syscall`, `rdtsc`,
/// `rdtscp`, `cpuid`), and assembles the small pieces of machine code that it writes into guests.
public final class Instructions {
    /// The length of `syscall`.
    static final int SYSCALL_LENGTH = 2;

    static final int RDTSCP_LENGTH = 3;
    static final int CPUID_LENGTH = 2;

    /// The length of the longest instruction.
    public static final int LONGEST = 15;

    /// The size of the code of [#countingJump].
    public static final int COUNTING_JUMP_SIZE = 32;

    private static final byte[] SYSCALL = {0x0F, 0x05};
    private static final byte[] CPUID = {0x0F, (byte) 0xA2};
    private static final byte[] RDTSC = {0x0F, 0x31};
    private static final byte[] RDTSCP = {0x0F, 0x01, (byte) 0xF9};

    private Instructions() {}

    /// The offset of the first system call instruction in some code; -1 if there is none.
    public static int findSystemCall(byte[] code) {
        for (int i = 0; i + SYSCALL_LENGTH <= code.length; i++) {
            if (startsWith(code, i, SYSCALL)) {
                return i;
            }
        }
        return -1;
    }

    /// The length of the first instruction if it reads the time stamp counter; else 0.
    public static int timestampReadLength(byte[] code) {
        if (startsWith(code, 0, RDTSCP)) {
            return RDTSCP_LENGTH;
        }
        return startsWith(code, 0, RDTSC) ? RDTSC.length : 0;
    }

    public static boolean isCpuid(byte[] code) {
        return startsWith(code, 0, CPUID);
    }

    private static boolean startsWith(byte[] code, int at, byte[] prefix) {
        return Arrays.equals(code, at, at + prefix.length, prefix, 0, prefix.length);
    }

    /// A function that returns 32 bits from `getrandom`.
    public static byte[] randomFunction() {
        return assemble(
                """
                50              push rax
                4889e7          mov rdi, rsp
                be04000000      mov esi, 4
                31d2            xor edx, edx
                b83e010000      mov eax, getrandom
                0f05            syscall
                58              pop rax
                c3              ret
                """);
    }

    /// Code that counts down a budget, makes the call [SystemCall#CLOCK_SPIN] when that is used up,
    /// and jumps to a function with the arguments unchanged.
    ///
    /// @param address where the code will be
    public static byte[] countingJump(long address, long budget, long function) {
        var code =
                assemble(
"""
48ff0d00000000  dec qword [budget]
7907            jns .jump
b8e8030000      mov eax, CLOCK_SPIN
0f05            syscall
ff2500000000    .jump: jmp [the word that follows]
""");
        return Abi.struct(COUNTING_JUMP_SIZE)
                .put(code)
                .putLong(function)
                .putInt(3, (int) (budget - address - 7))
                .array();
    }

    /// The bytes of a listing whose lines begin with hexadecimal code.
    static byte[] assemble(String listing) {
        var hex = new StringBuilder();
        listing.lines().forEach(line -> hex.append(line, 0, line.indexOf(' ')));
        return HexFormat.of().parseHex(hex);
    }
}
