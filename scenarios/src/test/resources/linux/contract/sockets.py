"""Sockets and epoll, over loopback. The output is the same on Linux and in a simulation."""
import os
import select
import socket
import struct

from steps import in_thread, outcome, settle, step

SOCKET, TCP, IP = socket.SOL_SOCKET, socket.IPPROTO_TCP, socket.IPPROTO_IP
BRIEFLY = struct.pack("ll", 0, 50_000)


def listening():
    return socket.create_server(("127.0.0.1", 0))


def pair():
    with listening() as listener:
        client = socket.create_connection(listener.getsockname())
        return client, listener.accept()[0]


def edges(file, events):
    poller = select.epoll()
    poller.register(file, events | select.EPOLLET)
    return lambda: (settle(), [hex(it) for _, it in poller.poll(0)])[1], poller


@step
def data_with_fin():
    client, server = pair()
    next_edge, _ = edges(client, select.EPOLLIN | select.EPOLLRDHUP | select.EPOLLRDNORM)
    server.send(b"x")
    server.close()
    return next_edge(), next_edge(), client.getsockopt(TCP, socket.TCP_INFO, 1)


@step
def only_new_data_is_an_edge():
    client, server = pair()
    next_edge, _ = edges(client, select.EPOLLIN)
    server.send(b"ab")
    first = next_edge()
    client.recv(1)
    client.send(b"acknowledged")
    second = next_edge()
    server.send(b"c")
    return first, second, next_edge()


@step
def nested_epoll():
    reading, writing = os.pipe()
    _, inner = edges(reading, select.EPOLLIN)
    next_edge, outer = edges(inner, select.EPOLLIN)
    rounds = [(os.write(writing, b"x"), next_edge(), len(inner.poll(0))) for _ in range(2)]
    return rounds, outcome(inner.register, outer)


@step
def connect_again():
    server, client, impatient = socket.socket(), socket.socket(), socket.socket()
    server.bind(("127.0.0.1", 0))
    address = server.getsockname()
    impatient.setblocking(False)
    results = [outcome(client.connect, address), outcome(client.getpeername), outcome(impatient.connect, address)]
    settle()
    results += [impatient.getsockopt(SOCKET, socket.SO_ERROR), outcome(impatient.getpeername), outcome(impatient.connect, address)]
    server.listen()
    results += [outcome(client.connect, address), outcome(client.connect, address), outcome(impatient.connect, address)]
    settle()
    return results, outcome(impatient.connect, address), outcome(impatient.connect, address)


@step
def close_wakes_no_reader():
    client, server = pair()
    reader = in_thread(os.read, client.fileno(), 9)
    client.close()
    os.write(os.pipe()[1], b"pipe")
    settle()
    blocked = list(reader), outcome(server.recv, 1, socket.MSG_DONTWAIT)
    server.send(b"late")
    settle()
    return blocked, reader, server.recv(1)


@step
def shutdown_wakes_accept():
    listener, local = listening(), socket.socket(socket.AF_UNIX)
    local.bind("s")
    local.listen()
    address = listener.getsockname()
    acceptors = [in_thread(it.accept) for it in (listener, local)]
    listener.shutdown(socket.SHUT_RDWR)
    local.shutdown(socket.SHUT_RDWR)
    settle()
    return acceptors, outcome(socket.socket().connect, address)


@step
def timeouts():
    listener, (local, _) = listening(), socket.socketpair()
    for it in (listener, local):
        it.setsockopt(SOCKET, socket.SO_RCVTIMEO, BRIEFLY)
    refused = outcome(listener.accept)
    with socket.create_connection(listener.getsockname()):
        return refused, outcome(listener.accept()[0].recv, 1), outcome(local.recv, 1)


@step
def option_ranges():
    client = socket.socket()
    options = [(TCP, socket.TCP_KEEPIDLE), (TCP, socket.TCP_KEEPCNT), (TCP, socket.TCP_SYNCNT), (TCP, socket.TCP_USER_TIMEOUT),
               (TCP, socket.TCP_NODELAY), (IP, socket.IP_TTL), (SOCKET, socket.SO_KEEPALIVE), (SOCKET, socket.SO_TYPE)]
    return [[outcome(client.setsockopt, *option, value) or client.getsockopt(*option) for value in (-1, 0, 5, 300)] for option in options]


@step
def buffer_sizes():
    return [(it.setsockopt(SOCKET, option, size), it.getsockopt(SOCKET, option))[1]
            for it in (socket.socket(), socket.socket(socket.AF_UNIX)) for option in (socket.SO_SNDBUF, socket.SO_RCVBUF) for size in (1, 9000)]


@step
def datagrams():
    server, client = (socket.socket(type=socket.SOCK_DGRAM) for _ in range(2))
    server.bind(("127.0.0.1", 0))
    server.setsockopt(IP, 8, 1)  # IP_PKTINFO
    for _ in range(2):
        client.sendto(b"long", ("127.0.0.1", server.getsockname()[1]))
    settle()
    return server.recvmsg(2, 64)[:3], server.recv_into(bytearray(1), 1, socket.MSG_TRUNC)


@step
def local_peers():
    one, other = socket.socketpair()
    credentials = struct.unpack("3i", one.getsockopt(SOCKET, socket.SO_PEERCRED, 12))
    one.send(b"unread")
    other.close()
    return credentials == (os.getpid(), os.getuid(), os.getgid()), outcome(one.recv, 1), outcome(one.recv, 1)


@step
def local_backlog():
    listener = socket.socket(socket.AF_UNIX)
    listener.bind("s")
    listener.listen(1)
    clients = [socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) for _ in range(3)]
    return [outcome(it.connect, "s") for it in clients]


@step
def tables():
    listener = listening()
    with open("/proc/net/tcp") as table:
        rows = [row.split() for row in table if f":{listener.getsockname()[1]:04X} " in row]
    link = os.readlink(f"/proc/self/fd/{listener.fileno()}")
    return [(row[1][:8], row[3], link == f"socket:[{row[9]}]") for row in rows], socket.if_nametoindex("lo"), socket.getservbyname("https")


print("done")
