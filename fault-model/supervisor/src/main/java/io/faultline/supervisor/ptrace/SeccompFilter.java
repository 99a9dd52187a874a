package io.faultline.supervisor.ptrace;

import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.SystemCall;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The BPF program that decides which system calls stop in the supervisor (`seccomp(2)`).
final class SeccompFilter {
    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int JUMP_IF_SET = 0x45;
    private static final int RETURN = 0x06;

    private static final int ALLOW = 0x7FFF_0000;
    private static final int TRACE = 0x7FF0_0000;
    private static final int KILL_PROCESS = 0x8000_0000;

    private static final int SET_MODE_FILTER = 1;
    private static final int FLAG_TSYNC = 1;
    private static final int FLAG_SPEC_ALLOW = 4;

    /// Offsets in `struct seccomp_data`.
    private static final int SYSCALL_NUMBER_OFFSET = 0;

    private static final int ARCHITECTURE_OFFSET = 4;
    private static final int FIRST_ARGUMENT_OFFSET = 16;
    private static final int FOURTH_ARGUMENT_OFFSET = 40;

    private static final int MAP_TYPE = 0x0F;
    private static final int SIGSEGV = 11;

    private final List<Long> instructions = new ArrayList<>();

    private SeccompFilter() {
        addInstruction(LOAD, 0, 0, ARCHITECTURE_OFFSET);
        addInstruction(JUMP_IF_EQUAL, 1, 0, Abi.ARCHITECTURE.abiConventions().auditArch());
        addInstruction(RETURN, 0, 0, KILL_PROCESS);
        addInstruction(LOAD, 0, 0, SYSCALL_NUMBER_OFFSET);
    }

    /// The filter of every guest.
    ///
    /// @param harmless the calls that pass, besides an `mmap` of private anonymous memory. An
    ///   `rt_sigaction` for `SIGSEGV` stops nevertheless
    static SeccompFilter allowing(Set<SystemCall> harmless) {
        var filter = new SeccompFilter();
        filter.addInstruction(JUMP_IF_EQUAL, 0, 4, SystemCall.RT_SIGACTION.number());
        filter.addInstruction(LOAD, 0, 0, FIRST_ARGUMENT_OFFSET);
        filter.addInstruction(JUMP_IF_EQUAL, 0, 1, SIGSEGV);
        filter.addInstruction(RETURN, 0, 0, TRACE);
        filter.addInstruction(RETURN, 0, 0, ALLOW);
        harmless.stream()
                .filter(call -> call.number() != SystemCall.ABSENT)
                .forEach(call -> filter.addRule(call, ALLOW));
        filter.addInstruction(JUMP_IF_EQUAL, 0, 4, SystemCall.MMAP.number());
        filter.addInstruction(LOAD, 0, 0, FOURTH_ARGUMENT_OFFSET);
        filter.addInstruction(AND, 0, 0, MAP_TYPE | Flag.MAP_ANONYMOUS.bit());
        filter.addInstruction(
                JUMP_IF_EQUAL, 0, 1, Flag.MAP_PRIVATE.bit() | Flag.MAP_ANONYMOUS.bit());
        filter.addInstruction(RETURN, 0, 0, ALLOW);
        filter.addInstruction(RETURN, 0, 0, TRACE);
        return filter;
    }

    /// A further filter for a process with shared mappings. It stops the calls that can change one.
    static SeccompFilter interceptingMappingChanges() {
        var filter = new SeccompFilter();
        Stream.of(SystemCall.MUNMAP, SystemCall.MPROTECT, SystemCall.MREMAP)
                .forEach(call -> filter.addRule(call, TRACE));
        filter.addInstruction(JUMP_IF_EQUAL, 0, 3, SystemCall.MMAP.number());
        filter.addInstruction(LOAD, 0, 0, FOURTH_ARGUMENT_OFFSET);
        filter.addInstruction(JUMP_IF_SET, 0, 1, Flag.MAP_FIXED.bit());
        filter.addInstruction(RETURN, 0, 0, TRACE);
        filter.addInstruction(RETURN, 0, 0, ALLOW);
        return filter;
    }

    private void addRule(SystemCall call, int action) {
        addInstruction(JUMP_IF_EQUAL, 0, 1, call.number());
        addInstruction(RETURN, 0, 0, action);
    }

    /// Adds the filter to all threads of a process, and to its future children.
    ///
    /// @return 0, or a negated error number
    long install(Tracee tracee) {
        tracee.memory()
                .writeLongs(SharedPages.SCRATCH_ADDRESS, encodeAt(SharedPages.SCRATCH_ADDRESS));
        return tracee.execute(
                SystemCall.SECCOMP,
                SET_MODE_FILTER,
                FLAG_TSYNC | FLAG_SPEC_ALLOW,
                SharedPages.SCRATCH_ADDRESS);
    }

    private void addInstruction(int code, int ifTrue, int ifFalse, int operand) {
        instructions.add((long) operand << 32 | (long) ifFalse << 24 | ifTrue << 16 | code);
    }

    /// A `struct sock_fprog` and its instructions, for a given address.
    private long[] encodeAt(long address) {
        return LongStream.concat(
                        LongStream.of(instructions.size(), address + 2 * Long.BYTES),
                        instructions.stream().mapToLong(Long::longValue))
                .toArray();
    }
}
