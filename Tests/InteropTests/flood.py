"""Overloads a cluster with little CPU: its disks are slow, and only four events fit into a log entry."""

import threading

import grpc

# The setting for libSlowDisk.so, with which a cluster takes at most 270 of these events per second.
SLOW_SYNC = "delay 60000"
PUBLISH = "/carillon.v1.EventService/PublishEvents"


def long_field(number, value):
    """Encodes a field of 128 to 16,383 bytes."""
    return bytes([number << 3 | 2, len(value) & 127 | 128, len(value) >> 7]) + value


EVENT = long_field(1, b"\x0a\x05flood" + long_field(2, b'"%s"' % (b"x" * 2_900)))


class Flood:
    """Publishes about 500 events per second with a stock client, for at most two minutes."""

    def __init__(self, address):
        self.channel = grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0)])
        self.stopped, self.thread = threading.Event(), threading.Thread(target=self.send)
        self.open, self.rejection = set(), None

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.stopped.set()
        self.thread.join()
        self.channel.close()

    def send(self):
        publish = self.channel.unary_unary(PUBLISH)
        for count in [200] + [25] * 2_400:
            for _ in range(min(count, 900 - len(self.open))):
                call = publish.future(EVENT)
                self.open.add(call)
                call.add_done_callback(self.ended)
            if self.stopped.wait(0.05):
                return

    def ended(self, call):
        self.open.discard(call)
        if call.code() == grpc.StatusCode.RESOURCE_EXHAUSTED:
            self.rejection = call
