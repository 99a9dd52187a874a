/* The parts of machine.c for x86-64. */
#include <x86intrin.h>

static long counter(void) { return __rdtsc(); }

/* No register shows the progress. */
static void count_in_place(volatile long *count, long limit) {
    __asm__("1: addq $256, %0; cmpq %1, %0; jl 1b" : "+m"(*count) : "r"(limit));
}

static int exchange(volatile int *word, int value) { return __atomic_exchange_n(word, value, __ATOMIC_SEQ_CST); }

static void increment(volatile long *count) { __atomic_fetch_add(count, 1, __ATOMIC_SEQ_CST); }

/* Calls `cpuid; ret`. The first instruction ends a page, and faults unless that is executable. */
static void cpuid(unsigned leaf, int protection, unsigned *b, unsigned *c) {
    char *pages = mmap(NULL, 8192, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    memcpy(pages + 4094, "\x0f\xa2\xc3", 3);
    mprotect(pages, 4096, protection);
    mprotect(pages + 4096, 4096, PROT_READ | PROT_EXEC);
    *c = 0;
    __asm__ volatile("call *%3" : "+a"(leaf), "=b"(*b), "+c"(*c) : "S"(pages + 4094) : "rdx", "memory");
}

static void describe_processor(int faults) {
    int protection = faults ? PROT_READ : PROT_READ | PROT_EXEC;
    unsigned brand, features, structured, unused;
    cpuid(1, protection, &brand, &features);
    cpuid(7, protection, &structured, &unused);
    printf("processor %u, avx2 %u, rdrand %u, rdseed %u, avx512f %u\n", brand >> 24, structured >> 5 & 1, features >> 30 & 1,
           structured >> 18 & 1, structured >> 16 & 1);
}
