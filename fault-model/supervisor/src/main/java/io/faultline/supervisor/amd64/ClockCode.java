package io.faultline.supervisor.amd64;

import io.faultline.supervisor.arch.InstructionSet;
import io.faultline.supervisor.arch.Vdso;

import java.util.List;

/// The code of the [Vdso] for x86-64.
final class ClockCode {
    private static final int EM_X86_64 = 62;

    private static final String CODE_LISTING =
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

    private ClockCode() {}

    static Vdso vdso() {
        return new Vdso(
                EM_X86_64,
                "LINUX_2.6",
                List.of(
                        new Vdso.Function("__vdso_clock_gettime", 0x29),
                        new Vdso.Function("__vdso_gettimeofday", 0x62),
                        new Vdso.Function("__vdso_time", 0x93)),
                InstructionSet.assemble(CODE_LISTING));
    }
}
