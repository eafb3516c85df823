"""The program of the containers in the test of a cluster's life. It also runs outside the cluster, as a client.

It answers with its id: on port 8000 over TCP and UDP, and on port 8001 over HTTP. Over the unix socket that is its
argument, the test sends one line with a list of questions, and gets one line with the list of answers.
"""

import json
import os
import secrets
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

PORT = 8000
HTTP_PORT = 8001
TIMEOUT_SECONDS = 3.0
ID = secrets.token_hex(4)


def background(work: Callable[[], None]) -> None:
    threading.Thread(target=work, daemon=True).start()


def listen(kind: int, port: int = PORT) -> socket.socket:
    server = socket.socket(socket.AF_INET6, kind)
    server.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    server.bind(("::", port))
    return server


def serve_tcp() -> None:
    server = listen(socket.SOCK_STREAM)
    server.listen(256)
    while True:
        with server.accept()[0] as client:
            client.send(ID.encode(), socket.MSG_NOSIGNAL)


def serve_http() -> None:
    server = listen(socket.SOCK_STREAM, HTTP_PORT)
    server.listen(256)
    while True:
        # A node that tests whether the port is open sends no request.
        with suppress(OSError), server.accept()[0] as client:
            client.settimeout(TIMEOUT_SECONDS)
            if client.recv(4096):
                client.sendall(f"HTTP/1.0 200 OK\r\nContent-Length: {len(ID)}\r\n\r\n{ID}".encode())


def serve_udp() -> None:
    server = listen(socket.SOCK_DGRAM)
    while True:
        server.sendto(ID.encode(), server.recvfrom(64)[1])


def addresses(name: str) -> list[str]:
    try:
        return sorted({str(found[4][0]) for found in socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)})
    except socket.gaierror as error:
        if error.errno == socket.EAI_AGAIN:
            raise
        return []


def call(address: str, port: int) -> str:
    try:
        with socket.create_connection((address, port), TIMEOUT_SECONDS) as server:
            return server.recv(64).decode()
    except OSError as error:
        return f"{address}: {error}"


def tcp(name: str, port: str) -> list[str]:
    """Who answers at each address of the name."""
    return [call(address, int(port)) for address in addresses(name)]


def try_address(address: str) -> list[str]:
    """Who answers at the address, if anybody does. The time is short, because no answer is the usual result."""
    try:
        with socket.create_connection((address, PORT), 0.5) as server:
            return [server.recv(64).decode()]
    except OSError:
        return []


class SteadySender:
    """Sends without a pause, and never changes its socket, as a client of statsd or WireGuard does."""

    def __init__(self, name: str, port: int) -> None:
        self.target = (name, port)
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.settimeout(0.5)
        self.answer = (0.0, "")
        background(self.send)

    def send(self) -> None:
        while True:
            try:
                self.socket.sendto(b"?", self.target)
                self.answer = (time.monotonic(), self.socket.recv(64).decode())
            except OSError as error:
                self.answer = (0.0, str(error))
            time.sleep(0.5)

    def next_answer(self) -> str:
        asked = time.monotonic()
        while time.monotonic() < asked + TIMEOUT_SECONDS and self.answer[0] < asked:
            time.sleep(0.1)
        return self.answer[1]


SENDERS: dict[tuple[str, str], SteadySender] = {}


def udp(name: str, port: str) -> list[str]:
    if (name, port) not in SENDERS:
        SENDERS[name, port] = SteadySender(name, int(port))
    return [SENDERS[name, port].next_answer()]


def ping_daemon(path: str) -> list[str]:
    with socket.socket(socket.AF_UNIX) as daemon:
        daemon.settimeout(TIMEOUT_SECONDS)
        daemon.connect(path)
        daemon.sendall(b"GET /_ping HTTP/1.0\r\n\r\n")
        return daemon.recv(64).decode().split()[1:2]


def read(path: str) -> list[str]:
    return [Path(path).read_text("utf-8")]


QUESTIONS: dict[str, Callable[..., list[str]]] = {
    "id": lambda: [ID],
    "addresses": addresses,
    "try": try_address,
    "tcp": tcp,
    "udp": udp,
    "ping": ping_daemon,
    "read": read,
}


def answer(question: str) -> list[str]:
    kind, *arguments = question.split()
    try:
        return QUESTIONS[kind](*arguments)
    except OSError as error:
        return [str(error)]


def mark_volume() -> None:
    """The first task that uses the volume leaves its id there."""
    mark = Path("/data/mark")
    if mark.parent.is_dir() and not mark.exists():
        with mark.open("wb", buffering=0) as file:
            file.write(ID.encode())
            os.fsync(file.fileno())


def main() -> None:
    # The resolver's usual timeout. The test hosts set one second, which a busy machine often misses.
    os.environ["RES_OPTIONS"] = "timeout:5"
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    signal.signal(signal.SIGUSR1, lambda *_: sys.exit(1))
    mark_volume()
    background(serve_tcp)
    background(serve_http)
    background(serve_udp)
    Path(sys.argv[1]).unlink(missing_ok=True)
    with socket.socket(socket.AF_UNIX) as control, ThreadPoolExecutor(32) as pool:
        control.bind(sys.argv[1])
        control.listen()
        while True:
            with control.accept()[0] as test, test.makefile() as lines:
                test.sendall(json.dumps(list(pool.map(answer, json.loads(lines.readline())))).encode())


if __name__ == "__main__":
    main()
