"""A relay on loopback that behaves like a distant link."""

import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from queue import Queue

from nodes import HOST

CHUNK = 256 << 10


def spawn(work: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


class Link:
    """Forwards connections to a port. Together they carry at most `rate` bytes per second towards it.

    That direction has the whole delay, because a node answers Raft messages over connections that it
    opens itself, which bypass the relay.
    """

    def __init__(self, port: int, round_trip: float, rate: int) -> None:
        self.port, self.round_trip, self.rate = port, round_trip, rate
        self.listener = socket.create_server((HOST, 0))
        self.address = f"{HOST}:{self.listener.getsockname()[1]}"
        self.carried = 0
        self.free_at = 0.0
        self.lock = threading.Lock()
        self.sockets: list[socket.socket] = []
        spawn(self.accept)

    def cut(self) -> None:
        """Breaks the current connections."""
        sockets, self.sockets = self.sockets, []
        for each in sockets:
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def accept(self) -> None:
        while True:
            near, _ = self.listener.accept()
            try:
                far = socket.create_connection((HOST, self.port))
            except OSError:
                near.close()
                continue
            for source, target in (near, far), (far, near):
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                source.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, CHUNK)
                self.sockets.append(source)
                queue: Queue[tuple[float, bytes]] = Queue(4096)
                spawn(self.read, source, queue, source is near)
                spawn(self.write, target, queue)

    def read(self, source: socket.socket, queue: Queue[tuple[float, bytes]], is_slow: bool) -> None:
        with suppress(OSError):
            while data := source.recv(CHUNK):
                queue.put((self.transmit(len(data)) if is_slow else 0, data))
        queue.put((0, b""))

    def transmit(self, size: int) -> float:
        """Waits until the link has capacity, and returns the time at which the bytes arrive."""
        with self.lock:
            self.carried += size
            sent = self.free_at = max(self.free_at, time.monotonic()) + size / self.rate
        # A buffer of 20 ms keeps the link busy if this thread wakes up late.
        if (wait := sent - 0.02 - time.monotonic()) > 0:
            time.sleep(wait)
        return sent + self.round_trip

    def write(self, target: socket.socket, queue: Queue[tuple[float, bytes]]) -> None:
        with suppress(OSError):
            for arrival, data in iter(queue.get, (0, b"")):
                if (wait := arrival - time.monotonic()) > 0:
                    time.sleep(wait)
                target.sendall(data)
            target.shutdown(socket.SHUT_RDWR)
