"""Another web site, on loopback."""

import contextlib
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from browser import FOREIGN_HOST


@contextlib.contextmanager
def other_site(markup, foreign=False):
    """Serves one page, and yields its address. With `foreign` that has another host than the
    console, and otherwise only another port."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(f'<!doctype html><link rel="icon" href="data:,">{markup}'.encode())

        def log_message(self, *_):
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        try:
            yield f"http://{FOREIGN_HOST if foreign else '127.0.0.1'}:{server.server_port}"
        finally:
            server.shutdown()
