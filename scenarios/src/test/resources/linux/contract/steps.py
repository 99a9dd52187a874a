"""Runs the steps of a contract script, each in an empty directory, and prints their results."""
import ctypes
import errno
import os
import tempfile
import threading
import time

libc = ctypes.CDLL(None, use_errno=True)


def step(function):
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        print(function.__name__, outcome(function), flush=True)


def outcome(action, *arguments):
    """The result of a call, or the name of its error."""
    try:
        return action(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def checked(result):
    """The same for a function of the C library."""
    return result if result >= 0 else errno.errorcode[ctypes.get_errno()]


def settle():
    """Lets other threads and processes block, and packets arrive."""
    time.sleep(0.15)


def in_thread(action, *arguments):
    """A list that gets the outcome of a call, once that has returned."""
    results = []
    threading.Thread(target=lambda: results.append(outcome(action, *arguments)), daemon=True).start()
    settle()
    return results


def in_child(action):
    """Starts a call in a child process, and returns a function that waits for its outcome."""
    reading, writing = os.pipe()
    child = os.fork()
    if not child:
        os.write(writing, repr(outcome(action)).encode())
        os._exit(0)
    os.close(writing)
    return lambda: (os.read(reading, 4096).decode(), os.waitpid(child, 0)[1])
