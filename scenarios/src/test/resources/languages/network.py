"""Serves or uses UDP and TLS on the IPv6 wildcard address."""
import socket
import ssl
import sys
import time

if sys.argv[1] == "serve":
    datagrams = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    datagrams.bind(("::", 53))
    only_ipv6 = socket.create_server(("::", 443), family=socket.AF_INET6)
    both = socket.create_server(("::", 443), family=socket.AF_INET6, dualstack_ipv6=True)
    data, sender = datagrams.recvfrom(99)
    datagrams.sendto(data.upper(), sender)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("/tmp/certificate.pem", "/tmp/key.pem")
    connection, peer = both.accept()
    with context.wrap_socket(connection, server_side=True) as secure:
        secure.sendall(peer[0][:7].encode())
        time.sleep(1)
else:
    time.sleep(2)
    datagrams = socket.socket(type=socket.SOCK_DGRAM)
    datagrams.sendto(b"datagram", ("server", 53))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    answer = datagrams.recv(99)
    with context.wrap_socket(socket.create_connection(("server", 443))) as secure:
        print(answer.decode(), secure.version(), secure.recv(99).decode())
