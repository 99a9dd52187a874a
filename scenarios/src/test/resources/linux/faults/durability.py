"""Reports what the last power failure has kept of each way to write, and then writes again in each way."""
import ctypes
import mmap
import os
import time

PAGE = 4096
libc = ctypes.CDLL(None)
libc.mmap.restype = ctypes.c_void_p
libc.mmap.argtypes = [ctypes.c_void_p, ctypes.c_size_t] + [ctypes.c_int] * 3 + [ctypes.c_long]
mappings = []


def mremap(file, text, syncs):
    pages = mmap.mmap(file, PAGE)
    pages.resize(3 * PAGE)
    os.fsync(file)
    pages[2 * PAGE:2 * PAGE + len(text)] = text
    mappings.append(pages)
    if syncs:
        pages.flush()


def mprotect(file, text, syncs):
    address = libc.mmap(None, 3 * PAGE, mmap.PROT_READ, mmap.MAP_SHARED, file, 0)
    libc.mprotect(ctypes.c_void_p(address + 2 * PAGE), PAGE, mmap.PROT_READ | mmap.PROT_WRITE)
    ctypes.memmove(address + 2 * PAGE, text, len(text))
    if syncs:
        libc.msync(ctypes.c_void_p(address), 3 * PAGE, 4)


def munmap(file, text, syncs):
    """The stores are synced through another mapping, which is read-only."""
    with mmap.mmap(file, 3 * PAGE) as pages:
        pages[2 * PAGE:2 * PAGE + len(text)] = text
    if syncs:
        libc.msync(ctypes.c_void_p(libc.mmap(None, 3 * PAGE, mmap.PROT_READ, mmap.MAP_SHARED, file, 0)), 3 * PAGE, 4)


def pwritev2(file, text, syncs):
    os.pwritev(file, [text], 2 * PAGE, os.RWF_DSYNC if syncs else 0)


def copy_file_range(file, text, syncs):
    source = os.memfd_create("source")
    os.write(source, text)
    os.copy_file_range(source, file, len(text), 0, 2 * PAGE)
    if syncs:
        os.fdatasync(file)


def read(name, offset=0):
    return os.pread(os.open(name, os.O_RDONLY), 4, offset)


def create(name, content):
    file = os.open(name, os.O_RDWR | os.O_CREAT | os.O_TRUNC)
    os.write(file, content)
    return file


def report(way, is_kept):
    print(way, "kept" if is_kept else "lost", flush=True)


ways = {f"{way.__name__}-{'synced' if syncs else 'unsynced'}": (way, syncs)
        for way in (mremap, mprotect, munmap, pwritev2, copy_file_range) for syncs in (True, False)}
if os.path.exists("started"):
    for name in ways:
        report(name, read(name, 2 * PAGE) == b"data")
    for name in ("utime-synced", "utime-unsynced"):
        report(name, os.path.exists(name))
        if os.path.exists(name):
            os.unlink(name)
    print("exchange", {(b"two", b"one"): "kept", (b"one", b"two"): "lost"}.get((read("a"), read("b")), "torn"), flush=True)

files = {name: create(name, bytes(3 * PAGE)) for name in ways}
started = create("started", b"")
create("a", b"one")
create("b", b"two")
os.sync()
for name, (way, syncs) in ways.items():
    way(files[name], b"data", syncs)

# An fsync commits the journal up to the last change of the file's attributes.
create("utime-synced", b"")
os.utime("started")
create("utime-unsynced", b"")
os.fsync(started)
libc.renameat2(-100, b"a", -100, b"b", 2)
time.sleep(3600)
