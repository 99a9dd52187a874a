package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.amd64.SystemCall;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// The BPF program that decides which system calls stop in the supervisor (`seccomp(2)`).
final class SeccompFilter {
    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;

    private static final int ALLOW = 0x7FFF_0000;
    private static final int TRACE = 0x7FF0_0000;
    private static final int KILL_PROCESS = 0x8000_0000;

    /// Offsets in `struct seccomp_data`.
    private static final int NUMBER = 0;

    private static final int ARCHITECTURE = 4;
    private static final int FOURTH_ARGUMENT = 40;

    private static final int MAP_TYPE = 0x0F;
    private static final int MAP_PRIVATE = 0x02;
    private static final int MAP_ANONYMOUS = 0x20;

    private final List<Long> instructions = new ArrayList<>();

    /// @param harmless the calls that pass, besides an `mmap` of private anonymous memory
    SeccompFilter(Set<SystemCall> harmless) {
        add(LOAD, 0, 0, ARCHITECTURE);
        add(JUMP_IF_EQUAL, 1, 0, Abi.AUDIT_ARCH);
        add(RETURN, 0, 0, KILL_PROCESS);
        add(LOAD, 0, 0, NUMBER);
        for (var call : harmless) {
            add(JUMP_IF_EQUAL, 0, 1, call.number());
            add(RETURN, 0, 0, ALLOW);
        }
        add(JUMP_IF_EQUAL, 0, 4, SystemCall.MMAP.number());
        add(LOAD, 0, 0, FOURTH_ARGUMENT);
        add(AND, 0, 0, MAP_TYPE | MAP_ANONYMOUS);
        add(JUMP_IF_EQUAL, 0, 1, MAP_PRIVATE | MAP_ANONYMOUS);
        add(RETURN, 0, 0, ALLOW);
        add(RETURN, 0, 0, TRACE);
    }

    private void add(int code, int ifTrue, int ifFalse, int operand) {
        instructions.add((long) operand << 32 | (long) ifFalse << 24 | ifTrue << 16 | code);
    }

    /// A `struct sock_fprog` and its instructions, for a given address.
    long[] at(long address) {
        return LongStream.concat(
                        LongStream.of(instructions.size(), address + 2 * Long.BYTES),
                        instructions.stream().mapToLong(Long::longValue))
                .toArray();
    }
}
