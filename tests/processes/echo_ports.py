"""Finds out which ports of another host answer. Each port is named as ``tcp/22`` or ``udp/7400``.

python echo_ports.py serve PORT...
python echo_ports.py ask ADDRESS COUNT PORT...    prints those that answer, after it has waited for COUNT of them
"""

import select
import socket
import sys
import time

KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}


def open_socket(name):
    kind, port = name.split("/")
    return socket.socket(type=KINDS[kind]), int(port)


def serve(names):
    """Answer until the standard input ends."""
    sockets = []
    for server, port in map(open_socket, names):
        server.bind(("", port))
        sockets.append(server)
        if server.type == socket.SOCK_STREAM:
            server.listen()
    print("ready", flush=True)

    while sys.stdin not in (ready := select.select([sys.stdin, *sockets], [], [])[0]):
        for server in ready:
            if server.type == socket.SOCK_STREAM:
                server.accept()[0].close()
            else:
                server.sendto(*server.recvfrom(1))


def ask(address, count, names):
    waiting = {}
    for name in names:
        client, port = open_socket(name)
        client.setblocking(False)
        client.connect_ex((address, port))
        try:
            if client.type == socket.SOCK_DGRAM:
                client.send(b"?")
        except PermissionError:  # this host's firewall has dropped it
            continue
        waiting[client] = name

    answered = []
    deadline_s = time.monotonic() + 30.0
    while waiting and time.monotonic() < deadline_s:
        ready = select.select([*waiting], [], [], 0.2)[0]
        if not ready and len(answered) >= count:
            break
        for client in ready:
            name = waiting.pop(client)
            if not client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
                answered.append(name)
    print(*answered)


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        serve(sys.argv[2:])
    else:
        ask(sys.argv[2], int(sys.argv[3]), sys.argv[4:])
