"""Processes, signals, limits and timers. The output is the same on Linux and in a simulation."""
import ctypes
import mmap
import os
import resource
import select
import signal
import socket
import time

from steps import checked, in_child, libc, outcome, settle, step


def limited(limit, value, action):
    return in_child(lambda: (resource.setrlimit(limit, (value, value)), outcome(action))[1])()


@step
def descriptor_limit():
    def exhaust():
        listener = socket.create_server(("127.0.0.1", 0))
        client = socket.create_connection(listener.getsockname())
        last = 0
        while (number := outcome(os.dup, 0)) != "EMFILE":
            last = number
        refused = outcome(listener.accept), outcome(os.open, "f", os.O_CREAT), os.path.exists("f")
        client.close()
        return last, refused, listener.accept()[1][0], libc.setrlimit(resource.RLIMIT_NOFILE, (ctypes.c_long * 2)(99, 99))

    return limited(resource.RLIMIT_NOFILE, 32, exhaust)


@step
def size_limits():
    file = os.open("f", os.O_CREAT | os.O_WRONLY)
    return (limited(resource.RLIMIT_FSIZE, 4, lambda: (os.write(file, b"123456"), outcome(os.write, file, b"7"))),
            limited(resource.RLIMIT_AS, 1 << 29, lambda: mmap.mmap(-1, 1 << 30)))


@step
def scheduling():
    lowest = os.sched_param(0)
    return (os.sched_setscheduler(0, os.SCHED_OTHER, lowest), outcome(os.sched_setscheduler, 0, os.SCHED_FIFO, os.sched_param(1)),
            outcome(os.sched_setscheduler, 0, os.SCHED_FIFO, lowest), os.sched_get_priority_max(os.SCHED_RR))


@step
def ignored_children():
    def parent():
        signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        os.fork() or os._exit(3)
        return os.wait()

    return in_child(parent)()


@step
def subreaper():
    def ancestor():
        libc.prctl(36, 1, 0, 0, 0)
        if not os.fork():
            if not os.fork():
                settle()
                os._exit(7)
            os._exit(1)
        return [os.WEXITSTATUS(os.wait()[1]) for _ in range(2)]

    return in_child(ancestor)()


@step
def queued_signals():
    numbers = signal.SIGUSR1, signal.SIGRTMIN
    signal.pthread_sigmask(signal.SIG_BLOCK, numbers)
    for number in numbers * 3:
        os.kill(os.getpid(), number)
    return [it.si_signo for it in iter(lambda: signal.sigtimedwait(numbers, 0), None)]


@step
def process_descriptor():
    child = os.fork() or time.sleep(60)
    descriptor = os.pidfd_open(child)
    before = select.select([descriptor], [], [], 0)[0]
    signal.pidfd_send_signal(descriptor, signal.SIGKILL)
    return before, len(select.select([descriptor], [], [])[0]), os.waitid(os.P_PIDFD, descriptor, os.WEXITED).si_status


@step
def robust_mutex():
    memory = mmap.mmap(-1, 4096)
    mutex, attributes = ctypes.byref(ctypes.c_char.from_buffer(memory)), ctypes.create_string_buffer(8)
    libc.pthread_mutexattr_setpshared(attributes, 1)
    libc.pthread_mutexattr_setrobust(attributes, 1)
    libc.pthread_mutex_init(mutex, attributes)
    owner = in_child(lambda: (libc.pthread_mutex_lock(mutex), settle(), settle(), os.kill(os.getpid(), signal.SIGKILL)))
    settle()
    return in_child(lambda: libc.pthread_mutex_lock(mutex))(), owner()


@step
def processor_timer():
    fired = []
    signal.signal(signal.SIGPROF, lambda *_: fired.append(True))
    signal.setitimer(signal.ITIMER_PROF, 0.03)
    settle()
    asleep = list(fired)
    while not fired:
        time.monotonic()
    return asleep, fired, signal.getitimer(signal.ITIMER_PROF)


@step
def restart_after_a_signal():
    def read(interrupts):
        """Python would repeat the call itself, so this uses the C library."""
        handled, (reading, writing), parent = [], os.pipe(), os.getpid()
        signal.signal(signal.SIGUSR1, lambda *_: handled.append(True))
        signal.siginterrupt(signal.SIGUSR1, interrupts)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGUSR1])
        writer = in_child(lambda: (settle(), os.kill(parent, signal.SIGUSR1), settle(), os.write(writing, b"late")))
        result = checked(libc.read(reading, ctypes.create_string_buffer(8), 8))
        writer()
        return result, handled

    return read(False), read(True)


print("done")
