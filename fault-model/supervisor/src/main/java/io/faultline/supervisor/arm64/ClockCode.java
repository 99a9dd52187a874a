package io.faultline.supervisor.arm64;

import io.faultline.supervisor.arch.InstructionSet;
import io.faultline.supervisor.arch.Vdso;

import java.util.List;

/// The code of the [Vdso] for arm64. Its subroutines return to `x15`, so it needs no stack. Signal
/// handlers return through the kernel's own vDSO, which stays mapped.
final class ClockCode {
    private static final int EM_AARCH64 = 183;

    private static final String CODE_LISTING =
            """
            0940ff10  read: adr x9, clock page
            2a0540f9  ldr x10, [x9, BUDGET]
            4a0500f1  subs x10, x10, #1
            2a0500f9  str x10, [x9, BUDGET]
            c5000054  b.pl tick
            ea0300aa  mov x10, x0
            087d80d2  mov x8, CLOCK_SPIN
            010000d4  svc #0
            e0030aaa  mov x0, x10
            f7ffff17  b read
            2a0140f9  tick: ldr x10, [x9]
            4a650091  add x10, x10, #25
            2a0100f9  str x10, [x9]
            e0011fd6  br x15
            0c409952  split: mov w12, 1000000000 & 0xffff
            4c73a772  movk w12, 1000000000 >> 16, lsl #16
            4b09cc9a  udiv x11, x10, x12
            6ca90c9b  msub x12, x11, x12, x10
            e0011fd6  br x15
            1f1c0071  clock_gettime: cmp w0, CLOCK_BOOTTIME
            08020054  b.hi call
            09000032  orr w9, w0, #1
            3f0d0071  cmp w9, CLOCK_THREAD_CPUTIME_ID
            a0010054  b.eq call
            4f000010  adr x15, 1f
            e7ffff17  b read
            1f140071  1: cmp w0, CLOCK_REALTIME_COARSE
            0418407a  ccmp w0, CLOCK_REALTIME, #4, ne
            61000054  b.ne store
            2b0940f9  ldr x11, [x9, REALTIME_OFFSET]
            4a010b8b  add x10, x10, x11
            4f000010  store: adr x15, 2f
            eeffff17  b split
            2b3000a9  2: stp x11, x12, [x1]
            00008052  mov w0, #0
            c0035fd6  ret
            280e80d2  call: mov x8, clock_gettime
            010000d4  svc #0
            c0035fd6  ret
            410000b4  gettimeofday: cbz x1, time
            3f0000f9  str xzr, [x1]
            400100b4  time: cbz x0, done
            4f000010  adr x15, 3f
            d5ffff17  b read
            2b0940f9  3: ldr x11, [x9, REALTIME_OFFSET]
            4a010b8b  add x10, x10, x11
            4f000010  adr x15, 4f
            dfffff17  b split
            0d7d8052  4: mov w13, #1000
            8c09cd9a  udiv x12, x12, x13
            0b3000a9  stp x11, x12, [x0]
            00008052  done: mov w0, #0
            c0035fd6  ret
            """;

    private ClockCode() {}

    static Vdso vdso() {
        return new Vdso(
                EM_AARCH64,
                "LINUX_2.6.39",
                List.of(
                        new Vdso.Function("__kernel_clock_gettime", 0x4C),
                        new Vdso.Function("__kernel_gettimeofday", 0x9C)),
                InstructionSet.assemble(CODE_LISTING));
    }
}
