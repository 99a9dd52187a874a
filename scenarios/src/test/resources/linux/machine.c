/* Runs the step that its argument names, and prints "ended". */
#include <errno.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>
#include <x86intrin.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile int flag;
static volatile long rounds;
static sigjmp_buf recovery;

static void *set_flag_later(void *unused) {
    usleep(20000);
    flag = 1;
    return unused;
}

static void *lock_and_exit(void *lock) {
    pthread_mutex_lock(lock);
    usleep(1000);
    return NULL;
}

static void start(void *(*function)(void *), void *argument) {
    pthread_t thread;
    pthread_create(&thread, NULL, function, argument);
}

static void recover(int signal) { siglongjmp(recovery, signal); }

/* The handler must survive an rdtsc while its signal is blocked, and the mask too. */
static int read_counter(void) {
    sigset_t blocked, now;
    signal(SIGSEGV, recover);
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGSEGV);
    sigprocmask(SIG_BLOCK, &blocked, NULL);
    rounds = __rdtsc();
    sigprocmask(SIG_UNBLOCK, &blocked, &now);
    if (!sigsetjmp(recovery, 1)) *(volatile int *) 0 = 1;
    return sigismember(&now, SIGSEGV);
}

static int owner_dies(int protocol) {
    pthread_mutexattr_t attributes;
    pthread_mutex_t robust;
    pthread_mutexattr_init(&attributes);
    pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
    pthread_mutexattr_setprotocol(&attributes, protocol);
    if (pthread_mutex_init(&robust, &attributes)) return 0;
    start(lock_and_exit, &robust);
    usleep(500);
    return pthread_mutex_lock(&robust) == EOWNERDEAD && !pthread_mutex_consistent(&robust) && !pthread_mutex_unlock(&robust);
}

/* Calls `cpuid; ret`. The first instruction ends a page, and faults unless that is executable. */
static void cpuid(unsigned leaf, int protection, unsigned *b, unsigned *c) {
    char *pages = mmap(NULL, 8192, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    memcpy(pages + 4094, "\x0f\xa2\xc3", 3);
    mprotect(pages, 4096, protection);
    mprotect(pages + 4096, 4096, PROT_READ | PROT_EXEC);
    *c = 0;
    __asm__ volatile("call *%3" : "+a"(leaf), "=b"(*b), "+c"(*c) : "S"(pages + 4094) : "rdx", "memory");
}

static void describe_processor(int protection) {
    unsigned brand, features, structured, unused;
    cpuid(1, protection, &brand, &features);
    cpuid(7, protection, &structured, &unused);
    printf("processor %u, avx2 %u, rdrand %u, rdseed %u, avx512f %u\n", brand >> 24, structured >> 5 & 1, features >> 30 & 1,
           structured >> 18 & 1, structured >> 16 & 1);
}

int main(int count, char **arguments) {
    const char *step = arguments[count - 1];
    if (!strcmp(step, "count-on-stack")) {
        /* A step of 256 leaves the flags unchanged, so no register shows progress. */
        for (long offset = 0; offset < 50000000000; offset += 256) {}
    } else if (!strcmp(step, "count-globally")) {
        __asm__("1: addq $256, %0; cmpq %1, %0; jl 1b" : "+m"(rounds) : "r"(50000000000));
    } else if (!strcmp(step, "wait-for-flag")) {
        start(set_flag_later, NULL);
        while (!flag) {}
    } else if (!strcmp(step, "count-while-waiting")) {
        for (int wait = 0; wait < 3; wait++) {
            flag = 0;
            start(set_flag_later, NULL);
            while (!flag) rounds++;
        }
    } else if (!strcmp(step, "poll-under-mutex")) {
        start(set_flag_later, NULL);
        for (; !flag; rounds++) {
            pthread_mutex_lock(&mutex);
            pthread_mutex_unlock(&mutex);
        }
        printf("%ld rounds\n", rounds);
    } else if (!strcmp(step, "trap-cpuid")) {
        describe_processor(PROT_READ);
    } else if (!strcmp(step, "cpuid")) {
        describe_processor(PROT_READ | PROT_EXEC);
    } else if (!strcmp(step, "read-counter") && !read_counter()) {
        return 1;
    } else if (!strcmp(step, "owner-dies") && !(owner_dies(PTHREAD_PRIO_NONE) && owner_dies(PTHREAD_PRIO_INHERIT))) {
        return 1;
    }
    return puts("ended") < 0;
}
