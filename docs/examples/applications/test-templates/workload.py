"""The two test commands. They share the file of acknowledged entries."""
import os
import socket
import sys


def send(entry):
    with socket.create_connection(("ledger", 7000), timeout=2) as ledger:
        ledger.sendall(entry + b"\n")
        return ledger.makefile("rb").read().split()


with open("acknowledged", "ab+") as acknowledged:
    if sys.argv[1] == "append":
        entry = os.urandom(8).hex().encode()
        try:
            if entry in send(entry):
                acknowledged.write(entry + b"\n")
        except OSError as error:
            print("not acknowledged:", error)  # That is no defect during a fault.
    else:
        acknowledged.seek(0)
        lost = set(acknowledged.read().split()) - set(send(b""))
        if lost:
            sys.exit(f"{len(lost)} acknowledged entries are lost")
