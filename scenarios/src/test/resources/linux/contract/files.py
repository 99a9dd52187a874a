"""Files, locks, pipes and inotify. The output is the same on Linux and in a simulation."""
import fcntl
import mmap
import os
import select
import stat
import struct

from steps import checked, in_child, in_thread, libc, outcome, settle, step


def create(name, content=b"", flags=os.O_RDWR):
    file = os.open(name, os.O_CREAT | flags, 0o644)
    os.write(file, content)
    return file


def content(name):
    with open(name, "rb") as file:
        return file.read()


@step
def pwrite_appends():
    file = create("f", b"abc", os.O_WRONLY | os.O_APPEND)
    return os.pwrite(file, b"d", 0), os.pwritev(create("f"), [b"e"], 0, os.RWF_APPEND), content("f")


@step
def copies():
    source, sink = create("a", b"0123456789"), create("b")
    reading, writing = os.pipe()
    counts = (os.copy_file_range(source, sink, 3, 2), os.sendfile(sink, source, 5, 2),
              os.splice(source, writing, 2, 8), os.splice(reading, sink, 9))
    return counts, content("b"), os.lseek(sink, 0, os.SEEK_CUR), outcome(os.splice, source, sink, 1)


@step
def allocation():
    file = create("f", b"x" * 8192)
    os.posix_fallocate(file, 0, 20000)
    punched = checked(libc.fallocate(file, 3, 4094, 4))
    return os.fstat(file).st_size, punched, content("f")[4092:4100], checked(libc.fallocate(file, 2, 0, 1))


@step
def temporary_file():
    file = os.open(".", os.O_TMPFILE | os.O_RDWR, 0o600)
    os.write(file, b"kept")
    before = os.listdir(), os.fstat(file).st_nlink
    return before, checked(libc.linkat(-100, b"/proc/self/fd/%d" % file, -100, b"f", 0x400)), content("f")


@step
def exchange():
    create("a", b"file")
    os.mkdir("b")
    return (checked(libc.renameat2(-100, b"a", -100, b"b", 2)), os.path.isdir("a"), content("b"),
            checked(libc.renameat2(-100, b"a", -100, b"c", 2)), checked(libc.renameat2(-100, b"a", -100, b"b", 1)))


@step
def extended_attributes():
    create("f")
    os.setxattr("f", "user.a", b"1")
    return (os.getxattr("f", "user.a"), os.listxattr("f"), outcome(os.setxattr, "f", "user.a", b"2", os.XATTR_CREATE),
            os.removexattr("f", "user.a"), outcome(os.getxattr, "f", "user.a"))


@step
def names_that_are_not_utf8():
    create(b"\xff", b"one")
    create(b"\xfe", b"two")
    return sorted(os.listdir(b".")), content(b"\xff")


@step
def working_directory():
    os.makedirs("a/b")
    os.chdir("a/b")
    os.rename("../../a", "../../c")
    moved = os.getcwd().split("/")[-2:]
    os.rmdir("../b")
    return moved, outcome(os.getcwd)


@step
def permissions_and_types():
    os.mkdir("d", 0o555)
    create("f")
    return (outcome(create, "d/f"), outcome(os.stat, "f/"), outcome(os.open, "d", os.O_CREAT), outcome(os.chown, "none", -1, -1),
            outcome(os.read, os.open("f", os.O_PATH), 1), outcome(os.write, os.open("/dev/full", os.O_WRONLY), b"x"))


@step
def alignment():
    file = create("f", bytes(8192))
    pages = mmap.mmap(file, 8192)
    direct = os.open("f", os.O_RDWR | os.O_DIRECT)
    return outcome(pages.flush, 1, 1), outcome(os.write, direct, b"x"), os.write(direct, mmap.mmap(-1, 4096))


@step
def locks_end_with_any_close():
    file = create("f")
    taken = []
    for close in (lambda: None, lambda: os.dup2(0, os.open("f", os.O_RDONLY))):
        fcntl.lockf(file, fcntl.LOCK_EX)
        close()
        taken.append(in_child(lambda: fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB))())
    return taken, outcome(fcntl.lockf, os.open("f", os.O_RDONLY), fcntl.LOCK_EX)


@step
def deadlock():
    file = create("f")
    fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)
    child = in_child(lambda: (fcntl.lockf(file, fcntl.LOCK_EX, 1, 1), fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)))
    settle()
    refused = outcome(fcntl.lockf, file, fcntl.LOCK_EX, 1, 1)
    os.close(file)
    return refused, child()


@step
def two_upgrades():
    one, other = create("f"), create("f")
    fcntl.flock(one, fcntl.LOCK_SH)
    fcntl.flock(other, fcntl.LOCK_SH)
    upgrades = [in_thread(lambda file=file: (fcntl.flock(file, fcntl.LOCK_EX), os.close(file))) for file in (one, other)]
    return upgrades


@step
def fifo():
    os.mkfifo("p", 0o600)
    alone = outcome(os.open, "p", os.O_WRONLY | os.O_NONBLOCK)
    reader = in_thread(content, "p")
    waited = list(reader)
    os.close(create("p", b"through", os.O_WRONLY))
    settle()
    return alone, waited, reader, stat.filemode(os.stat("p").st_mode), [entry.is_file() for entry in os.scandir()]


@step
def pipe_size():
    reading, writing = os.pipe2(os.O_NONBLOCK)
    return fcntl.fcntl(reading, fcntl.F_GETPIPE_SZ), fcntl.fcntl(writing, fcntl.F_SETPIPE_SZ, 5000), os.write(writing, bytes(9000))


@step
def inotify():
    watcher = libc.inotify_init1(os.O_NONBLOCK)
    libc.inotify_add_watch(watcher, b".", 0xFCE)
    os.close(create("a", b"x"))
    libc.inotify_add_watch(watcher, b"a", 0xC00)
    os.chmod("a", 0o600)
    os.rename("a", "b")
    os.mkdir("d")
    os.unlink("b")
    data, events = os.read(watcher, 4096), []
    while data:
        watch, mask, cookie, length = struct.unpack_from("iIII", data)
        events.append((watch, hex(mask), cookie > 0, data[16:16 + length].rstrip(b"\0")))
        data = data[16 + length:]
    return events, select.select([watcher], [], [], 0)[0]


@step
def usual_files():
    names = ("/run", "/var/run", "/var/log", "/etc/services", "/etc/os-release", "/proc/mounts", "/proc/loadavg", "/proc/net/route",
             "/proc/self/limits", f"/proc/self/task/{os.getpid()}/stat", "/proc/sys/kernel/random/boot_id")
    return [name for name in names if not os.path.exists(name)], content("/proc/sys/net/ipv4/tcp_retries2")


print("done")
