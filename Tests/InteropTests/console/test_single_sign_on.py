"""Signing in through OpenID Connect: with oidc-provider-mock, and with tokens made by hand."""

import base64
import contextlib
import hashlib
import json
import re
import secrets
import ssl
import sys
import time
from datetime import datetime
from http.client import HTTPConnection

from browser import ConsoleTest, photograph, violations
from nginx import Proxied
from nodes import BIN, eventually, free_port, is_listening
from playwright.sync_api import expect
from provider import Provider
from rest_api import API


def enable_access(site):
    return re.search(r"cl_\w+", site.ctl("access", "enable"))[0]


class SingleSignOn(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.site.ctl("secret", "set", "oidc/secret", "--no-jobs", stdin="s3cr3t:+\n")
        cls.admin = enable_access(cls.site)
        for api in cls.site.apis.values():
            eventually("access control", lambda api=api: api.ask("GET", "/jobs").status == 401)
            api.headers = {"Authorization": f"Bearer {cls.admin}"}

    def setUp(self):
        super().setUp()
        self.tolerate(403)
        self.provider = self.enterContext(Provider())

    def tearDown(self):
        # The cleanups remove the issuer, after which a page that refreshes itself would get a 401.
        self.page.close()

    def ctl(self, words, *more, **options):
        options = {"token": self.admin} | options
        done = self.site.run(BIN / "clusterctl", *words.split(), *more, **options)
        return done.stdout + done.stderr

    def trust(self, flags="--client carillon", name="company", url=None):
        said = self.ctl(f"access issuer add {name} --url {url or self.provider.url} {flags}")
        self.addCleanup(self.site.api.ask, "DELETE", f"/issuers/{name}")
        self.site.post("/bindings", principal=f"group:{name}/ops", role="OPERATOR")
        return said

    def exchange(self, jwt, issuer=""):
        """Returns the response, and an API that uses the new token."""
        secret, port = secrets.token_hex(), self.site.api.port
        digest = base64.b64encode(hashlib.sha256(secret.encode()).digest()).decode()
        request = {"jwt": jwt, "secretHash": digest, "issuer": issuer}
        answer = API(port).ask("POST", "/access:exchangeToken", request)
        return answer, API(port, headers={"Authorization": f"Bearer {secret}"})

    def is_signed_in(self, name="u1@example.org"):
        self.sees(name, within=self.page.get_by_role("banner"))

    def test_runner_uses_console_and_clusterctl(self):
        port = free_port()
        user = {"sub": "00u7", "email": "desk@example.org", "groups": ["helpdesk"]}
        flags = "--host", "127.0.0.1", "--port", port, "--user-claims", json.dumps(user)
        mock = self.enterContext(
            self.site.spawn("provider", sys.executable, "-m", "oidc_provider_mock", *flags)
        )
        mock.wait_until("the provider listens", lambda: is_listening(port), 90)
        # The provider's page links to a style sheet on the internet, and has no icon.
        self.page.route(re.compile(r"^https:|favicon"), lambda route: route.fulfill(body=""))
        self.tolerate("404.*favicon")
        self.trust("--client carillon --client-secret oidc/secret", url=f"http://127.0.0.1:{port}")
        self.ctl("job create restart --param service=web|db --command", 'echo "restarted $service"')

        self.open("/")
        self.assertEqual(violations(self.page), [])
        self.press("Sign in with company", "Deny")
        self.is_refused("did not sign you in")
        self.press("Sign in with company", "00u7")
        self.is_refused("desk@example.org", "clusterctl access grant 'group:company/helpdesk'")
        photograph(self.page, "sign-in-without-a-role")

        self.assertNotIn(
            "cl_", self.ctl("access grant group:company/helpdesk runner --name restart*")
        )
        self.press("Sign in with company")
        self.page.get_by_placeholder("sub").fill("00u7")
        self.press("Authorize")
        self.is_signed_in("desk@example.org")
        expect(self.heading).to_have_text("Run a job")
        expect(self.main).not_to_contain_text("report")
        self.press("Run…")
        self.main.get_by_label(re.compile(r"^\s*service", re.IGNORECASE)).select_option(label="db")
        self.press("Run")
        self.sees("restarted db")
        audit = self.ctl("audit --who Desk@example.org -o wide")
        self.assertRegex(
            audit, r"desk@example.org \(user:company/00u7\).*ExecuteJob +done +restart"
        )

        # The terminal and the browser use different nodes, and the browser has to sign in first.
        site = self.site
        self.press("Sign out", within=self.page.get_by_role("banner"))
        other = next(node for name, node in site.nodes.items() if name != site.name)
        command = BIN / "clusterctl", "login", other.address, "--browser"
        login = site.spawn("login", *command, environment=site.client_environment())
        self.enterContext(login).wait_for("enter the code")
        path, code = re.search(r"http\S+(/login/\S+)\s.* code (\S+)", login.output()).groups()
        self.open(f"{path}?login_code={code}")
        self.press("Sign in with company")
        self.page.get_by_placeholder("sub").fill("00u7")
        self.press("Authorize")
        self.sees("will act as desk@example.org")
        expect(self.field("Code")).to_have_value("")
        self.tolerate(400)
        self.fill({"Code": "AAAA-AAAA"})
        self.press("Confirm")
        self.is_refused("does not match")
        self.fill({"Code": code.lower()})
        self.press("Confirm")
        self.is_told("now logged in")
        self.assertEqual(login.wait()[0], 0, login.output())
        said = self.ctl("access tokens --endpoint", other.address, token="", statuses=[77])
        self.assertIn("but desk@example.org may only", said)
        self.open(path)
        self.fill({"Code": code})
        self.press("Confirm")
        self.is_refused("already been used")

        def sign_ins():
            return site.get("/tokens", filter='principal = "user:company/00u7"')["tokens"]

        before = len(sign_ins())
        self.ctl("logout --endpoint", other.address, token="")
        self.assertEqual(len(sign_ins()), before - 1)

    def test_person_is_found_by_address_and_locked_out(self):
        self.trust()
        who, address = "user:company/u3", "pat@example.org"
        jwt = self.provider.token(sub="u3", email=address, iat=int(time.time()) - 60)
        _, session = self.exchange(jwt)
        said = self.ctl(f"access grant user:company/{address} admin", statuses=[65])
        self.assertIn(f"use '{who}'", said)
        token = re.search(r"cl_\w+", self.ctl("access create-token", who))[0]
        self.assertEqual(len(self.ctl("access tokens -o name", address).split()), 2)
        self.site.post(
            "/jobs", name="pay", command="true", approval={"by": "OPERATOR", "notSelf": True}
        )
        run = session.ok("POST", "/jobs/pay/execute", {})["id"]
        self.assertIn(address, self.ctl("execution approvals"))
        personal = API(self.site.api.port, headers={"Authorization": f"Bearer {token}"})
        answer = personal.ask("POST", f"/executions/{run}:approve", {})
        self.assertIn(f"'{address}' requested this execution", answer.message)

        self.ctl("access lock", address)
        self.assertIn("locked out", self.ctl("access people", address))
        self.assertIn("locked out", self.exchange(jwt)[0].message)
        for api in session, personal:
            eventually("the token ends", lambda api=api: api.ask("GET", "/jobs").status == 401)
        self.exchange(self.provider.token(sub="u4", email=address))
        self.assertIn("several people", self.ctl("access unlock", address, statuses=[65]))
        self.ctl("access unlock", who)
        self.assertIn("issued before", self.exchange(jwt)[0].message)
        later = self.provider.token(sub="u3", iat=int(time.time()) + 60)
        self.assertEqual(self.exchange(later)[0].status, 200)

    def test_revoking_names_the_groups_that_still_give_a_role(self):
        self.trust()
        self.exchange(self.provider.token(sub="u6", email="stays@example.org"))
        said = self.ctl("access revoke stays@example.org")
        self.assertIn("group:company/ops", said)
        self.assertIn("access lock", said)

    def test_lock_out_shows_what_the_person_left_behind(self):
        self.trust()
        _, api = self.exchange(self.provider.token(sub="u7", email="left@example.org"))
        self.site.post("/jobs", name="refund", command="true", approval={"by": "OPERATOR"})
        api.ok("POST", "/schedules", {"job": "report", "name": "leap", "cron": "0 0 29 2 *"})
        delayed = api.ok("POST", "/executions", {"job": "report", "delay": "86400s"})["execution"]
        request = api.ok("POST", "/jobs/refund/execute", {})["id"]
        said = self.ctl("access lock left@example.org")
        for left in "report/leap", delayed, request:
            self.assertIn(left, said)
        self.assertIn("locked out", self.ctl("execution approvals"))

        self.ctl("access lock never@example.org")
        newcomer = self.provider.token(sub="u8", email="Never@example.org")
        self.assertIn("locked out", self.exchange(newcomer)[0].message)
        self.ctl("access unlock never@example.org")
        self.assertEqual(self.exchange(newcomer)[0].status, 200)

    def test_backdated_token_without_the_group_ends_the_earlier_sign_in(self):
        self.trust()
        issued = int(time.time()) - 300
        earlier = self.provider.token(sub="entra", iat=issued)
        answer, api = self.exchange(earlier)
        self.assertEqual(answer.status, 200)
        later = self.provider.token(sub="entra", iat=issued + 5, groups=["staff"])
        self.assertEqual(self.exchange(later)[0].status, 403)
        eventually("the sign-in ends", lambda: api.ask("GET", "/jobs").status == 401)
        self.assertIn("issued before", self.exchange(earlier)[0].message)

    def test_token_without_the_groups_claim_leaves_personal_tokens_alone(self):
        self.trust()
        now = int(time.time())
        self.exchange(self.provider.token(sub="thin", iat=now - 60))
        token = re.search(r"cl_\w+", self.ctl("access create-token user:company/thin"))[0]
        answer, _ = self.exchange(self.provider.token(sub="thin", iat=now - 30, groups=None))
        self.assertIn("groups", answer.message)
        self.ctl("job list", token=token)
        self.exchange(self.provider.token(sub="thin", iat=now, groups=[]))
        self.ctl("job list", token=token, statuses=[77])

    def test_admin_of_an_issuer_creates_tokens_only_for_workers(self):
        self.trust()
        self.ctl("access grant group:company/platform admin")
        jwt = self.provider.token(sub="chief", groups=["platform"])
        (self.site.directory / "jwt").write_text(jwt)
        self.ctl("login --jwt-file jwt", token="")
        self.assertRegex(self.ctl("worker join-command db7", token=""), r"cl_\w+")
        for words in "grant mine admin -o name", "create-token admin":
            self.assertNotIn("cl_", self.ctl(f"access {words}", token="", statuses=[77]))

    def test_groups_come_from_userinfo_and_two_tabs_sign_in(self):
        self.trust()
        provider = self.provider
        provider.claims, provider.user_info = {"groups": None}, {"sub": "u9", "groups": ["ops"]}
        self.open("/sign-in/with/company")
        self.is_refused("did not describe this user")
        provider.user_info["sub"] = "u1"
        callbacks = []
        provider.detour = lambda url: callbacks.append(url) or self.site.url + "/sign-in"
        for _ in range(2):
            self.open("/sign-in/with/company")
        for url in callbacks:
            self.page.goto(url)
            self.is_signed_in()

    def test_code_flow_uses_pkce_state_and_nonce(self):
        self.trust("--client carillon --client-secret oidc/secret --scope groups")
        provider = self.provider
        self.open("/jobs?filter=report")
        provider.claims = {"nonce": "another"}
        self.press("Sign in with company")
        self.is_refused("nonce")
        provider.claims = {}
        self.press("Sign in with company")
        expect(self.page).to_have_url(self.site.url + "/jobs?filter=report")
        self.is_signed_in()
        self.assertEqual(provider.asked["scope"], "openid profile email groups")
        self.assertEqual(base64.b64decode(provider.login[6:]), b"carillon:s3cr3t%3A%2B")
        self.press("Sign out", within=self.page.get_by_role("banner"))

        for old, new in ("state=", "state=x"), ("/company?", "/other?"):
            provider.detour = lambda url, old=old, new=new: url.replace(old, new)
            self.press("Sign in with company")
            self.is_refused("started in another browser")
        # The last code is still unused, but belongs to another flow's verifier.
        code = re.search("code=[^&]*", self.page.url)[0]
        provider.detour = lambda url: re.sub("code=[^&]*", code, url)
        self.press("Sign in with company")
        self.is_refused("rejected the authorization code")

    def test_another_node_completes_the_flow(self):
        self.trust()
        first, second = list(self.site.apis.values())[:2]

        def get(port, url, cookie=""):
            with contextlib.closing(HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
                path = re.sub("^http://[^/]*", "", url)
                connection.request("GET", path, headers={"Host": "localhost", "Cookie": cookie})
                return connection.getresponse().headers

        begun = get(first.port, "/sign-in/with/company")
        back = get(self.provider.server_port, begun["Location"])["Location"]
        done = get(second.port, back, begun["Set-Cookie"].partition(";")[0])
        self.assertIn("__Host-carillon=cl_", done["Set-Cookie"])
        self.assertIsNone(get(second.port, done["Location"])["Location"], "no cookie, no loop")

    def test_form_survives_the_end_of_a_sign_in(self):
        self.trust()
        self.provider.claims = {"sub": "u2"}
        self.open("/pools/-/new")
        self.press("Sign in with company")
        self.fill({"Name": "tapes", "Units": "2"})
        self.ctl("access revoke u1@example.org")
        self.press("Create")
        with self.page.context.expect_page() as tab:
            self.control("Sign in with company").click()
        expect(tab.value.get_by_role("banner")).to_contain_text("u1@example.org")
        tab.value.close()
        self.press("Return to the form", "Create")
        self.assertEqual(self.site.get("/pools/tapes")["creator"], "user:company/u2")

    def test_proxy_forwards_a_token_and_own_tokens_still_count(self):
        self.trust("--client carillon --audience proxy")

        def forward(**claims):
            token = self.provider.token(aud="proxy", **claims)
            self.page.set_extra_http_headers({"Authorization": f"Bearer {token}"})
            self.open("/pools/-/new")

        forward(alg="none")
        self.is_refused("algorithm")
        forward(groups=["ops", *(secrets.token_hex(18) for _ in range(200))])
        self.is_signed_in()
        forward(sub="u5", email="next@example.org")
        self.is_signed_in("next@example.org")
        self.assertEqual(self.ctl("access tokens u1@example.org -o name"), "")
        self.press("Sign out", within=self.page.get_by_role("banner"))
        self.fill({"Token": self.admin})
        self.press("Sign in")
        self.is_signed_in("admin")

    def test_pipeline_logs_in_with_bound_claims(self):
        add = f"access issuer add ci --url {self.provider.url} --audience ci"
        self.assertIn("bound claim", self.ctl(add, statuses=range(1, 256)))
        self.trust()
        self.trust("--audience ci --claim repo=ops/* --groups-claim team --lifetime 20m", "ci")
        self.assertEqual(self.site.get("/access:signInOptions")["issuers"], ["company"])

        def login(repo, *flags):
            jwt = self.provider.token(
                aud="ci", sub=f"repo:{repo}", repo=repo, team="ops", groups=[]
            )
            (self.site.directory / "jwt").write_text(jwt + "\r\n", encoding="utf-8-sig")
            return self.ctl("login --jwt-file jwt", *flags, token="", statuses=None)

        self.assertIn("'repo' is 'fork/jobs'", login("fork/jobs"))
        self.assertIn("audience 'ci'", login("ops/jobs", "--issuer", "company"))
        self.assertIn("user:ci/repo:ops/jobs", login("ops/jobs"))
        self.assertIn("report", self.ctl("job list", token=""))
        [token] = self.site.get("/tokens", filter='principal = "user:ci/repo:ops/jobs"')["tokens"]
        start, end = (datetime.fromisoformat(token[name]) for name in ("createTime", "expireTime"))
        self.assertEqual((end - start).total_seconds(), 1200)

    def test_losing_all_groups_ends_the_sign_ins_at_every_issuer(self):
        apis = []
        for name in "company", "second":
            self.trust(name=name)
            answer, api = self.exchange(self.provider.token(sub="leaver"), name)
            self.assertEqual(answer.status, 200)
            apis.append(api)
        newer = self.provider.token(sub="leaver", groups=[], iat=int(time.time()) + 1)
        self.assertEqual(self.exchange(newer)[0].status, 403)
        eventually("both end", lambda: all(api.ask("GET", "/jobs").status == 401 for api in apis))

    def test_bad_tokens_let_nobody_in_and_no_token_is_stored(self):
        self.trust()
        token = self.provider.token
        withdrawn = token()
        self.assertEqual(self.exchange(withdrawn)[0].status, 200)
        self.provider.replace_key()
        eventually("the new key works", lambda: self.exchange(token())[0].status == 200)
        for jwt, status, text in [
            (token(alg="none"), 401, "algorithm is 'none'"),
            (token(exp=int(time.time()) - 60), 401, "expired"),
            (token(aud="other"), 401, "audience"),
            (token(iss=self.provider.url + "/other"), 401, "not the expected issuer"),
            (withdrawn, 401, "does not match any key"),
            (token(sub="stranger", groups=["sales"]), 403, "group:company/sales"),
        ]:
            with self.subTest(text):
                answer, api = self.exchange(jwt)
                self.assertEqual((answer.status, api.ask("GET", "/jobs").status), (status, 401))
                self.assertIn(text, answer.message)
        named = "user:company/stranger u1@example.org"
        eventually("an audit event", lambda: named in self.ctl("audit --refused -o wide"), 90)
        mistake = self.ctl("access issuer update company --client-secret s3cr3t", statuses=None)
        self.assertIn("no secret with this name", mistake)
        kept, unwanted = "user:company/u1", ["s3cr3t", withdrawn[-40:]]
        patterns = [word for text in (kept, *unwanted) for word in ("-e", text)]
        found = self.site.run("grep", "-rahoF", *patterns, ".", statuses=None).stdout
        self.assertEqual(set(found.split()), {kept})

    def test_removing_a_binding_or_the_issuer_affects_existing_sign_ins(self):
        self.trust()
        _, api = self.exchange(self.provider.token())
        self.assertEqual(api.ask("GET", "/jobs").status, 200)
        self.ctl("access revoke --binding group.company.ops-operator")
        self.assertEqual(api.ask("GET", "/jobs").status, 403)
        self.ctl("access issuer remove company --yes")
        self.assertEqual(api.ask("GET", "/jobs").status, 401)

    def test_admin_manages_issuers_while_the_provider_is_down(self):
        self.provider.status = 503
        self.assertIn("status 503", self.trust())
        self.open("/cluster/access")
        self.press("Sign in with company")
        self.is_refused("status 503")
        self.fill({"Token": self.admin})
        self.press("Sign in", "Single sign-on", "New issuer…")
        spare = self.enterContext(Provider())
        self.fill({"Name": "spare", "URL": spare.url, "Client ID": "carillon"})
        self.press("Create", "Test…", "Test")
        self.is_told("has responded")
        photograph(self.page, "issuer")
        self.press("Grant a role…")
        self.fill({"Principal": "group:spare/ops"})
        self.press("Grant")
        self.assertEqual(self.exchange(spare.token())[0].status, 200)
        self.open("/cluster/audit")
        self.sees("u1@example.org")
        self.open("/cluster/access/issuers/spare/delete")
        self.press("Delete")
        self.assertEqual(self.ctl("access issuer list -o name"), "company\n")

    def test_private_authority_and_proxy(self):
        pki = self.site.directory / "provider-pki"
        self.ctl("cert init", pki, "--node", "id=127.0.0.1")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pki / "id/certificate.pem", pki / "id/key.pem")
        private = self.enterContext(Provider(tls))
        self.assertIn("certificate", self.trust(url=private.url))
        self.assertNotEqual(self.exchange(private.token())[0].status, 200)
        self.ctl("access issuer update company --trust", pki / "authority.pem")
        self.assertEqual(self.exchange(private.token())[0].status, 200)
        self.trust(f"--client carillon --proxy {self.provider.url}", "far", "https://id.invalid")
        self.assertEqual(self.provider.asked, "id.invalid:443")


class BehindNginx(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        cls.site = Proxied(cls.enterClassContext(contextlib.ExitStack()))

    def test_redirect_uri_has_the_address_of_the_proxy(self):
        provider, site = self.enterContext(Provider()), self.site
        site.post("/issuers", name="company", url=provider.url, clientId="carillon")
        site.post("/bindings", principal="user:company/u1", role="VIEWER")
        enable_access(site)
        self.page = self.profile(ignore_https_errors=True).new_page()
        self.open("/jobs")
        self.press("Sign in with company")
        expect(self.page).to_have_url(site.url + "/jobs")
        self.assertEqual(provider.asked["redirect_uri"], site.url + "/sign-in/callback/company")
