"""Checks TLS, logins, allowed hosts and signatures with `clusterctl notification test`."""

import base64
import itertools
import json
import os
import re
import subprocess
import sys

from nodes import ROOT, free_port, wait_for_port
from notice_case import NoticeCase
from receivers import REMOTE, HookServer, MailServer, certificate
from rest_api import API
from standardwebhooks import Webhook

PASSWORD = "correct-horse-7"
TEST = "notification test ops@example.org"


class Mail(NoticeCase):
    def log_in(self, url, password=PASSWORD):
        flags = f"--smtp {url} --smtp-user carillon --smtp-password-file -"
        self.ctl(f"notification setup {flags}", given=f"\ufeff{password}\r\n\r\n")

    def test_tls_with_a_private_authority(self):
        authority, tls = certificate(self.site.directory)
        for scheme, option in [("smtp", "tls_context"), ("smtps", "ssl_context")]:
            server = self.serve(MailServer(PASSWORD, **{option: tls}))
            self.log_in(f"{scheme}://{REMOTE}:{server.port}")
            self.ctl("notification setup --trust ''")
            self.refused(TEST, "unknown CA")
            self.ctl(f"notification setup --trust {authority}", "1 additional CA certificate")
            self.ctl(TEST, "sent to ops@example.org")
            self.ctl(f"notification setup --smtp {scheme}://other.localhost:{server.port}")
            self.refused(TEST, "another name")
            self.assertEqual([mail.is_encrypted for mail in server.mails], [True])
            self.assertEqual(len(server.logins), 1)

    def test_no_password_leaves_in_the_clear(self):
        server = self.serve(MailServer(PASSWORD))
        self.log_in(f"smtp://{REMOTE}:{server.port}")
        self.refused(TEST, "does not offer STARTTLS")
        self.refused("notification setup --smtp-plaintext", "plaintext")
        self.ctl("notification setup --smtp-plaintext --smtp-user '' --smtp-password-secret ''")
        self.ctl(TEST)
        self.assertEqual((server.logins, len(server.mails)), ([], 1))

    def test_a_wrong_password_is_not_shown(self):
        server = self.serve(MailServer(PASSWORD))
        self.log_in(f"smtp://localhost:{server.port}", "battery-staple")
        self.assertNotIn("battery", self.refused(TEST, "rejected the login with code 535 5.7.8:"))
        self.log_in(f"smtp://localhost:{server.port}")
        self.refused(
            "notification setup --from nobody --smtp-password-file -", "--from: ", given="other"
        )
        self.ctl(TEST)
        self.assertTrue(json.loads(self.ctl("secret get notices/smtp-password -o json"))["noJobs"])

    def test_some_recipients_are_refused(self):
        self.mail.refusals["gone@example.org"] = "550 5.1.1 no such user"
        self.ctl("notification channel create team --mail gone@example.org --mail here@example.org")
        self.refused("notification test team", "rejected gone@example.org: 550 5.1.1 no such user")
        self.assertEqual([mail.recipients for mail in self.mail.mails], [["here@example.org"]])

    def test_a_server_that_hangs(self):
        self.mail.hangs_at = "QUIT"
        self.ctl(f"{TEST} --timeout 15s")
        self.mail.hangs_at = "DATA"
        self.ctl("notification setup --send-timeout 1s")
        self.refused(TEST, "did not respond within 1s")

    def test_line_breaks_make_no_header(self):
        address = "'ops@example.org\r\nBcc: other@example.org'"
        for line in [
            "notification test",
            "notification setup --from",
            "notification channel create broken --mail",
            "job create broken --command true --notify",
        ]:
            self.refused(f"{line} {address}", "address")
        self.assertEqual(self.mail.mails, [])


class Webhooks(NoticeCase):
    def test_the_host_is_checked_at_each_try(self):
        server = self.serve(HookServer())
        self.ctl("secret set hidden/url --no-jobs", given=server.url + "\n")
        self.ctl("notification channel create hidden --url-secret hidden/url")
        self.ctl("notification test hidden")
        self.ctl(f"notification setup --disallow 127.0.0.1 --allow 127.0.0.1:{self.mail.port}")
        self.assertNotIn(
            "T0PSECRET", self.refused("notification test hidden", "is not an allowed host")
        )
        self.assertEqual(len(server.requests), 1)

    def test_https_and_proxies(self):
        authority, tls = certificate(self.site.directory)
        server, proxy = self.serve(HookServer(tls=tls)), self.serve(HookServer())
        create = f"notification channel create far --url https://{REMOTE}:{server.port}/"
        self.refused(create, "notification setup --allow")
        self.ctl("notification setup --allow '*.localhost'")
        self.ctl(create)
        self.refused("notification test far", "unknown CA")
        self.ctl(f"notification setup --trust {authority}")
        self.ctl("notification test far")
        plain = f"http://{REMOTE}:{server.port}/"
        self.ctl(f"notification setup --proxy http://127.0.0.1:{proxy.port}")
        self.ctl(f"notification channel update far --url {plain}")
        self.ctl("notification test far")
        self.assertEqual([request.path for request in proxy.requests], [plain])
        self.assertEqual((len(server.requests), self.site.unwanted_proxy.requests), (1, []))

    def test_an_endless_answer_is_not_read(self):
        self.hook("endless").body = itertools.repeat(b"x" * 4096)
        self.ctl("notification test endless --timeout 15s")

    def test_a_slow_test_is_sent_once(self):
        server = self.hook("slow", status=None)
        self.ctl("notification setup --send-timeout 1s")
        self.refused("notification test slow", "did not respond")
        self.assertEqual(self.api.ask("POST", "/notices:test", {"recipient": "slow"}).status, 400)
        self.assertEqual(len(server.requests), 2)

    def test_the_stock_library_and_the_manuals_receiver_verify(self):
        blocks = dict(
            re.findall(r"```(\w+)\n(.*?)```", (ROOT / "docs/guides/channels.md").read_text(), re.S)
        )
        secret, key = (
            "whsec_" + base64.b64encode(os.urandom(32)).decode(),
            self.site.directory / "k",
        )
        key.write_text(secret + "\n")
        self.ctl("secret set pager/key --no-jobs", given=key.read_text())
        server = self.hook("pager", "--signing-secret pager/key")
        self.ctl("notification test pager")
        (request,) = server.requests
        headers = dict(request.headers)
        data = Webhook(secret).verify(request.body, headers)["data"]
        example = json.loads(blocks["json"])["data"]
        self.assertEqual([*data, *data["notices"][0]], [*example, *example["notices"][0]])

        port = free_port()
        command = [sys.executable, "-c", blocks["python"], key, str(port)]
        receiver = self.enterContext(
            subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        )
        self.addCleanup(receiver.kill)
        wait_for_port(port)
        self.ctl(f"notification channel update pager --url http://127.0.0.1:{port}/")
        self.ctl("notification test pager")
        bodies = [request.body.replace(b"Test", b"Best"), request.body, request.body]
        statuses = [API(port).ask("POST", "/", body, headers).status for body in bodies]
        self.assertEqual(statuses, [401, 204, 204])
        self.ctl("secret set pager/key", given="another key")
        self.refused("notification test pager", "status 401")
        # The library also decodes a secret that lacks the prefix.
        self.ctl("secret set pager/key", given=secret.removeprefix("whsec_"))
        self.ctl(f"notification channel update pager --url {server.url}")
        self.ctl("notification test pager")
        last = server.requests[-1]
        Webhook(secret.removeprefix("whsec_")).verify(last.body, dict(last.headers))
        receiver.kill()
        self.assertEqual(receiver.stdout.read(), "Test notification\n" * 2)
