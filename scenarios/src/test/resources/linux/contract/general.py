"""Prints what some system calls do. The output is the same on Linux and in a simulation."""
import errno
import os
import socket
import subprocess
import sys
import tempfile
import time

os.chdir(tempfile.mkdtemp())


def error(action, *arguments):
    try:
        action(*arguments)
    except OSError as e:
        return errno.errorcode[e.errno]


def unix_stream():
    server, client = socket.socket(socket.AF_UNIX), socket.socket(socket.AF_UNIX)
    missing = error(client.connect, "s")
    server.bind("s")
    deaf = error(client.connect, "s")
    server.listen()
    client.connect("s")
    accepted, _ = server.accept()
    client.sendall(b"one")
    client.sendall(b"two")
    client.shutdown(socket.SHUT_WR)
    read = accepted.recv(2, socket.MSG_PEEK), accepted.recv(4), accepted.recv(9), accepted.recv(9)
    server.close()
    other = socket.socket(socket.AF_UNIX)
    return (missing, deaf, read, client.getpeername(), oct(os.stat("s").st_mode >> 12),
            error(other.connect, "s"), error(other.bind, "s"))


def unix_datagrams():
    server, client = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in range(2))
    server.bind("d")
    client.bind("e")
    client.sendto(b"first", "d")
    client.sendto(b"second", "d")
    one, other = socket.socketpair(type=socket.SOCK_SEQPACKET)
    one.send(b"a")
    one.send(b"b")
    one.close()
    return server.recvfrom(2), server.recv(9), other.recv(9), other.recv(9), other.recv(9)


def descriptors():
    one, other = socket.socketpair()
    reading, writing = os.pipe()
    socket.send_fds(one, [b"x"], [writing])
    one.send(b"y")
    os.close(writing)
    data, [received], _, _ = socket.recv_fds(other, 9, 1)
    os.write(received, b"through")
    os.close(received)
    return data, other.recv(9), os.read(reading, 9), os.read(reading, 9)


def send_file():
    one, other = socket.socketpair()
    with open("f", "w+b", 0) as file:
        file.write(b"0123456789")
        return os.sendfile(one.fileno(), file.fileno(), 7, 9), other.recv(9), file.tell()


def times():
    with tempfile.TemporaryFile() as file:
        before, directory = os.fstat(file.fileno()), os.stat(".")
        time.sleep(0.05)
        os.fchmod(file.fileno(), 0o640)
        changed = os.fstat(file.fileno())
        os.utime(file.fileno(), (5, 7))
        os.mkdir("new")
        return (changed.st_ctime > before.st_ctime, changed.st_mtime == before.st_mtime, oct(changed.st_mode),
                os.fstat(file.fileno()).st_mtime, os.stat(".").st_mtime > directory.st_mtime)


def scripts():
    for name, text in ("inner", "#!/bin/sh -u\necho $0 $@"), ("outer", "#!./inner a b\n"), ("plain", "text"):
        with open(name, "w") as file:
            file.write(text)
    denied = error(subprocess.run, "./inner")
    for name in "inner", "outer", "plain":
        os.chmod(name, 0o755)
    subprocess.run(["cp", "/bin/echo", "own"])
    return (denied, error(subprocess.run, "./plain"), subprocess.check_output(["./outer", "c"]),
            subprocess.check_output(["./own", "copied"]))


def exec_in_a_thread():
    code = ("import os, threading, time; "
            "threading.Thread(target=os.execv, args=['/bin/echo', ['echo', 'replaced']]).start(); time.sleep(9)")
    return subprocess.check_output([sys.executable, "-c", code])


def processes():
    child = subprocess.Popen(["sleep", "9"])
    time.sleep(0.2)
    with open(f"/proc/{child.pid}/stat") as stat, open(f"/proc/{child.pid}/cmdline") as words:
        fields = stat.read().split()
        found = len(fields), fields[1], fields[3] == str(os.getpid()), words.read()
    listed = str(child.pid) in os.listdir("/proc"), "0" in os.listdir("/proc/self/fd")
    child.kill()
    return found, listed, child.wait()


def posix_timer():
    return subprocess.run(["timeout", "0.1", "sleep", "9"]).returncode


for check in unix_stream, unix_datagrams, descriptors, send_file, times, scripts, exec_in_a_thread, processes, posix_timer:
    print(check.__name__, check())
print("done")
