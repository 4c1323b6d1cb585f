"""A node behind a real nginx, both configured by the blocks of docs/operate/reverse-proxy.md."""

import http.client
import re
import shutil
import ssl

from browser import PROXY_HOST
from datacenter import Site
from nodes import ROOT, Cluster, free_port
from rest_api import API

NAME, BASE = PROXY_HOST, "/carillon"
NODE_PORT, PROXY_PORT = free_port(), free_port()


def from_manual(language, replacements):
    text = re.search(
        f"(?s)```{language}\n(.*?)```", (ROOT / "docs/operate/reverse-proxy.md").read_text()
    )[1]
    for old, new in (replacements | {"ops.example.com": NAME}).items():
        assert old in text, f"the manual's {language} has no {old}"
        text = text.replace(old, new)
    return text


class ProxiedAPI(API):
    base = BASE


class Proxied(Site):
    """Only addresses and the places of files differ from the manual. `stack` stops it all."""

    url = f"https://{NAME}:{PROXY_PORT}{BASE}"

    def __init__(self, stack):
        self.cluster = stack.enter_context(Cluster(1))
        self.directory, self.ctl = self.cluster.directory, self.cluster.ctl
        pki = self.directory / "pki"
        self.ctl("cert", "init", pki, "--node", "n1=localhost,127.0.0.1")
        certificate, key = pki / "n1/certificate.pem", pki / "n1/key.pem"
        settings = self.directory / "clusterd.json"
        settings.write_text(from_manual("json", {"0.0.0.0:7680": f"127.0.0.1:{NODE_PORT}"}))
        flags = ["--console-certificate", certificate, "--console-key", key, "--workers", "2"]
        self.cluster.nodes["n1"].start("--config", settings, *flags).wait_for("serving the console")
        places = {
            "listen 443": f"listen 127.0.0.1:{PROXY_PORT}",
            "n1.example.com:7680": f"localhost:{NODE_PORT}",
            "/etc/nginx/ops.pem": str(certificate),
            "/etc/nginx/ops.key": str(key),
            "/etc/nginx/carillon-authority.pem": str(pki / "authority.pem"),
        }
        self.start_nginx(from_manual("nginx", places))
        self.tls = ssl.create_default_context(cafile=pki / "authority.pem")
        self.api = ProxiedAPI(PROXY_PORT, self.tls, {"Host": f"{NAME}:{PROXY_PORT}"})
        self.api.wait_for_leader()

    def start_nginx(self, server):
        program = shutil.which("nginx") or shutil.which("/usr/sbin/nginx")
        assert program, "no nginx; get it: tools/setup --tests"
        kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
        temporary = "".join(f"{kind}_temp_path {kind};\n" for kind in kinds)
        (self.directory / "nginx.conf").write_text(
            "daemon off;\nmaster_process off;\npid nginx.pid;\nerror_log stderr crit;\nevents {}\n"
            f"http {{\naccess_log access.log;\n{temporary}{server}}}\n"
        )
        command = [program, "-p", self.directory, "-c", "nginx.conf", "-e", "stderr"]
        nginx = self.cluster.spawn("nginx", *command)
        nginx.wait_until("nginx listens", (self.directory / "nginx.pid").exists)

    def connect(self, port=PROXY_PORT):
        return http.client.HTTPSConnection("127.0.0.1", port, timeout=60, context=self.tls)
