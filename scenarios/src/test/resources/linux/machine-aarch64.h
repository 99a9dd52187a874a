/* The parts of machine.c for arm64. */
#include <sys/auxv.h>

static long counter(void) {
    long value;
    __asm__ volatile("mrs %0, cntvct_el0" : "=r"(value));
    return value;
}

/* Only every other instruction leaves the progress in a register. */
static void count_in_place(volatile long *count, long limit) {
    __asm__(".arch_extension lse; mov x9, 256; 1: stadd x9, %0; ldr x10, %0; cmp x10, %1; mov x10, 0; b.lt 1b"
            : "+Q"(*count) : "r"(limit) : "x9", "x10", "cc");
}

static int exchange(volatile int *word, int value) {
    int old, failed;
    __asm__ volatile("1: ldaxr %w0, %2; stlxr %w1, %w3, %2; cbnz %w1, 1b" : "=&r"(old), "=&r"(failed), "+Q"(*word) : "r"(value));
    return old;
}

static void increment(volatile long *count) {
    long value;
    int failed;
    __asm__ volatile("1: ldxr %0, %2; add %0, %0, 1; stxr %w1, %0, %2; cbnz %w1, 1b" : "=&r"(value), "=&r"(failed), "+Q"(*count));
}

/* `paciasp` does nothing on a processor without pointer authentication. */
static void describe_processor(int unused) {
    long signature;
    __asm__("mov x30, 0; paciasp; mov %0, x30" : "=r"(signature) : : "x30");
    printf("features %lx %lx, signature %lx\n", getauxval(AT_HWCAP), getauxval(AT_HWCAP2), signature);
}
