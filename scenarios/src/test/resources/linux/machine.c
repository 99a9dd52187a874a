/* Runs the step that its argument names, and prints "ended". */
#include <errno.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include PROCESSOR

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile int flag, locked = 1;
static volatile long rounds;
static sigjmp_buf recovery;

static void *set_flag_later(void *unused) {
    usleep(20000);
    flag = 1;
    return unused;
}

static void *unlock_later(void *unused) {
    usleep(20000);
    locked = 0;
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

/* The handler must survive a read of the counter while its signal is blocked, and the mask too. */
static int read_counter(void) {
    sigset_t blocked, now;
    signal(SIGSEGV, recover);
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGSEGV);
    sigprocmask(SIG_BLOCK, &blocked, NULL);
    rounds = counter();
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

int main(int count, char **arguments) {
    const char *step = arguments[count - 1];
    if (!strcmp(step, "count-on-stack")) {
        /* A step of 256 leaves the flags unchanged, so no register shows progress. */
        for (long offset = 0; offset < 50000000000; offset += 256) {}
    } else if (!strcmp(step, "count-globally")) {
        count_in_place(&rounds, 50000000000);
    } else if (!strcmp(step, "wait-for-flag")) {
        start(set_flag_later, NULL);
        while (!flag) {}
    } else if (!strcmp(step, "wait-for-lock")) {
        start(unlock_later, NULL);
        while (exchange(&locked, 1)) {}
    } else if (!strcmp(step, "count-atomically")) {
        /* It must neither be taken for a wait, which would take virtual time, nor miscount. */
        long began = counter();
        for (long round = 0; round < 50000000; round++) increment(&rounds);
        if (rounds != 50000000 || counter() - began > 1000) return 1;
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
    } else if (!strcmp(step, "describe-at-fault")) {
        describe_processor(1);
    } else if (!strcmp(step, "describe")) {
        describe_processor(0);
    } else if (!strcmp(step, "read-counter") && !read_counter()) {
        return 1;
    } else if (!strcmp(step, "owner-dies") && !(owner_dies(PTHREAD_PRIO_NONE) && owner_dies(PTHREAD_PRIO_INHERIT))) {
        return 1;
    }
    return puts("ended") < 0;
}
