"""The http launcher, called directly, with real HTTP and HTTPS servers."""

import gzip
import json
import shutil
import ssl
import time
import unittest
from xml.etree import ElementTree

import servers
from calls import Attempt
from nodes import free_port
from servers import TOP, WebServer, call


def setUpModule():
    global web
    servers.prepare_host()
    web = WebServer()


def send(command, **settings):
    return Attempt("http", command.replace("URL", web.url), **settings).run()


def echo(body, **settings):
    return send("POST URL/200/echo", input=body, **settings)


def certificate(name):
    key, path = TOP / f"{name}.key", TOP / f"{name}.pem"
    command = "openssl req -x509 -newkey ed25519 -nodes -addext subjectAltName=IP:127.0.0.1"
    call(*command.split(), "-subj", f"/CN={name}", "-keyout", key, "-out", path)
    return path, key


class Requests(unittest.TestCase):
    def test_only_expected_statuses_succeed(self):
        self.assertEqual(
            send("URL/409", expect="2xx,409", result="status").expect().result, "409\n"
        )
        send("URL/201", expect="2xx,409").expect()
        send("URL/401", expect="2xx,409").expect(44, error="the job expects 2xx,409")
        send("URL/200", expect="404").expect(42)
        send("URL/200", expect="ok").expect(64, "not_started", "invalid value")

    def test_request_that_was_never_sent_has_no_exit_code(self):
        send(f"http://127.0.0.1:{free_port()}/").expect(7, "not_started", "127.0.0.1")

    def test_request_whose_connection_drops_was_interrupted(self):
        send("POST URL/drop").expect(52, "interrupted")

    def test_request_that_times_out_is_lost_but_was_not_interrupted(self):
        send("URL/hang", timeout="1s").expect(28, "disconnected", "no complete response within 1s")

    def test_request_behind_a_refused_tunnel_was_never_sent(self):
        send("https://127.0.0.1/", VAR_https_proxy=web.url).expect(56, "not_started", "501")

    def test_body_must_contain_the_expected_text(self):
        echo(b'{"state": "up"}', expect_body='"state": "up"').expect()
        echo(b"-v up", expect_body="-v .*").expect(46, error="'-v .*' is missing")
        send("HEAD URL/200", expect_body="up").expect(64, "not_started", "no body")

    def test_response_to_head_has_no_body(self):
        self.assertEqual(send("HEAD URL/200", result="body").expect().result, "")

    def test_empty_header_is_sent_unless_it_removes_a_default(self):
        send("URL/200\nX-Tag: ${v}\nUser-Agent:", VAR_v="").expect()
        headers = web.requests[-1].headers
        self.assertEqual((headers["X-Tag"], headers["User-Agent"]), ("", None))

    def test_international_host_name_is_converted(self):
        send("http://bücher.example/200", VAR_http_proxy=web.url).expect()
        self.assertEqual(web.requests[-1].headers["Host"], "xn--bcher-kva.example")

    def test_small_json_response_is_the_result(self):
        document = {"S": [1, -2.5e30, None, True, {}, []], 'é"\\#': "😀\n€"}
        for text in json.dumps(document), json.dumps(document, indent=1, ensure_ascii=False), "0":
            self.assertEqual(echo(text.encode()).expect().result, text)
        self.assertEqual(echo(b"1", result="none").expect().result, "")
        self.assertEqual(echo(b"12345", VAR_CARILLON_MAX_RESULT_BYTES=4).expect().result, "")

    def test_requested_compression_is_decoded(self):
        command = "POST URL/200/echo\nContent-Encoding: gzip\nAccept-Encoding: gzip, deflate"
        sent = send(command, input=gzip.compress(b"[1]")).expect()
        self.assertEqual((sent.result, sent.log), ("[1]", "[1]"))
        command = "POST URL/200/echo\nContent-Encoding: zstd\nAccept-Encoding: br;q=0.5, zstd"
        frame = bytes.fromhex("28b52ffd2003190000") + b"[1]"
        self.assertEqual(send(command, input=frame).expect().result, "[1]")
        # The job's own format reaches the log as it is.
        self.assertEqual(send(command.replace("zstd", "own"), input=b"x").expect().log, "x")

    def test_any_other_response_succeeds_without_a_result(self):
        bodies = b'V [1,] {1:2} 01 {}{} "\\ud800" "\\x" "\xff" "\xed\xa0\x80" 1\0 {"a":1'.split()
        bodies += b"", b"1 2", b'"a\nb"', b"[" * 65 + b"]" * 65, b'"' + b"x" * (2 << 20) + b'"'
        for body in bodies:
            with self.subTest(body[:20]):
                done = echo(body).expect()
                self.assertEqual((done.result, done.log), ("", body.decode(errors="replace")))

    def test_required_result_is_json_or_text_or_an_error(self):
        text, items = 'a "b" \\ é\x1b\n' * 20_000, list(range(50_000))
        for body, result in (text, text), (json.dumps(items), items):
            self.assertEqual(json.loads(echo(body.encode(), result="body").expect().result), result)
        for body, error in (b"a\0", "binary"), (b"\xff", "UTF-8"), (b"1" * (2 << 20), "exceeds"):
            self.assertTrue(echo(body, result="body").expect(65, error=error).report["final"])

    def test_values_stay_data_in_xml(self):
        text = '<b>&amp; "it\'s" ]]> ]]'
        body = '<a b="${v}">${v}<![CDATA[${v}>]]>${v}</a>'
        done = send(f"POST URL/200/echo\nContent-Type: text/xml\n\n{body}", VAR_v=text).expect()
        element = ElementTree.fromstring(done.log)
        self.assertEqual((element.get("b"), element.text), (text, f"{text}{text}>{text}"))

    def test_placeholder_outside_quotes_is_exactly_one_json_value(self):
        command = 'POST URL/200/echo\n\n{"a": ${v}}'
        self.assertEqual(send(command, VAR_v='["x", 1]').expect().log, '{"a": ["x", 1]}')
        for value in '[1], "b": [2]', "007", "2027-01-02":
            send(command, VAR_v=value).expect(64, "not_started", "not valid JSON")

    def test_url_can_begin_with_a_placeholder(self):
        send("${BASE}/200/${v}", VAR_BASE=web.url + "/", VAR_v="a/b").expect()
        self.assertEqual(web.requests[-1].path, "/200/a%2Fb")

    def test_proxy_of_the_job_is_used(self):
        send("URL/200", VAR_http_proxy=web.url).expect()
        self.assertEqual(web.requests[-1].path, f"{web.url}/200")

    def test_retry_after_accepts_the_obsolete_date_formats(self):
        when = time.gmtime(time.time() + 3600)
        for text in time.asctime(when), time.strftime("%A, %d-%b-%y %T GMT", when):
            delay = send(f"URL/503\nX-Retry: {text}").expect(45).report["retry_after"]
            self.assertAlmostEqual(int(delay[:-1]), 3600, delta=120)

    def test_ca_file_replaces_the_authorities_of_the_system(self):
        (public, key), (company, _) = certificate("public"), certificate("company")
        call("mount", "-t", "tmpfs", "tmpfs", "/etc/ssl/certs")
        self.addCleanup(call, "umount", "/etc/ssl/certs")
        shutil.copy(public, "/etc/ssl/certs/ca-certificates.crt")
        call("openssl", "rehash", "/etc/ssl/certs")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(public, key)
        url = WebServer(tls).url + "/204"
        send(url).expect()
        send(url, ca_file=public).expect()
        send(url, ca_file=company).expect(60, "not_started", "certificate is not trusted (SSL")
