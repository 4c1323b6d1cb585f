"""Runs SeaweedFS on loopback, and reaches its objects with curl."""

import hashlib
import json
import re
import subprocess

from nodes import HOST, Cluster, free_port

KEYS = "FIRSTKEY:first/secret+1", "SECONDKEY:second/secret+2"


class Seaweed:
    def __init__(self, owner: Cluster) -> None:
        folder = owner.directory / "weed"
        folder.mkdir()
        keys = [dict(zip(("accessKey", "secretKey"), key.split(":"), strict=True)) for key in KEYS]
        user = {"name": "test", "credentials": keys, "actions": ["Admin"]}
        (folder / "s3.json").write_text(json.dumps({"identities": [user]}))
        flags: dict[str, object] = {
            "dir": folder,
            "ip": HOST,
            "ip.bind": HOST,
            "master.telemetry": "false",
            "master.raftHashicorp": "true",
            "master.electionTimeout": "1s",
            "master.volumeSizeLimitMB": 64,
            "volume.max": 40,
            "volume.minFreeSpace": 0,
            "filer.localSocket": folder / "filer.sock",
            "s3.localSocket": folder / "s3.sock",
            "s3.config": folder / "s3.json",
            "s3.port.iceberg": 0,
        }
        for server in "master", "volume", "filer", "s3":
            flags |= {f"{server}.port": free_port(), f"{server}.port.grpc": free_port()}
        self.url = f"http://{HOST}:{flags['s3.port']}/logs"
        words = [f"-{name}={value}" for name, value in flags.items()]
        self.process = owner.spawn("weed", "weed", f"-logdir={folder}", "server", "-s3", *words)

    def wait(self) -> None:
        """One of the first writes blocks until the server has created its volumes."""

        def is_writable() -> bool:
            self.send("PUT", "")
            return all(
                self.send("PUT", f"ready/{n}", bytes(9_000)).returncode == 0 for n in range(20)
            )

        self.process.wait_until("a first object", is_writable, 120)

    def send(self, method: str, name: str, body: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        command = ["curl", "-sf", "-m", "30", "--noproxy", "*", "-X", method, f"{self.url}/{name}"]
        command += ["--aws-sigv4", "aws:amz:us-east-1:s3", "-u", KEYS[0]]
        command += ["-H", f"x-amz-content-sha256: {hashlib.sha256(body).hexdigest()}"]
        if body:
            command += ["-H", "Content-Type: application/octet-stream", "--data-binary", "@-"]
        return subprocess.run(command, input=body, capture_output=True)

    def objects(self, execution: str) -> list[str]:
        listing = self.send("GET", "")
        listing.check_returncode()
        return re.findall(f"<Key>([^<]*/{execution}-[0-9]+)</Key>", listing.stdout.decode())
